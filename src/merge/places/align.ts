/**
 * Aligns the two sides into places. Stamps show which side changed or deleted each line, and the earlier texts supply
 * its base.
 */
import { isLogWriter, type Stamp } from '../../notes/stamps/version-vector.ts';
import { orderOf } from '../../notes/stamps/draft-versions.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import { isMechanical, sameEdit, type EditRef, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { alignLines, type AlignedLine } from '../../notes/stamps/merge.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { commonTextEnds } from '../../notes/text/common-ends.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { wouldJoinWords } from '../../text/tokens.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { LineHistories } from './line-histories.ts';
import { isPasted } from './origins.ts';
import { noUncertainty, type AlignedLines, type DeletionPredicate, type LinePlace } from './places.ts';
import { repeatedMerges } from './repeated-merges.ts';

type Lines = LinePlace['lines'];
type Base = Pick<LinePlace, 'base' | 'baseUncertainty' | 'linkUpdate'>;

/** `wasDeleted` consults the committed note's history. See `commonText` for `arrived`. */
export function align(
  notes: PerSide<StampedNote>,
  stamp: Stamp,
  wasDeleted: DeletionPredicate,
  arrived: readonly EditRef[] = [],
): AlignedLines {
  const linesById = mapSides((side) => new Map(stampedLinesOf(notes[side]).map((line) => [line.id, line])));
  const histories = new LineHistories(notes, arrived);
  const repeated = repeatedMerges(notes, linesById, histories);
  const places = new Map<LineId, LinePlace>();
  for (const aligned of alignLines(notes[0], notes[1], stamp)) {
    const id = idOf(aligned);
    const lines: Lines = [linesById[0].get(id) ?? null, linesById[1].get(id) ?? null];
    const hasNoNews = mapSides((side) => repeated[side].has(id));
    places.set(id, placeOf(id, withoutRepeatedMerge(aligned, lines, hasNoNews), lines, histories));
  }
  const orders = mapSides((side) => [...linesById[side].keys()].flatMap((id) => places.get(id) ?? []));
  const gone = histories.ids().filter((id) => !places.has(id));
  const deletedByBoth = gone
    .filter((id) => !wasDroppedByMerge(id, histories))
    .flatMap((id) => histories.baseOf(id) ?? [])
    .filter((base) => histories.commonStepAfter(base) === undefined)
    .map((base) => ({ ...base, place: placeOfDeleted(base) }));
  const deletedPlaces = new Map(deletedByBoth.map(({ id, place }) => [id, place]));
  const oldOrderOn = (side: Side): LinePlace[] =>
    orderOf([], notes[side].earlier, [...linesById[side].values()])
      .flatMap((id) => places.get(id) ?? deletedPlaces.get(id) ?? [])
      .filter(({ base }) => base !== null);
  // Only a draft knows where its deleted lines were. Side 1 has seen less of the log, so it is normally one, but in a
  // rejoin it can be the committed note.
  const hasForgottenLines =
    notes[1].earlier.length === 0 && [...places.values()].some(({ base, lines }) => base !== null && lines[1] === null);
  const oldOrder = oldOrderOn(hasForgottenLines ? 0 : 1);
  const deletedInDrafts = new Set(gone.map((id) => histories.baseOf(id)?.text));
  return {
    notes,
    histories,
    stamp,
    places: [...places.values()],
    orders,
    oldOrder,
    deletedByBoth,
    wasDeleted: (text) => deletedInDrafts.has(text) || wasDeleted(text),
  };
}

/** A line that contributes nothing new is treated as already seen by the other side. */
function withoutRepeatedMerge(aligned: AlignedLine, lines: Lines, hasNoNews: PerSide<boolean>): AlignedLine {
  if (hasNoNews[0] === hasNoNews[1]) return aligned;
  if (aligned.type === 'unseen') return { ...aligned, type: 'deleted' };
  const line = lines[hasNoNews[0] ? 1 : 0];
  if (aligned.type !== 'conflict' || line === null) return aligned;
  return { type: 'common', line, side: hasNoNews[0] ? 'own' : 'theirs' };
}

