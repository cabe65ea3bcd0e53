/** Converts positions between the member's text and an editor, which also has its unconfirmed changes. */
import { ChangeSet, type EditorState, type Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { IndexedChanges } from '../../src/text/indexed-changes.ts';
import { mapSelection, type TextSelection } from '../../src/text/selections.ts';
import { setRevealedRange } from '../editor/revealed-range-highlight.ts';
import { changesFromShared } from '../editor/suggesting/held-text.ts';
import { heldTextOf, sharedTextOf } from '../editor/suggesting/mode-state.ts';
import { syncProgressOf } from '../editor/synchronization.ts';

export type Range = readonly [from: number, to: number];

/** Returns the changes from the member's text to the editor's. */
function localEdits(state: EditorState): readonly { readonly changes: ChangeSet }[] {
  const { unconfirmed } = syncProgressOf(state);
  const held = heldTextOf(state);
  return held === null ? unconfirmed : [...unconfirmed, { changes: changesFromShared(held) }];
}

/** Returns the selection of the editor in the member's text, with the version of that text. */
export function toMemberSelection(state: EditorState): TextSelection & { readonly version: number } {
  const { version } = syncProgressOf(state);
  const { anchor, head } = localEdits(state).reduceRight<TextSelection>(
    (selection, { changes }) => mapSelection(selection, changes.invertedDesc, true),
    state.selection.main,
  );
  return { version, anchor, head };
}

/** Converts another person's selection in the member's text. Returns null if the editor shows another version. */
export function toEditorSelection(
  state: EditorState,
  { version, anchor, head }: TextSelection & { readonly version: number },
): TextSelection | null {
  const progress = syncProgressOf(state);
  if (version !== progress.version) return null;
  return localEdits(state).reduce<TextSelection>((moved, { changes }) => mapSelection(moved, changes, false), {
    anchor,
    head,
  });
}

/** Returns the editor's uncommitted ranges. `pending` lists those in the member's text, whose length is `syncedLength`. */
export function pendingInEditor(state: EditorState, pending: readonly Range[], syncedLength: number): Range[] {
  const unconfirmed = syncProgressOf(state).unconfirmed.reduce(
    (all, { changes }) => all.composeDesc(changes.desc),
    ChangeSet.empty(syncedLength).desc,
  );
  const indexed = IndexedChanges.of(unconfirmed);
  const shown: Range[] = pending.map(([from, to]) => [indexed.mapPos(from, 1), indexed.mapPos(to, -1)]);
  unconfirmed.iterChangedRanges((_fromA, _toA, fromB, toB) => shown.push([fromB, toB]));
  const { length } = sharedTextOf(state);
  return shown
    .filter(([, to]) => to <= length)
    .map(toHeldText(state))
    .filter(([from, to]) => from < to);
}

/** Highlights a range of the member's text, centres it in the view, and moves the cursor to its end. */
export function revealRange(state: EditorState, range: Range): Transaction {
  // Other people may have shortened the text since the search.
  const { length } = sharedTextOf(state);
  const [from, to] = toHeldText(state)([Math.min(range[0], length), Math.min(range[1], length)]);
  const effects = [EditorView.scrollIntoView(from, { y: 'center' }), setRevealedRange.of({ from, to })];
  return state.update({ selection: { anchor: to }, effects });
}

/** Returns a function that converts ranges of the shared text, which differs from the editor's while suggesting. */
function toHeldText(state: EditorState): (range: Range) => Range {
  const held = heldTextOf(state);
  if (held === null) return (range) => range;
  const changes = IndexedChanges.of(changesFromShared(held));
  return ([from, to]) => [changes.mapPos(from, 1), changes.mapPos(to, 1)];
}
