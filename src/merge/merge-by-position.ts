/**
 * A shortcut for changes that fit together, such as edits to different words of one paragraph: it diffs both texts against
 * their common ancestor, and applies the changes at their positions. `mergeRuleBased` can merge these too, but a draft that
 * needs the rules waits for a pause in typing, whereas one that merges by position is committed at once.
 */
import type { ChangeSet } from '@codemirror/state';
import { hasSeen, type Stamp } from '../notes/stamps/version-vector.ts';
import { isMechanical, type EditRef, type StampedLine } from '../notes/stamps/lines.ts';
import { alignLines } from '../notes/stamps/merge.ts';
import { pairTexts } from '../notes/stamps/pair-lines.ts';
import { stampedLinesOf, type StampedNote } from '../notes/stamps/stamped-note.ts';
import { applyStep } from '../notes/stamps/steps.ts';
import { wordLevelChange, commonText } from './common-text.ts';
import { reviewRepetitions } from './warnings/review.ts';
import {
  canApplyBoth,
  interruptsSplit,
  needsPositionalMerge,
  repeatsText,
  splitsLine,
} from './can-merge-by-position.ts';
import { orderSides, needsRuleBasedMerge } from './gate/gate.ts';
import { proposedLines, type Merger } from './gate/proposal.ts';
import type { PerSide } from './words/sides.ts';

/** A version, with the change that leads to it from the common text. */
interface PartedVersion {
  readonly note: StampedNote;
  readonly changes: ChangeSet;
  /** The newest edit that the other version lacks. */
  readonly lastEdit: EditRef | null;
}

/**
 * Returns the merger for these two versions, or null if they need `mergeRuleBased`.
 *
 * @param arrived see `commonText`
 */
export function positionMerger(theirs: StampedNote, own: StampedNote, arrived: readonly EditRef[]): Merger | null {
  if (!needsRuleBasedMerge(theirs, own) || hasRetagged(theirs, own) || hasRetagged(own, theirs)) return null;
  const base = commonText(theirs, own, arrived);
  if (base === null) return null;
  const parted = (note: StampedNote, other: StampedNote): PartedVersion => ({
    note,
    changes: wordLevelChange(base, note.text),
    lastEdit: lastUnseenEdit(note, other),
  });
  const [a, b] = orderSides(theirs, own);
  const first = parted(a, b);
  const second = parted(b, a);
  // If a side's only new keystrokes have already reached the other side, the merge must not wait for a pause.
  const hasOnlyLateKeys = arrived.length > 0 && (theirs.text.eq(base) || own.text.eq(base));
  if (!hasOnlyLateKeys && !needsPositionalMerge(base, first.changes, second.changes)) return null;
  // Versions don't record whether people took turns. Without a split, `mergeRuleBased` also merges a shared sentence
  // correctly, and warns about it.
  const isSplit = splitsLine(base, first.changes, second.changes);
  const closeness = isSplit ? 'same-note' : 'apart';
  if (!canApplyBoth(base, first.changes, { changes: second.changes, continues: false }, closeness)) return null;
  if (interruptsSplit(base, first.changes, second.changes)) return null;
  const repeats = repeatsText(base, first.changes, second.changes);
  if (repeats && !isSplit) return null;
  return (notes, stamp) => ({
    lines: proposedLines(withPlainIds(mergedLines(first, second, stamp), notes, stamp), stamp),
    review: (merged) =>
      repeats
        ? reviewRepetitions(notes, [first.lastEdit, second.lastEdit], stamp, merged)
        : { warnings: [], findings: [] },
  });
}

/** Renaming or removing a tag also affects the other side's lines, which a positional merge cannot handle. */
function hasRetagged({ runs, earlier }: StampedNote, { vector }: StampedNote): boolean {
  return (
    runs.slice().some(({ edit, stamp }) => isMechanical(edit) && !hasSeen(vector, stamp)) ||
    earlier.some(({ replacedBy, until }) => isMechanical(replacedBy) && !hasSeen(vector, until))
  );
}

function lastUnseenEdit(note: StampedNote, other: StampedNote): EditRef | null {
  return note.runs
    .slice()
    .filter(({ stamp }) => !hasSeen(other.vector, stamp))
    .reduce<EditRef | null>((last, { edit }) => (edit !== null && edit.atMs >= (last?.atMs ?? 0) ? edit : last), null);
}

/**
 * Applies each side's changes to the other, which yields identical texts. Each line keeps its ID from one of the sides.
 */
function mergedLines(first: PartedVersion, second: PartedVersion, stamp: Stamp): StampedLine[] {
  const takes = (side: PartedVersion, other: PartedVersion): StampedLine[] => {
    const name = other.lastEdit ?? { editor: '', sequence: 0, atMs: 0 };
    const lines = stampedLinesOf(applyStep(side.note, other.changes.map(side.changes), stamp, name));
    return lines.map((line) => (line.stamp === stamp ? { ...line, edit: other.lastEdit } : line));
  };
  const ofFirst = takes(first, second);
  const ofSecond = takes(second, first);
  const ids = new Map([first, second].map((side) => [side, new Set(stampedLinesOf(side.note).map(({ id }) => id))]));
  const has = (side: PartedVersion, { id }: StampedLine): boolean => ids.get(side)?.has(id) === true;
  return ofFirst.map((line, i) => {
    const rival = ofSecond[i];
    if (rival?.text !== line.text) return line;
    const isOfSecond = line.stamp === stamp && (rival.stamp !== stamp || !has(first, line));
    const kept = isOfSecond ? rival : line;
    // A line that was cut and pasted has a different ID on each side, so this merge chooses one.
    const isChoice = line.id !== rival.id && has(first, line) && has(second, rival);
    return isChoice ? { ...kept, stamp } : kept;
  });
}

/**
 * A text diff can't tell which of two swapped lines moved, or which of two empty lines is new, but the stamps can.
 * Lines that also appear in the plain merge therefore take their IDs from it.
 */
function withPlainIds(lines: readonly StampedLine[], [a, b]: PerSide<StampedNote>, stamp: Stamp): StampedLine[] {
  const plain = alignLines(a, b, stamp).flatMap((each) =>
    each.type === 'common' || each.type === 'unseen' ? each.line : [],
  );
  const textsOf = (each: readonly StampedLine[]): string[] => each.map(({ text }) => text);
  const counterparts = new Map(pairTexts(textsOf(lines), textsOf(plain)).map(([i, j]) => [i, plain[j]]));
  return lines.map((line, i) => {
    const counterpart = counterparts.get(i);
    return counterpart?.text === line.text ? counterpart : line;
  });
}