function placeOfDeleted({ id, text }: EarlierLine): LinePlace {
  return {
    id,
    owner: null,
    lines: [null, null],
    isChanged: [false, false],
    base: text,
    baseUncertainty: noUncertainty,
    linkUpdate: null,
    result: [],
    appended: [],
    finding: null,
  };
}

/** A merge drops a line when it incorporates a deletion or join, which the other side may also have seen. */
function wasDroppedByMerge(id: LineId, histories: LineHistories): boolean {
  return sides.some((side) => histories.textsOf(id, side).at(-1)?.replacedBy === null);
}

export function idOf(aligned: AlignedLine): LineId {
  return aligned.type === 'conflict' ? aligned.own.id : aligned.line.id;
}

export function placeOf(id: LineId, aligned: AlignedLine, lines: Lines, histories: LineHistories): LinePlace {
  const isChanged = changedSides(aligned);
  const unchanged = unchangedLine(lines, isChanged, histories);
  const base = unchanged === null ? earlierBase(id, lines, histories) : certainBase(unchanged);
  // A change wins over a deletion, but automatic link updates and undone changes don't count.
  const isDeleted =
    aligned.type === 'deleted' ||
    (aligned.type === 'unseen' && (base.linkUpdate !== null || isUndone(lines, base, histories)));
  return {
    id,
    owner: ownerOf(lines),
    lines,
    isChanged: isDeleted ? [false, false] : [...isChanged],
    ...base,
    result: isDeleted || aligned.type === 'conflict' ? [] : [aligned.line],
    appended: [],
    finding: null,
  };
}

/**
 * Whether a change was reverted, as when Bo types a word and deletes it again. A line that a merge chose also has
 * unchanged text, but does not count, because the merge meant to keep it.
 */
function isUndone(lines: Lines, { base, baseUncertainty }: Base, histories: LineHistories): boolean {
  return sides.some((side) => {
    const line = lines[side];
    if (line === null || line.text !== base || baseUncertainty.isOutdated || baseUncertainty.rivals.length > 0)
      return false;
    const changes = histories.textsOf(line.id, side).filter(({ until }) => !histories.isCommon(until));
    return changes.length === 0
      ? isLogWriter(line.stamp.writer)
      : changes.every(({ replacedBy }) => replacedBy !== null);
  });
}

function changedSides(aligned: AlignedLine): PerSide<boolean> {
  if (aligned.type === 'conflict') return [true, true];
  if (aligned.type === 'deleted') return [false, false];
  return [aligned.side === 'theirs', aligned.side === 'own'];
}

function ownerOf([first, second]: Lines): Side | null {
  if (first === null) return 1;
  return second === null ? 0 : null;
}

/** Returns the line of a side that still has the base. */
function unchangedLine(lines: Lines, isChanged: PerSide<boolean>, histories: LineHistories): StampedLine | null {
  const unchanged = sides.find((side) => lines[side] !== null && !isChanged[side]);
  if (unchanged !== undefined) return lines[unchanged];
  // Two laptops that perform the same merge give the same text different stamps. One may have edited that text since.
  const [outdated, ...more] = sides.flatMap((side) => {
    const line = lines[side];
    return line !== null && !lines.includes(null) && histories.hasMovedOnFrom(line, otherSide(side)) ? [line] : [];
  });
  return more.length === 0 ? (outdated ?? null) : null;
}

function certainBase({ text }: StampedLine): Base {
  return { base: text, baseUncertainty: noUncertainty, linkUpdate: null };
}

/** Returns the base of a line that is new, or that neither side left unchanged. */
function earlierBase(id: LineId, lines: Lines, histories: LineHistories): Base {
  const base = histories.baseOf(id);
  const unanswered = unansweredEdit(lines, base, histories);
  if (unanswered?.hasArrived === true) return certainBase(unanswered.line);
  if (base === undefined) {
    const first = firstText(lines);
    return first === null ? { base: null, baseUncertainty: noUncertainty, linkUpdate: null } : certainBase(first);
  }
  const stepAfter = histories.commonStepAfter(base);
  const typedOnBy = sides.find((side) => continuesTyping(lines[side], stepAfter)) ?? null;
  const halfTyped = typedOnBy === null ? null : halfTypedLine(base, lines[typedOnBy], lines[otherSide(typedOnBy)]);
  if (halfTyped !== null) return certainBase(halfTyped);
  return {
    base: base.text,
    baseUncertainty: {
      isOutdated: stepAfter !== undefined,
      typedOnBy,
      unanswered: unanswered && {
        side: unanswered.side,
        text: unanswered.line.text,
        isInLog: histories.hasReachedLog(unanswered.line.edit),
      },
      rivals: histories.rivalsOf(base),
      ancestor: histories.oldestCommonText(id),
    },
    linkUpdate: sides.find((side) => isLinkUpdate(base, lines[side])) ?? null,
  };
}

