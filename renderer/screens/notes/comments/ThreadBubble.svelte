<!-- Stands for a thread where the margin has no room for its card. Shows as much of the last comment as fits. -->
<script lang="ts">
  import type { CommentCard } from '../../../editor/comments/threads.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import CommentAuthor from './CommentAuthor.svelte';

  let { card, isOpen, onclick }: { card: CommentCard; isOpen: boolean; onclick: () => void } = $props();
  const t = $derived(i18n.messages.comments);
  const last = $derived(card.comments.at(-1));
  const unsent = $derived(card.edit?.text ?? card.draft);
  const isWriting = $derived(last === undefined || unsent !== '');
  const words = $derived(isWriting ? t.unsent(unsent) : (last?.text ?? ''));
</script>

<button
  type="button"
  aria-expanded={isOpen}
  aria-label={isWriting ? words : `${t.open(card.comments.length)}: ${words}`}
  title={words}
  data-testid="comment-bubble"
  {onclick}
>
  {#if isWriting}
    <Icon name="pen" />
  {:else if last?.signature}
    <CommentAuthor name={last.signature.name} />
  {:else}
    <Icon name="comment" />
  {/if}
  <span class="words" dir="auto">{words}</span>
</button>

<style>
  button {
    display: flex;
    gap: 6px;
    max-width: 100%;
    padding: 3px;
    border: 0;
    border-radius: 13px 13px 13px 4px;
    background: var(--raised);
    box-shadow: 0 0 0 1px var(--line-strong);
    color: var(--ink-2);
    font-size: var(--text-hint);
    text-align: start;
  }
  button:is(:hover, [aria-expanded='true']) {
    box-shadow: 0 0 0 2px var(--gold);
  }
  .words {
    display: none;
    padding: 1px 4px 1px 0;
    overflow: hidden;
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
  @container (min-width: 100px) {
    button {
      margin-inline-start: 16px;
      max-width: calc(100% - 20px);
    }
    .words {
      display: -webkit-box;
    }
  }
</style>
