import { setReadOnly } from '../../editor/editor.ts';
import { showPause } from '../../editor/pausing-remarks.ts';
import { namesChanged } from '../../editor/preview/mentions.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { watch, watchChanges } from '../../ui/watch.svelte.ts';
import type { NoteEditing } from './note-editing.svelte.ts';

/** Passes changes in the app's state on to CodeMirror, which only reacts to transactions. Call it during component setup. */
export function informEditor(app: AppState, editing: NoteEditing, isFocused: () => boolean): void {
  const { note } = editing;

  // An empty transaction reports this pane's cursor, even if its editor does not have focus.
  watch(
    () => isFocused() && app.presence.shownNote !== null,
    (reportsCursor) => {
      if (reportsCursor) editing.view?.dispatch({});
    },
  );

  const isPaused = $derived(app.shares.isPaused(note));
  const needsSource = $derived(app.shares.linksOf(note).some(({ access }) => access !== 'read'));
  const pauseLabels = $derived.by(() => {
    const { unpaired, remark } = i18n.messages.sharing.paused;
    return isPaused ? { unpaired, remark: needsSource ? remark : null } : null;
  });
  watch(
    () => [editing.view, pauseLabels],
    () => editing.view?.dispatch(showPause(pauseLabels)),
  );

  watchChanges(
    () => app.member.names,
    () => editing.view?.dispatch({ effects: namesChanged.of(null) }),
  );

  watch(
    () => ({ view: editing.view, isDeleted: editing.isDeleted }),
    ({ view, isDeleted }) => {
      if (view !== null && view.state.readOnly !== isDeleted) view.dispatch(setReadOnly(isDeleted));
    },
  );
}
