/** Turns the replacement of a whole text into an edit of the parts that differ. */
import { Change, presentableDiff } from '@codemirror/merge';
import { criticMarksIn } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { lineDifferences, longDifferences, matchLines } from '../../text/text-diff.ts';
import type { Difference } from '../../text/word-diff.ts';

/** After this long, the diff falls back to a coarser result. */
const diffMs = 50;
/** A shorter match between two long changes is a coincidence. */
const fewWords = 20;

/**
 * Diffs two texts, keeping overwritten text in one piece even if its replacement happens to share a word with it. Undo
 * restores the same piece, so `DuplicateRestoreWatcher` recognises the two as duplicates.
 */
export function splicesBetween(current: string, wanted: string): Splice[] {
  const splices: Splice[] = [];
  const changes = longDifferences(current, wanted) ?? wholeWordDifferences(current, wanted);
  for (const { fromA: from, toA: to, fromB, toB } of withWholeComments(changes, current, wanted)) {
    const insert = wanted.slice(fromB, toB);
    const last = splices.at(-1);
    const isChance = last !== undefined && from - last.to < fewWords && last.insert.length + insert.length > fewWords;
    if (isChance) splices.splice(-1, 1, { ...last, to, insert: last.insert + current.slice(last.to, from) + insert });
    else splices.push({ from, to, insert });
  }
  return splices.map((splice, i) => withTrailingSpace(splice, current, splices[i + 1]));
}

/**
 * Diffs by character, unless that rewrites an unchanged line, as it can by matching the `- [ ] ` of two different tasks.
 * The diff is then redone by line.
 */
function wholeWordDifferences(current: string, wanted: string): readonly Difference[] {
  const byCharacter = presentableDiff(current, wanted, { timeout: diffMs });
  const isUnchanged = positionsInUnchangedLines(current, wanted);
  const rewritesLine = ({ fromA, toA, fromB, toB }: Difference): boolean =>
    fromB < toB && isUnchanged.subarray(fromA, toA).includes(1);
  if (!byCharacter.some(rewritesLine)) return byCharacter;
  const byLine = lineDifferences(current, wanted).map(
    ({ fromA, toA, fromB, toB }) => new Change(fromA, toA, fromB, toB),
  );
  return presentableDiff(current, wanted, { override: () => byLine });
}

function positionsInUnchangedLines(current: string, wanted: string): Uint8Array {
  const before = current.split('\n');
  const after = wanted.split('\n');
  const unchanged = new Set(matchLines(before, after).flatMap(([i, j]) => (before[i] === after[j] ? i : [])));
  const isUnchanged = new Uint8Array(current.length);
  let from = 0;
  for (const [i, { length }] of before.entries()) {
    if (unchanged.has(i)) isUnchanged.fill(1, from, from + length);
    from += length + 1;
  }
  return isUnchanged;
}

/**
 * Deleted words can take the space on either side with them. The choice must not depend on the rest of the text, or two
 * people who restore the same version at once would delete both spaces.
 */
function withTrailingSpace(splice: Splice, text: string, next: Splice | undefined): Splice {
  const { from, to, insert } = splice;
  const canShift = insert === '' && text[from] === ' ' && text[to] === ' ' && next?.from !== to;
  return canShift ? { from: from + 1, to: to + 1, insert } : splice;
}

/** Widens changes that begin or end inside a comment mark, because a concurrent edit would tear such a mark apart. */
function withWholeComments(changes: readonly Difference[], before: string, after: string): Difference[] {
  const insideA = positionsInsideMarks(before);
  const insideB = positionsInsideMarks(after);
  const cutsMark = (a: number, b: number): boolean => insideA[a] === 1 || insideB[b] === 1;
  const widened: Difference[] = [];
  for (const [i, change] of changes.entries()) {
    let { fromA, fromB, toA, toB } = change;
    const previous = widened.at(-1);
    const lowest = previous?.toA ?? 0;
    const highest = changes[i + 1]?.fromA ?? before.length;
    while (fromA > lowest && cutsMark(fromA, fromB)) {
      fromA -= 1;
      fromB -= 1;
    }
    while (toA < highest && cutsMark(toA, toB)) {
      toA += 1;
      toB += 1;
    }
    if (previous?.toA === fromA) widened.splice(-1, 1, { ...previous, toA, toB });
    else widened.push({ fromA, toA, fromB, toB });
  }
  return widened;
}

function positionsInsideMarks(text: string): Uint8Array {
  const isInside = new Uint8Array(text.length);
  for (const { from, to } of criticMarksIn(text)) isInside.fill(1, from + 1, to);
  return isInside;
}
