<!-- A row of the Review list: who wrote a suggestion, comment or merged passage, and how it starts. -->
<script lang="ts">
  import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
  import { readableComment } from '../../src/markdown/readable-comments.ts';
  import { readRewording } from '../../src/text/suggestions.ts';
  import { isQuestion, type MarginCard } from '../editor/comments/threads.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';
  import CommentByline from './CommentByline.svelte';
  import { plainPreview } from './plain-preview.ts';
  import SuggestedWords from './SuggestedWords.svelte';

  let { card, onclick }: { card: MarginCard; onclick: () => void } = $props();
  const t = $derived(i18n.messages);
  const maxExcerptLength = 300;
</script>

<button type="button" role="menuitem" class="item" data-testid="review-item" {onclick}>
  {#if isQuestion(card)}
    {const text = $derived('warning' in card ? card.warning.text : card.first)}
    <span class="byline merge">
      <Icon name="warning" size={20} /><b>{'warning' in card ? t.warnings.title : t.versions.choice}</b>
    </span>
    <span class="excerpt" dir="auto">{plainPreview(withoutCriticMarks(text).slice(0, maxExcerptLength))}</span>
  {:else}
    {const [first, ...replies] = $derived(card.comments)}
    {const rewording = $derived(readRewording(first))}
    {#if first !== undefined}
      <span class="byline">
        <CommentByline signature={first.signature} />
        {#if replies.length > 0}<small>{t.comments.replies(replies.length)}</small>{/if}
      </span>
    {/if}
    <span class="excerpt" dir="auto">
      {#if first === undefined}
        {t.comments.unsent(card.draft)}
      {:else if rewording === null}
        {readableComment(first.text)}
      {:else}
        <SuggestedWords {rewording} by={first.signature?.name} />
      {/if}
    </span>
  {/if}
</button>

<style>
  button.item[role] {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 1px;
    padding-block: 6px;
  }
  .byline {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .merge {
    color: var(--candidate);
  }
  b {
    font-weight: 600;
  }
  small {
    margin-inline-start: auto;
    white-space: nowrap;
  }
  .excerpt {
    display: -webkit-box;
    margin-inline-start: 28px;
    overflow: hidden;
    color: var(--ink-2);
    overflow-wrap: anywhere;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
