<!-- Accepts or rejects the suggestion of a card. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { decideSuggestionByKey, decisionOf, type Decision } from '../editor/comments/decisions.ts';
  import { sendPendingReplies } from '../editor/comments/send-pending-replies.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { useCommentHost } from './comment-host.ts';
  import { acceptAllIn } from './decide-all.ts';

  interface Props {
    view: EditorView;
    key: string;
    isOutdated: boolean;
    offersAll: boolean;
  }
  let { view, key, isOutdated, offersAll }: Props = $props();
  const host = useCommentHost();
  const t = $derived(i18n.messages.comments.suggestions);

  function choose(decision: Decision): void {
    sendPendingReplies(view, decisionOf(view.state, key)?.keys ?? [], host);
    if (decideSuggestionByKey(view, key, decision)) host.announceStep(t[decision]);
    view.focus();
  }
</script>

<div class={{ wide: offersAll && !isOutdated }}>
  {#if !isOutdated}
    <button
      type="button"
      class="button soft"
      title={host.keys?.accept}
      data-testid="accept-suggestion"
      onclick={() => choose('accepted')}
    >
      {t.accept}
    </button>
  {/if}
  <button
    type="button"
    class="button"
    title={host.keys?.reject}
    data-testid="reject-suggestion"
    onclick={() => choose('rejected')}
  >
    {t.reject}
  </button>
  {#if offersAll && !isOutdated}
    <button type="button" class="button quiet" data-testid="accept-all" onclick={() => acceptAllIn(view, host)}>
      {t.acceptAll}
    </button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: 4px;
    margin-inline: auto -4px;
  }
  .wide {
    width: 100%;
    flex: auto;
  }
  .button {
    min-height: 32px;
    padding-inline: 8px;
    font-size: 12.5px;
  }
  .quiet {
    order: -1;
    margin-inline: -8px auto;
  }
</style>
