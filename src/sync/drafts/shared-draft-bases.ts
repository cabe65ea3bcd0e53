/**
 * Laptops often share a draft before one of them recovers, and then commit it to both logs. For the lines that it changed, the
 * merge base is that draft rather than the fork. Otherwise its words would count as new on both sides.
 */
import { linesOfDelta, type NoteDelta } from '../../notes/stamps/delta.ts';
import { mergeEarlierLines, type EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import type { LineId, StampedLine } from '../../notes/stamps/lines.ts';
import { linesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { hasSeen, isLogWriter, newestStamp, sameStamp, type Stamp } from '../../notes/stamps/version-vector.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { hasWords, tokensOf } from '../../notes/text/tokens.ts';

interface ForkedNote {
  readonly base: StampedNote;
  readonly theirs: StampedNote;
  /** The drafts that either log has received since the fork, unless it has compacted them. */
  readonly drafts: readonly NoteDelta[];
}

/** A line's current text on each side. */
type ContestedLine = readonly [own: StampedLine, theirs: StampedLine];

/** Corrects the earlier texts of the lines that both sides have changed. Call this after `withMergeBase`. */
export function withSharedDraftBases(own: StampedNote, { base, theirs, drafts }: ForkedNote): StampedNote {
  const isShared = (stamp: Stamp): boolean =>
    !isLogWriter(stamp.writer) &&
    !hasSeen(base.clock, stamp) &&
    hasSeen(own.clock, stamp) &&
    hasSeen(theirs.clock, stamp);
  const sharedStep = [...own.clock]
    .map(([writer, step]) => ({ writer, step: Math.min(step, theirs.clock.get(writer) ?? 0) }))
    .findLast(isShared);
  if (sharedStep === undefined) return own;

  const contested = contestedLines(own, theirs);
  // An uncommitted draft still has its own earlier texts.
  for (const { id, stamp } of own.earlier) if (isShared(stamp)) contested.delete(id);
  const baseLines = linesOf(base);
  const drafted: EarlierLine[] = [];
  for (const draft of drafts) {
    const lines = linesOfDelta(draft, baseLines);
    for (const [i, line] of lines.entries()) {
      const replacedBy = contested.get(line.id)?.[0].edit;
      if (replacedBy !== undefined && isShared(line.stamp))
        drafted.push({ ...line, above: lines[i - 1]?.id ?? null, until: newestStamp(own.clock), replacedBy });
    }
  }

  const successors = new Map(drafted.map((line) => [line.id, line]));
  const corrected = (line: EarlierLine): EarlierLine => {
    const [sides, next] = [contested.get(line.id), successors.get(line.id)];
    if (sides === undefined || !hasSeen(theirs.clock, line.stamp)) return line;
    if (next !== undefined && !isShared(line.stamp)) return { ...line, until: next.stamp, replacedBy: next.edit };
    // The shared text is lost. Knowing that its base is outdated, the merge shows a conflict instead of repeating words.
    const isOutdated = !sameStamp(line.stamp, sharedStep) && shareNewWord(line, sides);
    return isOutdated ? { ...line, until: sharedStep } : line;
  };
  return { ...own, earlier: mergeEarlierLines(own.earlier, drafted).map(corrected) };
}

function contestedLines(own: StampedNote, theirs: StampedNote): Map<LineId, ContestedLine> {
  const unseenBy = ({ clock }: StampedNote, side: StampedNote) =>
    linesOf(side).filter(({ stamp }) => !hasSeen(clock, stamp));
  const theirLines = new Map(unseenBy(own, theirs).map((line) => [line.id, line]));
  const contested = new Map<LineId, ContestedLine>();
  for (const line of unseenBy(theirs, own)) {
    const other = theirLines.get(line.id);
    if (other !== undefined) contested.set(line.id, [line, other]);
  }
  return contested;
}

function shareNewWord(base: StampedLine, [own, theirs]: ContestedLine): boolean {
  const wordsOf = ({ text }: StampedLine) => new Set(tokensOf(withoutCriticMarks(text)).filter(hasWords));
  const [oldWords, theirWords] = [wordsOf(base), wordsOf(theirs)];
  return [...wordsOf(own)].some((word) => theirWords.has(word) && !oldWords.has(word));
}
