<!-- An open note's comments, suggestions and conflicts, together with the merge warnings that the member keeps for it. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { innerHeight } from 'svelte/reactivity/window';
  import { setActiveThread } from '../../editor/comments/threads.ts';
  import Comments from '../../review/Comments.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { Pane } from '../../state/notes/panes.svelte.ts';
  import { watchChanges } from '../../ui/watch.svelte.ts';
  import type { NoteEditing } from './note-editing.svelte.ts';
  import MergeWarningSides from './warnings/MergeWarningSides.svelte';
  import { OpenWarnings } from './warnings/open-warnings.ts';

  interface Props {
    editing: NoteEditing;
    pane: Pane;
    isNarrow: boolean;
    isCovered: boolean;
  }
  let { editing, pane, isNarrow, isCovered }: Props = $props();
  const { note, host } = untrack(() => editing);
  const app = useApp();
  const { view, session, phase } = $derived(editing);

  const warnings = new OpenWarnings(app.connection, note);
  let areWarningsKnown = $state(false);
  void warnings.loaded.then(() => (areWarningsKnown = true));
  $effect(() => {
    if (view !== null && session !== null && phase.type === 'open') warnings.showIn(view, session);
  });
  onDestroy(() => warnings.stop());

  /** Whether the note shows a conflict or merge warning card, which makes a notice redundant. */
  let hasQuestions = $state(false);
  $effect(() => {
    if (hasQuestions && !isCovered) app.notices.dismissQuestionsIn(note);
  });

  // A narrow pane puts both the history and an open card below the text. If only one fits, the newer one stays.
  const leastHeightForBoth = 640;
  let hasSheet = $state(false);
  const fitsOnlyOne = $derived(isNarrow && (innerHeight.current ?? 0) < leastHeightForBoth);
  watchChanges(
    () => hasSheet && fitsOnlyOne,
    (needsRoom) => {
      if (needsRoom) pane.showsHistory = false;
    },
  );
  watchChanges(
    () => pane.showsHistory,
    (showsHistory) => {
      if (showsHistory && hasSheet && fitsOnlyOne)
        view?.dispatch({ effects: setActiveThread.of({ key: null, wantsFocus: false }) });
    },
  );
</script>

{#if view !== null}
  {const shown = $derived(view)}
  {#key view}
    <Comments
      {view}
      {host}
      isReadOnly={editing.isDeleted}
      isOpening={phase.type === 'opening' || !areWarningsKnown}
      onquestions={(count: number) => (hasQuestions = count > 0)}
      onsheet={(isOpen: boolean) => (hasSheet = isOpen)}
      awaitsWarnings={areWarningsKnown && warnings.hasAny}
    >
      {#snippet warningCard(card, isActive)}<MergeWarningSides view={shown} {card} {isActive} />{/snippet}
    </Comments>
  {/key}
{/if}
