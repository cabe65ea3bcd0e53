/**
 * Merges people who wrote on at different words of one paragraph. A merge by line gets this wrong if Enter has moved half of the
 * paragraph to another line. So this merge compares whole texts with the text from which they parted.
 */
import type { ChangeSet } from '@codemirror/state';
import { covers, hasSeen, type Stamp } from '../stamps/clock.ts';
import type { EditName, StampedLine } from '../stamps/lines.ts';
import { alignLines, type LineMerger } from '../stamps/merge.ts';
import { linesOf, type StampedNote } from '../stamps/stamped-note.ts';
import { applyStep } from '../stamps/steps.ts';
import { comesFirst, mostLines, withUniqueIds } from './merge-finely.ts';
import { changeByWord, commonText } from './common-text.ts';
import { fitByPosition, needsPositions, splitsLine } from './fit-by-position.ts';

/** A version, with the change that leads to it from the common text. */
interface PartedVersion {
  readonly note: StampedNote;
  readonly changes: ChangeSet;
  /** The newest edit that the other version lacks. */
  readonly lastEdit: EditName | null;
}

/**
 * Returns the merger for these two versions. Null: they need `mergeFinely`.
 *
 * @param arrived see `commonText`
 */
export function positionMerger(theirs: StampedNote, own: StampedNote, arrived: readonly EditName[]): LineMerger | null {
  if (covers(theirs.clock, own.clock) || covers(own.clock, theirs.clock)) return null;
  const base = Math.max(theirs.text.lines, own.text.lines) > mostLines ? null : commonText(theirs, own, arrived);
  if (base === null) return null;
  const parted = (note: StampedNote, other: StampedNote): PartedVersion => ({
    note,
    changes: changeByWord(base, note.text),
    lastEdit: lastUnseenEdit(note, other),
  });
  const [a, b] = [parted(theirs, own), parted(own, theirs)];
  const [first, second] = comesFirst(theirs.clock, own.clock) ? [a, b] : [b, a];
  if (!needsPositions(base, first.changes, second.changes)) return null;
  // Versions do not show who typed in turn. Without a split, `mergeFinely` gets a shared sentence right too, and doubts it.
  const closeness = splitsLine(base, first.changes, second.changes) ? 'same-note' : 'apart';
  if (!fitByPosition(base, first.changes, { changes: second.changes, continues: false }, closeness)) return null;
  return (_theirs, _own, stamp) => mergedLines(first, second, stamp);
}

function lastUnseenEdit(note: StampedNote, other: StampedNote): EditName | null {
  return note.runs
    .slice()
    .filter(({ stamp }) => !hasSeen(other.clock, stamp))
    .reduce<EditName | null>((last, { edit }) => (edit !== null && edit.atMs >= (last?.atMs ?? 0) ? edit : last), null);
}

/** Each side takes the changes of the other one, which gives the same texts. A line keeps the identity that it has on one side. */
function mergedLines(first: PartedVersion, second: PartedVersion, stamp: Stamp): StampedLine[] {
  const takes = (side: PartedVersion, other: PartedVersion): StampedLine[] => {
    const name = other.lastEdit ?? { editor: '', sequence: 0, atMs: 0 };
    const lines = linesOf(applyStep(side.note, other.changes.map(side.changes), stamp, name));
    return lines.map((line) => (line.stamp === stamp ? { ...line, edit: other.lastEdit } : line));
  };
  const [ofFirst, ofSecond] = [takes(first, second), takes(second, first)];
  const firstIds = new Set(linesOf(first.note).map(({ id }) => id));
  const changedByBoth = new Set(
    alignLines(first.note, second.note, stamp).flatMap((each) => (each.type === 'conflict' ? each.own.id : [])),
  );
  const lines = ofFirst.map((line, i) => {
    const rival = ofSecond[i];
    const isOfSecond = line.stamp === stamp && (rival?.stamp !== stamp || !firstIds.has(line.id));
    const chosen = isOfSecond && rival?.text === line.text ? rival : line;
    // Rule 2 of docs/merging.md.
    return changedByBoth.has(chosen.id) ? { ...chosen, stamp } : chosen;
  });
  return withUniqueIds(lines, stamp);
}
