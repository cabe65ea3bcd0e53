/**
 * Maps a change from the comment-free text onto the commented source. No comment is lost, and none breaks the syntax of
 * the line it lands on.
 */
import { ChangeSet, type EditorState } from '@codemirror/state';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import type { CriticMark } from '../../notes/text/critic-marks.ts';
import { firstIndex, IndexedChanges } from '../../text/indexed-changes.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { clamp } from '../typing/nodes.ts';
import { passageIn, nearestTextPosition } from '../typing/passages.ts';

/** A change to comment-free text, with its result. Satisfied by a `Transaction`. */
export interface CommentFreeEdit {
  readonly changes: ChangeSet;
  readonly state: EditorState;
}

/**
 * Returns the equivalent change to the source of `bare`.
 *
 * @param targets marks that the caller positions itself, mapped to their position after `edit`, or to null to remove
 * them
 */
export function mapAroundComments(
  bare: CommentFreeText,
  edit: CommentFreeEdit,
  targets: ReadonlyMap<CriticMark, number | null> = new Map(),
): ChangeSet {
  const splices = separateSplices(edit.changes);
  const acrossBlocks = splices.filter(({ from, to, insert }) => /[\n|]/.test(bare.text.slice(from, to) + insert));
  const ofText = ChangeSet.of(
    splices.flatMap((splice) => bare.splicesFor(splice)),
    bare.sourceLength,
    '\n',
  );

  const indexed = IndexedChanges.of(ofText);
  const removals: Splice[] = [];
  const placed: { readonly source: string; readonly at: number; readonly isMoved: boolean }[] = [];
  let lengthOfMarks = 0;
  for (const mark of bare.marks) {
    const { source } = mark;
    const from = indexed.mapPos(mark.from, 1);
    const before = mark.from - lengthOfMarks;
    const after = from - lengthOfMarks;
    lengthOfMarks += source.length;
    let at = targets.get(mark);
    if (at === undefined) {
      const next = acrossBlocks[firstIndex(acrossBlocks, ({ to }) => to >= before)];
      const mayBeDisplaced = next !== undefined && next.from <= before;
      at = mayBeDisplaced ? nearestText(edit.state, after) : after;
    }
    if (at !== after) removals.push({ from, to: from + source.length, insert: '' });
    if (at !== null) placed.push({ source, at, isMoved: at !== after });
  }

  const insertions: Splice[] = [];
  let lengthOfUnmoved = 0;
  for (const { source, at, isMoved } of placed.sort((a, b) => a.at - b.at)) {
    if (isMoved) insertions.push({ from: at + lengthOfUnmoved, to: at + lengthOfUnmoved, insert: source });
    else lengthOfUnmoved += source.length;
  }
  return [removals, insertions].reduce((all, next) => all.compose(ChangeSet.of(next, all.newLength, '\n')), ofText);
}

/**
 * Moves a position to the nearest text that can hold a comment mark. One before a bullet, or outside a row's outer
 * pipes, would turn the line into plain text.
 */
export function nearestText(state: EditorState, position: number): number {
  const text = passageIn(state, state.doc.lineAt(position));
  return text === null ? (nearestTextPosition(state, position) ?? position) : clamp(position, text);
}

/**
 * Converts a change set to splices without merging adjacent ones, because rebasing only recognises identical
 * replacements by their exact ranges.
 */
export function separateSplices(changes: ChangeSet): Splice[] {
  const splices: Splice[] = [];
  changes.iterChanges((from, to, _from, _to, text) => splices.push({ from, to, insert: text.toString() }), true);
  return splices;
}