/**
 * Finds a replayed edit that may belong to the base. Suppose Bo's “l” in `Bring the mil` was never acknowledged, so his
 * laptop replayed it, and he went on to `Bring the milk`. The edit did arrive if it created the line or the other side
 * has a trace of it. `Bring the mil` is then the base, so the word appears once, complete. The trace may be in another
 * line, because two copies of a split can give the old ID to different halves.
 */
function unansweredEdit(
  lines: Lines,
  base: EarlierLine | undefined,
  histories: LineHistories,
): { readonly side: Side; readonly line: StampedLine; readonly hasArrived: boolean } | null {
  for (const side of sides) {
    const own = lines[side];
    const other = lines[otherSide(side)];
    const line = own === null ? undefined : histories.unansweredText(own, side, base);
    if (line === undefined || other === null) continue;
    const hasArrived = base === undefined || (line.edit !== null && histories.hasTraceOf(line.edit, otherSide(side)));
    // The same text from a different edit is another person's entry.
    if (hasArrived || other.text !== line.text) return { side, line, hasArrived };
  }
  return null;
}

/**
 * Returns a side's line if it is unchanged since the edit that created it, and the other side has extended its text.
 */
function firstText([a, b]: Lines): StampedLine | null {
  if (a === null || b === null) return null;
  const [short, long] = a.text.length < b.text.length ? [a, b] : [b, a];
  return isPasted(short) && !isPasted(long) && long.text.startsWith(short.text) ? short : null;
}

/** Returns true if the writer of a step has changed the line again. A draft does not keep the text between two keystrokes. */
function continuesTyping(line: StampedLine | null, step: Stamp | undefined): boolean {
  return step !== undefined && !isLogWriter(step.writer) && line?.stamp.writer === step.writer;
}

/**
 * Returns `other` if it has a word that the typist has since finished in `own`. A merge may have given it a stamp that
 * they have not seen. Any larger difference could include words that someone has deleted.
 */
function halfTypedLine(base: StampedLine, own: StampedLine | null, other: StampedLine | null): StampedLine | null {
  if (!own?.edit || !other?.edit || other.edit.atMs > own.edit.atMs) return null;
  const isSamePerson = own.edit.editor === other.edit.editor && own.edit.visitor === other.edit.visitor;
  const rest = insertionBetween(other, own);
  if (!isSamePerson || rest === null || insertionBetween(base, other) === null) return null;
  return /^\p{L}+$/u.test(rest.insert) && wouldJoinWords(other.text.slice(0, rest.from), rest.insert) ? other : null;
}

/** Returns the single insertion that turns the first text into the second, if there is one. */
function insertionBetween(earlier: StampedLine, later: StampedLine): Splice | null {
  const { start, end } = commonTextEnds(earlier.text, later.text);
  const insert = later.text.slice(start, later.text.length - end);
  return start + end === earlier.text.length ? { from: start, to: start, insert } : null;
}

/** The parts of a line that a link update can change: a `[[link]]`'s title, or a Markdown link's address. */
export const linkTitles = /\[\[[^[\]|]*|\][(:] ?(?:<[^<>]*>|[^\s#)[\]][^\s)[\]]*)/g;

/**
 * Whether a line's only change is an automatic link update. When a note is renamed, the log changes `[[Plan]]` to
 * `[[Trip]]` without changing the line's edit reference. Other links are updated by a mechanical edit.
 */
function isLinkUpdate(base: StampedLine, line: StampedLine | null): boolean {
  if (line === null || line.text === base.text) return false;
  const withoutTitles = (text: string): string => text.replace(linkTitles, '[[');
  const isAutomatic = sameEdit(line.edit, base.edit) || isMechanical(line.edit);
  return isAutomatic && withoutTitles(line.text) === withoutTitles(base.text);
}
