/** Turns suspect places and repeated text into persistent merge warnings, which record each side's text and author. */
import type { Text } from '@codemirror/state';
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import { derivedId, type EditRef, type LineId } from '../../notes/stamps/lines.ts';
import { stampedLinesOf, type DraftWarning, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { warningReasonOf, warningId } from '../../text/warning-reasons.ts';
import { fitWarnings } from '../../notes/text/fit-warnings.ts';
import { splitWarning, type MergeWarning } from '../../notes/text/merge-warnings.ts';
import type { Passage } from '../passages/passages.ts';
import type { AlignedLines, LinePlace } from '../places/places.ts';
import { DiffBudget } from '../words/diff-budget.ts';
import { mapSides, type PerSide, type Side } from '../words/sides.ts';
import { withoutLossyChoices } from './lossy-choices.ts';
import { findWarningLocations } from './warning-locations.ts';
import { MergeWarningRanges, type MergeWarningRange } from './warning-ranges.ts';
import { MergeWarningFilter } from './warning-filter.ts';
import { overlap, repetitionsIn } from './repetitions.ts';
import { linesWithSurplusWords } from './surplus-words.ts';

/** `merged` is the version that resulted from `alignment`. */
export function collectMergeWarnings(
  alignment: AlignedLines,
  passages: readonly Passage[],
  merged: StampedNote,
): readonly DraftWarning[] {
  const budget = new DiffBudget();
  const flagged = findWarningLocations(alignment, passages, budget);
  const texts = mapSides((side) => alignment.notes[side].text);
  const repetitions = [...repetitionsIn(merged.text, texts), ...linesWithSurplusWords(alignment, merged, budget)];
  if (flagged.length + repetitions.length === 0) return [];
  const judge = new MergeWarningFilter(alignment, budget);
  const ranges = new MergeWarningRanges(alignment, merged);
  const chosen: MergeWarningRange[] = [];
  const add = (range: MergeWarningRange | null): void => {
    if (range === null || range.from === range.to || chosen.some((each) => overlap(each, range))) return;
    chosen.push(range);
    for (const place of range.places) place.finding ??= 'warning';
  };
  for (const each of flagged) if (judge.isReal(each)) add(ranges.ofPlace(each));
  for (const copies of repetitions) {
    const isMarked = copies.some((copy) => chosen.some((each) => overlap(each, copy)));
    if (!isMarked) add(ranges.ofRepetition(copies, chosen));
  }
  const warnings = chosen.flatMap(({ places, ...range }) => {
    const edits = mapSides((side) => nearestEdit(places[side], side, alignment));
    return warningsForRange(
      range,
      { line: Math.min(places[0].id, places[1].id), edits, stamp: alignment.stamp },
      merged,
    );
  });
  return finishWarnings(warnings, merged.text, texts);
}

/** Makes a merge's warnings safe to offer, and fits them into a note's limits. `written` holds each side's whole text. */
export function finishWarnings(
  warnings: readonly DraftWarning[],
  merged: Text,
  written: PerSide<Text>,
): readonly DraftWarning[] {
  return fitWarnings(withoutLossyChoices(warnings, merged, written), merged);
}

/** Returns one warning, unless the range is too long for that. */
export function warningsForRange(
  { reason, from, to, texts }: Omit<MergeWarningRange, 'places'>,
  { line, edits, stamp }: { readonly line: LineId; readonly edits: PerSide<EditRef | null>; readonly stamp: Stamp },
  merged: StampedNote,
): DraftWarning[] {
  const sides = mapSides((side) => {
    const edit = edits[side];
    const text = texts[side];
    return { editor: edit?.editor ?? null, atMs: edit?.atMs ?? 0, text: text && withoutCriticMarks(text) };
  });
  const text = merged.text.sliceString(from, to);
  return splitWarning({
    id: warningId(reason, hashOf(line, { text, sides })),
    from,
    text,
    sides,
    isCut: false,
    stamp,
  });
}

/** If two people choose opposite sides, the same texts merge into another result, which needs a warning of its own. */
function hashOf(line: LineId, { text, sides }: Pick<MergeWarning, 'text' | 'sides'>): number {
  return derivedId(line, withoutCriticMarks(text), ...sides.map((side) => side.text ?? '').sort());
}

/** A repetition's warning can be derived from the line of the other copy. */
const nearbyLines = 20;

/**
 * Whether the flagged text is certainly what the merge wrote. That text is not stored, but the warning's ID is a hash of
 * it. `line` is the 1-based number of the line where it starts.
 */
export function isAsMerged(warning: MergeWarning, note: StampedNote, line: number): boolean {
  const to = Math.min(note.text.lines, line + nearbyLines);
  return stampedLinesOf(note, Math.max(0, Math.min(line, to) - 1 - nearbyLines), to).some(
    ({ id }) => warningId(warningReasonOf(warning.id), hashOf(id, warning)) === warning.id,
  );
}

/** Returns a side's edit at a place, or else its nearest edit. Null if the side only deleted lines in the log. */
function nearestEdit(place: LinePlace, side: Side, { places, histories }: AlignedLines): EditRef | null {
  const editAt = (each: LinePlace | undefined): EditRef | null => {
    if (each === undefined) return null;
    const line = each.lines[side];
    if (line === null) return histories.textsOf(each.id, side).at(-1)?.replacedBy ?? null;
    return each.isChanged[side] || each.base === null ? line.edit : null;
  };
  const at = places.indexOf(place);
  for (let distance = 0; distance < places.length; distance += 1) {
    const edit = editAt(places[at - distance]) ?? editAt(places[at + distance]);
    if (edit !== null) return edit;
  }
  return null;
}
