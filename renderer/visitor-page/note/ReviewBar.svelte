<!-- A reviewer's buttons. Typing always suggests, so Suggest only explains that and opens the keyboard. -->
<script lang="ts">
  import { redoDepth, undoDepth } from '@codemirror/commands';
  import type { EditorView } from '@codemirror/view';
  import { beginComment } from '../../editor/comments/commands.ts';
  import { canUndoOrRedo } from '../../editor/suggesting/mode-commands.ts';
  import { redoOnce, undoOnce } from '../../editor/undo-once.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { startSuggesting } from '../../review/start-suggesting.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { VisitState } from '../state/visit-state.svelte.ts';
  import BarIcon from './BarIcon.svelte';

  let { visit, view }: { visit: VisitState; view: EditorView } = $props();
  const { comments, visitorPage } = i18n.messages;
  const editor = $derived(visit.editorState ?? view.state);

  /** Until the first tap, the cursor position isn't one that the user chose. */
  function comment(): void {
    const hasPlace = view.hasFocus || !view.state.selection.main.empty;
    if (hasPlace && beginComment(view)) visit.toast.close();
    else visit.toast.show(visitorPage.reviewHint);
  }
</script>

<!-- Keep the focus and selection in the editor. -->
<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="review-bar" role="group" aria-label={comments.review} onmousedown={(event) => event.preventDefault()}>
  <BarIcon
    icon="undo"
    label={visitorPage.bar.undo}
    aria-disabled={!canUndoOrRedo(editor, undoDepth)}
    onclick={() => undoOnce(view)}
  />
  <BarIcon
    icon="redo"
    label={visitorPage.bar.redo}
    aria-disabled={!canUndoOrRedo(editor, redoDepth)}
    onclick={() => redoOnce(view)}
  />
  <button type="button" class="button soft" data-testid="bar-comment" onclick={comment}>
    <Icon name="comment" />{comments.send}
  </button>
  <button
    type="button"
    class="button soft"
    data-testid="bar-suggest"
    onclick={() => startSuggesting(view, visit.toast)}
  >
    <Icon name="suggest" />{comments.suggestions.send}
  </button>
</div>

<style>
  .review-bar {
    display: grid;
    flex: none;
    grid-template-columns: auto auto repeat(2, minmax(0, 200px));
    justify-content: center;
    gap: 4px;
    padding: 6px;
    border-top: 1px solid var(--line);
    background: var(--paper-2);
  }
  .soft {
    padding-inline: 0;
  }
  /* A card needs the room, and has its own buttons. */
  :global(main:has(.sheet.open)) .review-bar {
    display: none;
  }
</style>
