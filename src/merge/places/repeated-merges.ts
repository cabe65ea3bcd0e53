/**
 * Two partitions (“rooms”) can each merge the same two changes. Each result has a stamp that the other room hasn't
 * seen, but adds nothing new: that room has its own result, or someone there has since changed or deleted it.
 *
 *     both rooms merged    a person in room 1    room 2       result
 *     We meet at ten.      We meet at noon.      no change    We meet at noon.
 *     > We meet at eight.
 */
import { isLogWriter, sameStamp, stampKey, type Stamp } from '../../notes/stamps/version-vector.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import { sameEdit, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { isConflictHeading } from '../../text/second-version.ts';
import { wordsOf } from '../../text/tokens.ts';
import { hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';
import type { LineHistories } from './line-histories.ts';

/** Limits on the search for repeated merges. Beyond them, a merge's result is treated as an ordinary change. */
const maxRuns = 200;
const maxDroppedLines = 100;
const maxMergesInRow = 8;

/** Neighbouring lines that merges of one side have written, and the texts that these merges replaced. */
interface MergedRun {
  readonly lines: StampedLine[];
  readonly inputs: EarlierLine[];
}

/** Returns the IDs of each side's lines that are unseen but add nothing new. */
export function repeatedMerges(
  notes: PerSide<StampedNote>,
  lines: PerSide<ReadonlyMap<LineId, StampedLine>>,
  histories: LineHistories,
): PerSide<ReadonlySet<LineId>> {
  const runs = mapSides((side) => {
    // A side that still has an unchanged input has not performed this merge, and may lack the deletion that prompted
    // it.
    const isUnmerged = ({ id }: EarlierLine): boolean => {
      const line = lines[otherSide(side)].get(id);
      return line !== undefined && histories.isCommon(line.stamp);
    };
    const all = mergedRuns(notes[side], [...lines[side].values()], histories);
    return all.filter((run) => hasCommonInputs(run, side, histories) && !run.inputs.some(isUnmerged));
  });
  return mapSides((side) => {
    // If neither partition has touched its result, one of the two must be kept.
    const untouched = new Set(runs[otherSide(side)].flatMap(({ inputs }) => inputs.map(({ id }) => id)));
    const repeated = runs[side].filter(({ inputs }) => !inputs.some(({ id }) => untouched.has(id)));
    const settled = [...lines[side].values()].filter((line) => wasSettled(line, otherSide(side), histories));
    return new Set([...repeated.flatMap((run) => run.lines), ...settled].map(({ id }) => id));
  });
}

/**
 * Whether someone has already changed or deleted this exact line. A draft records that, whereas a committed note
 * doesn't even record the inputs of its merges.
 */
function wasSettled(line: StampedLine, side: Side, histories: LineHistories): boolean {
  // Laptops in different time zones generate different headings for the same conflict.
  const isSameText = (text: string): boolean => text === line.text || [text, line.text].every(isConflictHeading);
  const isSettled = ({ text, edit, replacedBy, until }: EarlierLine): boolean =>
    replacedBy !== null && !histories.isCommon(until) && isSameText(text) && sameEdit(edit, line.edit);
  return !histories.isCommon(line.stamp) && histories.textsOf(line.id, side).some(isSettled);
}

function mergedRuns(note: StampedNote, lines: readonly StampedLine[], histories: LineHistories): MergedRun[] {
  const isInput = ({ replacedBy, until }: EarlierLine): boolean =>
    replacedBy === null && !isLogWriter(until.writer) && !histories.isCommon(until);
  const byMerge = Map.groupBy(note.earlier.filter(isInput), ({ until }) => stampKey(until));
  if (byMerge.size === 0) return [];
  const keyOf = (id: LineId, merge: Stamp): string => `${stampKey(merge)} ${id}`;
  const written = new Set([...lines, ...note.earlier].map(({ id, stamp }) => keyOf(id, stamp)));
  // Each input is keyed by the line that the merge produced from it. Dropped lines are keyed by the merge's stamp
  // alone.
  const inputsOf = Map.groupBy([...byMerge.values()].flat(), ({ id, until }) =>
    written.has(keyOf(id, until)) ? keyOf(id, until) : stampKey(until),
  );
  const inputsAt = ({ id }: StampedLine, merge: Stamp): EarlierLine[] => inputsOf.get(keyOf(id, merge)) ?? [];
  const runs: MergedRun[] = [];
  for (const [i, line] of lines.entries()) {
    if (!byMerge.has(stampKey(line.stamp))) continue;
    const above = lines[i - 1];
    const own = inputsAt(line, line.stamp);
    let run = runs.at(-1);
    // A line with an input from each side was merged independently of its neighbours, so it starts a new run.
    if (run === undefined || run.lines.at(-1) !== above || own.length > 1) runs.push((run = { lines: [], inputs: [] }));
    // A conflict's quote was produced from the inputs of the line above it.
    const quoted = above !== undefined && isConflictHeading(line.text) ? inputsAt(above, line.stamp) : [];
    run.lines.push(line);
    run.inputs.push(...own, ...quoted.filter((input) => !run.inputs.includes(input)));
  }
  return runs.slice(0, maxRuns).map((run) => {
    const merges = new Set(run.lines.map(({ stamp }) => stampKey(stamp)));
    const dropped = [...merges].flatMap((merge) => inputsOf.get(merge) ?? []).slice(0, maxDroppedLines);
    const words = WordBag.of(run.lines.map(({ text }) => text).join('\n'));
    const wentIntoRun = ({ text }: EarlierLine): boolean => {
      const own = WordBag.of(text);
      return own.size > 0 && 3 * own.shared(words) >= own.size;
    };
    return { lines: run.lines, inputs: [...run.inputs, ...dropped.filter(wentIntoRun)] };
  });
}

/** Returns true if the merges have combined texts, and if the other side has seen all of them. */
function hasCommonInputs({ lines, inputs }: MergedRun, side: Side, histories: LineHistories): boolean {
  const isKnown = (id: LineId, stamp: Stamp, depth = 0): boolean => {
    if (histories.isCommon(stamp)) return true;
    const own = histories.textsOf(id, side).filter(({ until }) => sameStamp(until, stamp));
    const isMerge = own.length > 1 && own.every(({ replacedBy }) => replacedBy === null);
    return isMerge && depth < maxMergesInRow && own.every((each) => isKnown(id, each.stamp, depth + 1));
  };
  // A single input per line means that a rule rewrote it for an external reason, such as a new column.
  const ids = new Set(inputs.map(({ id }) => id));
  const rewritten = lines.filter(({ id }) => ids.has(id));
  const combines = inputs.filter(({ text }) => hasBodyText(text)).length > Math.max(1, rewritten.length);
  if (!combines || !inputs.every(({ id, stamp }) => isKnown(id, stamp))) return false;
  // A split, join or move may have brought in words from an unseen version of another line.
  const texts = [...ids].flatMap((id) => histories.textsOf(id, side));
  const known = new Set(texts.flatMap(({ text, stamp }) => (histories.isCommon(stamp) ? wordsOf(text) : [])));
  return lines.every(({ text }) => isConflictHeading(text) || wordsOf(text).every((word) => known.has(word)));
}
