/** Converts positions between the member's text and an editor, which also has its unconfirmed changes. */
import { ChangeSet, type EditorState, type Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { mapSelection, type TextSelection } from '../../../src/notes/text/selections.ts';
import { showFoundText } from '../../editor/found-text.ts';
import { progressOf } from '../../editor/synchronization.ts';

export type Range = readonly [from: number, to: number];

/** Returns the selection of the editor in the member's text, with the version of that text. */
export function selectionAtMember(state: EditorState): TextSelection & { readonly version: number } {
  const { version, unconfirmed } = progressOf(state);
  const { anchor, head } = unconfirmed.reduceRight<TextSelection>(
    (selection, { changes }) => mapSelection(selection, changes.invertedDesc, true),
    state.selection.main,
  );
  return { version, anchor, head };
}

/** Converts another person's selection in the member's text. Returns null if the editor shows another version. */
export function selectionInEditor(
  state: EditorState,
  { version, anchor, head }: TextSelection & { readonly version: number },
): TextSelection | null {
  const progress = progressOf(state);
  if (version !== progress.version) return null;
  return progress.unconfirmed.reduce<TextSelection>((moved, { changes }) => mapSelection(moved, changes, false), {
    anchor,
    head,
  });
}

/** Returns the ranges that no majority has yet. `pending`: those of the member's text, which has `syncedLength`. */
export function pendingInEditor(state: EditorState, pending: readonly Range[], syncedLength: number): Range[] {
  const unconfirmed = progressOf(state).unconfirmed.reduce(
    (all, { changes }) => all.composeDesc(changes.desc),
    ChangeSet.empty(syncedLength).desc,
  );
  const shown: Range[] = pending.map(([from, to]) => [unconfirmed.mapPos(from, 1), unconfirmed.mapPos(to, -1)]);
  unconfirmed.iterChangedRanges((_fromA, _toA, fromB, toB) => shown.push([fromB, toB]));
  return shown.filter(([from, to]) => from < to && to <= state.doc.length);
}

/** Marks a range of the member's text, scrolls it to the middle, and moves the cursor behind it. */
export function revealRange(state: EditorState, range: Range): Transaction {
  // Other people may have shortened the text since the search.
  const { length } = state.doc;
  const [from, to] = [Math.min(range[0], length), Math.min(range[1], length)];
  const effects = [EditorView.scrollIntoView(from, { y: 'center' }), showFoundText.of({ from, to })];
  return state.update({ selection: { anchor: to }, effects });
}
