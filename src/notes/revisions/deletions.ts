/**
 * Detects large deletions in the newest revision, so that the text before them is kept as a version.
 *
 * The first keystroke of a held Backspace looks just like fixing a typo. The newest revision is therefore split into
 * pieces, and every deletion that follows new text starts another. A piece becomes its own revision once it has deleted
 * enough, and is otherwise merged into the previous piece. There are at most three: the writing so far, recent
 * replacements, and the latest deletion.
 */
import { ChangeSet } from '@codemirror/state';
import type { ChangeDesc, Text } from '@codemirror/state';
import type { LevelRules } from '../feature-levels.ts';
import { applyChanges } from '../text/apply-changes.ts';
import { withoutCriticMarks } from '../text/critic-marks.ts';
import { extendReverse } from './reverse-change.ts';
import type { Revision } from './revision-record.ts';

/** The pieces of one revision, oldest first. */
export type RevisionPieces = readonly [Revision, ...Revision[]];

/** Revisions that ended, and the pieces of the newest one. */
export interface RegroupResult {
  readonly ended: readonly Revision[];
  readonly pieces: RevisionPieces;
}

/** The size of a change in UTF-16 code units. `length` is that of the text before the change. */
export interface ChangeSize {
  readonly deleted: number;
  readonly added: number;
  readonly length: number;
}

export const maxPieces = 3;
/** The number of characters that makes a deletion large: about two lines of English, or a paragraph of Chinese. */
const largeDeletion = 150;
const fewWords = 20;

export function isLargeDeletion(size: ChangeSize): boolean {
  return size.deleted >= largeDeletion || deletesMost(size);
}

export function deletesMost({ deleted, length }: ChangeSize): boolean {
  return deleted > length / 2;
}

export function sizeOfChange(changes: ChangeDesc): ChangeSize {
  const { length, newLength } = changes;
  let deleted = 0;
  changes.iterChangedRanges((from, to) => (deleted += to - from));
  return { deleted, added: newLength - length + deleted, length };
}

/** Like `sizeOfChange`, but deleted comments count only if the rules say so. */
export function sizeOfEdit(changes: ChangeDesc, before: Text, rules: LevelRules): ChangeSize {
  let deleted = 0;
  changes.iterChangedRanges((from, to) => {
    if (from < to) deleted += countedLength(before.sliceString(from, to), rules);
  });
  return { ...sizeOfChange(changes), deleted };
}

/** `textLength` is the length of the text after the piece. */
export function sizeOfPiece({ reverse }: Revision, textLength: number, rules: LevelRules): ChangeSize {
  let deleted = 0;
  let added = 0;
  let length = textLength;
  for (const { from, to, insert } of reverse.splices) {
    deleted += countedLength(insert, rules);
    added += to - from;
    length += insert.length - (to - from);
  }
  return { deleted, added, length };
}

function countedLength(deleted: string, rules: LevelRules): number {
  return (rules.versionsIgnoreComments ? withoutCriticMarks(deleted) : deleted).length;
}

/** Whether a piece inserted any text. */
export function addsText({ reverse }: Revision): boolean {
  return reverse.splices.some(({ from, to }) => to > from);
}

/**
 * Reduces the pieces to at most two, so that another can start. Here and below, `text` is the text after the last
 * piece.
 */
export function withRoomForPiece(pieces: RevisionPieces, text: Text, rules: LevelRules): RevisionPieces {
  const [writing, second, third] = pieces;
  if (second === undefined) return pieces;
  if (third !== undefined && isCorrectionBefore(second, sizeOfPiece(third, text.length, rules), rules))
    return withRoomForPiece([joinAllButLast(pieces, text), third], text, rules);
  const recent = third === undefined ? second : joinPieces([second, third], text);
  const { added, deleted } = sizeOfPiece(recent, text.length, rules);
  const isWritingAgain = added > 3 * deleted + fewWords;
  return isWritingAgain ? [joinPieces([writing, recent], text)] : [writing, recent];
}

/** Returns true if a piece only corrected a word, and is not the beginning of the deletion that follows. */
function isCorrectionBefore(piece: Revision, next: ChangeSize, rules: LevelRules): boolean {
  const { added, deleted } = sizeOfPiece(piece, next.length, rules);
  return deleted < fewWords && added >= deleted && (next.deleted > 2 * deleted || next.deleted > next.added + 1);
}

/** Splits the last pieces off as their own revision if they amount to a large deletion. */
export function separateDeletion(pieces: RevisionPieces, text: Text, rules: LevelRules): RegroupResult {
  const [writing, second, third] = pieces;
  if (second === undefined) return { ended: [], pieces };
  const last = third ?? second;
  const lastSize = sizeOfPiece(last, text.length, rules);
  if (isLargeDeletion(lastSize)) return { ended: [joinAllButLast(pieces, text)], pieces: [begun(last)] };
  if (third === undefined) return { ended: [], pieces };
  const recent = joinPieces([second, third], text);
  const size = sizeOfPiece(recent, text.length, rules);
  if (!isLargeDeletion(size)) return { ended: [], pieces };
  // If the last piece did most of the deleting, the deletion may have started with either piece.
  return lastSize.deleted > size.deleted / 2
    ? { ended: [writing, begun(second)], pieces: [begun(third)] }
    : { ended: [writing], pieces: [begun(recent)] };
}

/**
 * Returns the revisions closed by a large deletion in a single edit. Smaller deletions just before it count as part of
 * it.
 */
export function endedByDeletion(pieces: RevisionPieces, text: Text): readonly Revision[] {
  const last = lastOf(pieces);
  return pieces.length === 1 || addsText(last)
    ? [joinPieces(pieces, text)]
    : [joinAllButLast(pieces, text), begun(last)];
}

export function lastOf(pieces: RevisionPieces): Revision {
  return pieces.at(-1) ?? pieces[0];
}

/** Returns the authors of all pieces, in the order of their first edit. */
export function authorsOfPieces(pieces: RevisionPieces): Revision['authors'] {
  if (pieces.length === 1) return pieces[0].authors;
  const authors = new Map<number, Revision['authors'][number]>();
  for (const piece of pieces)
    for (const each of piece.authors) if (!authors.has(each.editor)) authors.set(each.editor, each);
  return [...authors.values()];
}

export function joinPieces(pieces: RevisionPieces, text: Text): Revision {
  if (pieces.length === 1) return pieces[0];
  const last = lastOf(pieces);
  const back = reverseChangesOf(last, text);
  const before = applyChanges(back, text);
  const earlier = joinPieces(allButLast(pieces), before);
  const reverse = extendReverse(earlier.reverse, back.invert(text), before);
  return { ...last, index: earlier.index, kind: earlier.kind, authors: authorsOfPieces(pieces), reverse };
}

/** Returns the change from `text`, the text after a revision, to the text before the revision. */
export function reverseChangesOf({ reverse }: Revision, text: Text): ChangeSet {
  return ChangeSet.of(reverse.splices, text.length, '\n');
}

function joinAllButLast(pieces: RevisionPieces, text: Text): Revision {
  return joinPieces(allButLast(pieces), applyChanges(reverseChangesOf(lastOf(pieces), text), text));
}

function allButLast([first, ...others]: RevisionPieces): RevisionPieces {
  return [first, ...others.slice(0, -1)];
}

function begun(piece: Revision): Revision {
  return { ...piece, kind: 'writing' };
}
