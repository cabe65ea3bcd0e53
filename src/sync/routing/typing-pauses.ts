import { LineHistories } from '../../merge/places/line-histories.ts';
import {
  covers,
  firstStamp,
  hasSeen,
  isLogWriter,
  newestStamp,
  type VersionVector,
} from '../../notes/stamps/version-vector.ts';
import { alignLines, type AlignedLine, type MergeSide } from '../../notes/stamps/merge.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { editTiming } from '../timing.ts';
import type { DraftMerger, PlannedMerge } from './draft-merger.ts';

type Overlap = keyof typeof editTiming.longestWaitMs;

interface Wait {
  readonly overlap: Overlap;
  /** Whether the changes fit by position. For a large note, the answer arrives during the wait. */
  readonly check: { fits: boolean };
  readonly vectors: readonly [VersionVector, VersionVector];
  /** The start of the wait. */
  readonly sinceMs: number;
  /** When either version vector last showed typing. */
  readonly typedAtMs: number;
  /** When `mustWait` was last called. */
  readonly askedAtMs: number;
}

/**
 * If both sides have edited the same words, delays their merge until everyone pauses. Suppose Ana is replacing "800"
 * with "700" when Bo reconnects with "950": merging after her first keystroke would record "7" as her side of the
 * conflict.
 */
export class TypingPauses {
  readonly #waits = new Map<string, Wait>();
  readonly #merger: Pick<DraftMerger, 'fitByPosition'>;

  constructor(merger: Pick<DraftMerger, 'fitByPosition'>) {
    this.#merger = merger;
  }

  /** Poll this on every tick for as long as it returns true. `key` identifies the merge. */
  mustWait(key: string, planned: PlannedMerge, nowMs: number): boolean {
    const { theirs, own } = planned;
    if (covers(theirs.vector, own.vector) || covers(own.vector, theirs.vector)) return false;
    // Setting the system clock back must not prolong the wait.
    const hasPassed = (durationMs: number, sinceMs: number): boolean => Math.abs(nowMs - sinceMs) >= durationMs;
    const known = this.#waits.get(key);
    const previous = known === undefined || hasPassed(editTiming.forgetWaitMs, known.askedAtMs) ? null : known;
    const overlap = previous?.overlap ?? overlapOf(theirs, own);
    if (overlap === null) return false;
    const check = previous?.check ?? { fits: false };
    if (previous === null) this.#merger.fitByPosition(planned, (fits) => (check.fits = fits));
    if (check.fits) {
      this.forget(key);
      return false;
    }
    const isTyping =
      previous === null || wasTyped(previous.vectors[0], theirs.vector) || wasTyped(previous.vectors[1], own.vector);
    const sinceMs = previous?.sinceMs ?? nowMs;
    const typedAtMs = isTyping ? nowMs : previous.typedAtMs;
    this.#waits.set(key, {
      overlap,
      check,
      vectors: [theirs.vector, own.vector],
      sinceMs,
      typedAtMs,
      askedAtMs: nowMs,
    });
    return !hasPassed(editTiming.typingPauseMs, typedAtMs) && !hasPassed(editTiming.longestWaitMs[overlap], sinceMs);
  }

  /** Call this when the merge is done or no longer needed. */
  forget(key: string): void {
    this.#waits.delete(key);
  }

  clear(): void {
    this.#waits.clear();
  }
}

/**
 * - `same-text`: both sides changed the same line or table, or one changed a line that the other deleted. A table
 *   counts as a unit, because adding a column on one side rewrites the other side's half-typed row.
 * - `same-gap`: both sides only added lines, at the same position.
 */
function overlapOf(theirs: StampedNote, own: StampedNote): Overlap | null {
  const earlier = [...theirs.earlier, ...own.earlier];
  const onceCommon = earlier.filter(({ stamp }) => hasSeen(theirs.vector, stamp) && hasSeen(own.vector, stamp));
  const oldLines = new Set(onceCommon.map(({ id }) => id));
  const histories = new LineHistories([theirs, own]);
  const sidesInPlace = new Set<MergeSide>();
  let overlap: Overlap | null = null;
  for (const aligned of alignLines(theirs, own, firstStamp)) {
    const each = withoutFalseConflict(aligned, histories);
    if (each.type === 'conflict' || (each.type === 'unseen' && oldLines.has(each.line.id))) return 'same-text';
    const isRow = each.line.text.trimStart().startsWith('|');
    if (each.type === 'common' && !isRow) sidesInPlace.clear();
    else if (each.type !== 'deleted' && each.side !== null) sidesInPlace.add(each.side);
    if (sidesInPlace.size < 2) continue;
    if (isRow) return 'same-text';
    overlap = 'same-gap';
  }
  return overlap;
}

/**
 * Ignores a conflict that only exists because a merge restamped one side's unchanged text, and that side has kept
 * typing since.
 */
function withoutFalseConflict(aligned: AlignedLine, histories: LineHistories): AlignedLine {
  if (aligned.type !== 'conflict') return aligned;
  if (histories.hasMovedOnFrom(aligned.theirs, 1)) return { type: 'common', line: aligned.own, side: 'own' };
  if (histories.hasMovedOnFrom(aligned.own, 0)) return { type: 'common', line: aligned.theirs, side: 'theirs' };
  return aligned;
}

/**
 * Whether someone typed between two versions. Committing another laptop's draft doesn't count, or laptops that
 * reconnect together would each wait for the previous one.
 */
function wasTyped(before: VersionVector, after: VersionVector): boolean {
  const newest = newestStamp(after);
  if (hasSeen(before, newest)) return false;
  const hasNewDraft = [...after].some(([writer, step]) => !isLogWriter(writer) && !hasSeen(before, { writer, step }));
  const isCommitOfDraft = isLogWriter(newest.writer) && hasNewDraft;
  return !isCommitOfDraft;
}
