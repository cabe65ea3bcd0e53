<!-- Accepts or rejects the suggestion of a card. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { decideSuggestionByKey, decisionOf, type Decision } from '../editor/comments/decisions.ts';
  import { sendPendingReplies } from '../editor/comments/send-pending-replies.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { useCommentHost } from './comment-host.ts';

  interface Props {
    view: EditorView;
    key: string;
    isOutdated: boolean;
    isActive: boolean;
  }
  let { view, key, isOutdated, isActive }: Props = $props();
  const host = useCommentHost();
  const t = $derived(i18n.messages.comments.suggestions);

  function choose(decision: Decision): void {
    sendPendingReplies(view, decisionOf(view.state, key)?.keys ?? [], host);
    if (decideSuggestionByKey(view, key, decision)) host.announceStep(t[decision]);
    view.focus();
  }
</script>

{#snippet button(decision: Decision, action: 'accept' | 'reject')}
  {const shortcut = $derived(host.keys?.[action])}
  <button
    type="button"
    class={['button', { soft: action === 'accept' }]}
    title={shortcut}
    data-decides
    data-testid="{action}-suggestion"
    onclick={() => choose(decision)}
  >
    {t[action]}{#if isActive && shortcut}<kbd aria-hidden="true">{shortcut}</kbd>{/if}
  </button>
{/snippet}

<div>
  {#if !isOutdated}{@render button('accepted', 'accept')}{/if}
  {@render button('rejected', 'reject')}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: 4px;
    margin-inline: auto -4px;
  }
  .button {
    min-height: 32px;
    gap: 4px;
    padding-inline: 8px;
    font-size: 12.5px;
  }
  /* Both buttons fit in one row of a margin card if each shortcut is below its label. */
  :global(.comment-margin) .button:has(kbd) {
    flex-direction: column;
    gap: 0;
    padding-block: 3px;
  }
  kbd {
    padding: 0;
    background: none;
    color: inherit;
    font-weight: 400;
  }
</style>
