/** An input method loses its word if the text moves. So the rules for marks run before the word begins, with a sample letter. */
import { ChangeSet } from '@codemirror/state';
import type { EditorState, TransactionSpec } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

/** Returns the change that makes room for the word of an input method: all that a typed letter would change, but the letter. */
export function roomForComposition(state: EditorState): TransactionSpec | null {
  const letter = state.replaceSelection('字');
  const { changes, newDoc, newSelection } = state.update(letter, { userEvent: 'input.type' });
  if (state.readOnly || JSON.stringify(changes) === JSON.stringify(letter.changes)) return null;
  const { head } = newSelection.main;
  if (newDoc.sliceString(head - 1, head) !== '字') return null;
  const withoutLetter = ChangeSet.of({ from: head - 1, to: head }, newDoc.length);
  return { changes: changes.compose(withoutLetter), selection: { anchor: head - 1 }, userEvent: 'input.room' };
}

export const beforeComposition = EditorView.domEventHandlers({
  compositionstart(_event, view) {
    const room = roomForComposition(view.state);
    if (room !== null) view.dispatch({ ...room, filter: false });
  },
});
