/**
 * Laptops often share a draft before one of them recovers, and then commit it to both logs. For the lines that it changed, the
 * merge base is that draft rather than the fork. Otherwise its words would count as new on both sides. The draft can also contain
 * committed edits that a neighbour passed on.
 */
import { linesOfDelta, type NoteDelta } from '../../notes/stamps/delta.ts';
import { mergeEarlierLines, type EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import type { EditRef, LineId, StampedLine } from '../../notes/stamps/lines.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { hasSeen, newestStamp, sameStamp, type Stamp } from '../../notes/stamps/version-vector.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';

interface ForkedNote {
  readonly base: StampedNote;
  readonly theirs: StampedNote;
  /** The drafts that either log has received since the fork, unless it has compacted them. */
  readonly drafts: readonly NoteDelta[];
  /** See `withMergeBase`. */
  readonly deleter: EditRef;
}

/** A line's current text on each side, or undefined on a side that has deleted it. */
type ContestedLine = readonly [own: StampedLine | undefined, theirs: StampedLine | undefined];

/**
 * Corrects the earlier texts of the lines that both sides changed, or that one changed and the other deleted. Call this after
 * `withMergeBase`.
 */
export function withSharedDraftBases(own: StampedNote, { base, theirs, drafts, deleter }: ForkedNote): StampedNote {
  const isShared = (stamp: Stamp): boolean =>
    !hasSeen(base.vector, stamp) && hasSeen(own.vector, stamp) && hasSeen(theirs.vector, stamp);
  const sharedSteps = [...own.vector]
    .map(([writer, step]) => ({ writer, step: Math.min(step, theirs.vector.get(writer) ?? 0) }))
    .filter(isShared);
  const sharedStep = sharedSteps.at(-1);
  if (sharedStep === undefined) return own;

  const contested = contestedLines(own, theirs);
  // An uncommitted draft still has its own earlier texts.
  for (const { id, stamp } of own.earlier) if (isShared(stamp)) contested.delete(id);
  const baseLines = stampedLinesOf(base);
  const drafted: EarlierLine[] = [];
  /** The texts that were still current after all shared steps. */
  let current: StampedLine[] = [];
  for (const draft of drafts) {
    const lines = linesOfDelta(draft, baseLines);
    if (hasSeen(base.vector, draft.base) && sharedSteps.every((step) => hasSeen(draft.vector, step)))
      current = current.concat(lines);
    for (const [i, line] of lines.entries()) {
      const sides = contested.get(line.id);
      if (sides === undefined || !isShared(line.stamp)) continue;
      const replacedBy = sides[0] === undefined ? deleter : sides[0].edit;
      drafted.push({ ...line, above: lines[i - 1]?.id ?? null, until: newestStamp(own.vector), replacedBy });
    }
  }

  const successors = new Map(drafted.map((line) => [line.id, line]));
  const isCurrent = ({ id, stamp }: EarlierLine): boolean =>
    sameStamp(stamp, sharedStep) || current.some((line) => line.id === id && sameStamp(line.stamp, stamp));
  const corrected = (line: EarlierLine): EarlierLine => {
    const sides = contested.get(line.id);
    const next = successors.get(line.id);
    if (sides === undefined || !hasSeen(theirs.vector, line.stamp)) return line;
    if (next !== undefined && !isShared(line.stamp)) return { ...line, until: next.stamp, replacedBy: next.edit };
    return looksUndone(line, sides) && !isCurrent(line) ? { ...line, until: sharedStep } : line;
  };
  const earlier = mergeEarlierLines(own.earlier, drafted);
  // An older base would repeat the draft's words, or restore one that a side has deleted since. With none, the line conflicts.
  const hasBase = new Set(earlier.filter(isCurrent).map(({ id }) => id));
  const isMisleading = ({ id, stamp }: EarlierLine): boolean =>
    contested.get(id)?.includes(undefined) === false && !hasBase.has(id) && hasSeen(theirs.vector, stamp);
  return { ...own, earlier: earlier.filter((line) => !isMisleading(line)).map(corrected) };
}

function contestedLines(own: StampedNote, theirs: StampedNote): Map<LineId, ContestedLine> {
  const byId = (side: StampedNote) => new Map(stampedLinesOf(side).map((line) => [line.id, line]));
  const ownLines = byId(own);
  const theirLines = byId(theirs);
  const isNewsTo = ({ vector }: StampedNote, line: StampedLine | undefined): boolean =>
    line === undefined || !hasSeen(vector, line.stamp);
  const contested = new Map<LineId, ContestedLine>();
  for (const id of new Set([...ownLines.keys(), ...theirLines.keys()])) {
    const sides = [ownLines.get(id), theirLines.get(id)] as const;
    if (isNewsTo(theirs, sides[0]) && isNewsTo(own, sides[1])) contested.set(id, sides);
  }
  return contested;
}

/** True if one side has deleted the line and the other seems to have changed it back. */
function looksUndone(base: StampedLine, [own, theirs]: ContestedLine): boolean {
  if (own !== undefined && theirs !== undefined) return false;
  return withoutCriticMarks((own ?? theirs)?.text ?? '') === withoutCriticMarks(base.text);
}
