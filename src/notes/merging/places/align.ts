/** Makes the places of a merge. The stamps say which side has changed or deleted each line, and the earlier texts give its base. */
import { isLogWriter, type Stamp } from '../../stamps/clock.ts';
import type { EarlierLine } from '../../stamps/earlier-lines.ts';
import { sameEdit, type LineId, type StampedLine } from '../../stamps/lines.ts';
import { alignLines, type AlignedLine } from '../../stamps/merge.ts';
import { linesOf, type StampedNote } from '../../stamps/stamped-note.ts';
import { forBoth, otherSide, sides, type Both, type Side } from '../words/sides.ts';
import { LineHistories } from './line-histories.ts';
import { isPasted } from './origins.ts';
import { noDoubts, type AlignedLines, type LinePlace } from './places.ts';

type Lines = LinePlace['lines'];
type Base = Pick<LinePlace, 'base' | 'baseDoubts' | 'linkUpdate'>;

export function align(notes: Both<StampedNote>, stamp: Stamp): AlignedLines {
  const linesById = forBoth((side) => new Map(linesOf(notes[side]).map((line) => [line.id, line])));
  const histories = new LineHistories(notes);
  const places = new Map<LineId, LinePlace>();
  for (const aligned of alignLines(notes[0], notes[1], stamp)) {
    const { id } = aligned.type === 'conflict' ? aligned.own : aligned.line;
    places.set(id, placeOf(id, aligned, [linesById[0].get(id) ?? null, linesById[1].get(id) ?? null], histories));
  }
  const orders = forBoth((side) => [...linesById[side].keys()].flatMap((id) => places.get(id) ?? []));
  const deletedByBoth = histories
    .ids()
    .filter((id) => !places.has(id) && !wasDroppedByMerge(id, histories))
    .flatMap((id) => histories.baseOf(id) ?? [])
    .filter((base) => histories.commonStepAfter(base) === undefined);
  return { notes, histories, stamp, places: [...places.values()], orders, deletedByBoth };
}

/** A merge that drops a line has taken in a deletion or join, of which the other side may know as well. */
function wasDroppedByMerge(id: LineId, histories: LineHistories): boolean {
  return sides.some((side) => histories.textsOf(id, side).at(-1)?.replacedBy === null);
}

function placeOf(id: LineId, aligned: AlignedLine, lines: Lines, histories: LineHistories): LinePlace {
  const isChanged = changedSides(aligned);
  const unchanged = unchangedLine(lines, isChanged, histories);
  const base = unchanged === null ? earlierBase(id, lines, histories) : certainBase(unchanged);
  // A change wins over a deletion, but an updated link is no change of a person.
  const isDeleted = aligned.type === 'deleted' || (aligned.type === 'unseen' && base.linkUpdate !== null);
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

function changedSides(aligned: AlignedLine): Both<boolean> {
  if (aligned.type === 'conflict') return [true, true];
  if (aligned.type === 'deleted') return [false, false];
  return [aligned.side === 'theirs', aligned.side === 'own'];
}

function ownerOf([first, second]: Lines): Side | null {
  if (first === null) return 1;
  return second === null ? 0 : null;
}

/** Returns the line of a side that still has the base. */
function unchangedLine(lines: Lines, isChanged: Both<boolean>, histories: LineHistories): StampedLine | null {
  const unchanged = sides.find((side) => lines[side] !== null && !isChanged[side]);
  if (unchanged !== undefined) return lines[unchanged];
  // Two laptops that make the same merge give the same text different stamps. One of them may have written on from that text.
  const [outdated, ...more] = sides.flatMap((side) => {
    const line = lines[side];
    return line !== null && !lines.includes(null) && histories.hasMovedOnFrom(line, otherSide(side)) ? [line] : [];
  });
  return more.length === 0 ? (outdated ?? null) : null;
}

function certainBase({ text }: StampedLine): Base {
  return { base: text, baseDoubts: noDoubts, linkUpdate: null };
}

/** Returns the base of a line that is new, or that no side has left as it was. */
function earlierBase(id: LineId, lines: Lines, histories: LineHistories): Base {
  const base = histories.baseOf(id);
  const unanswered = unansweredEdit(lines, base, histories);
  if (unanswered?.hasArrived === true) return certainBase(unanswered.line);
  if (base === undefined) {
    const first = firstText(lines);
    return first === null ? { base: null, baseDoubts: noDoubts, linkUpdate: null } : certainBase(first);
  }
  const stepAfter = histories.commonStepAfter(base);
  return {
    base: base.text,
    baseDoubts: {
      isOutdated: stepAfter !== undefined,
      typedOnBy: sides.find((side) => continuesTyping(lines[side], stepAfter)) ?? null,
      unanswered: unanswered && { side: unanswered.side, text: unanswered.line.text },
      rivals: histories.rivalsOf(base),
    },
    linkUpdate: sides.find((side) => isLinkUpdate(base, lines[side])) ?? null,
  };
}

/**
 * Bo's “l” in `Bring the mil` got no answer, so he made it again and typed on to `Bring the milk`. The edit has arrived if it
 * created the line, or if the other side has a trace of it. Then `Bring the mil` is the base, and the word ends once and whole.
 * The trace may be in another line: the two copies of a split can leave the old ID to different halves.
 */
function unansweredEdit(
  lines: Lines,
  base: EarlierLine | undefined,
  histories: LineHistories,
): { readonly side: Side; readonly line: StampedLine; readonly hasArrived: boolean } | null {
  for (const side of sides) {
    const [own, other] = [lines[side], lines[otherSide(side)]];
    const line = own === null ? undefined : histories.unansweredText(own, side, base);
    if (line === undefined || other === null) continue;
    const hasArrived = base === undefined || (line.edit !== null && histories.hasTraceOf(line.edit, otherSide(side)));
    // Exactly this text from another edit is another person's entry.
    if (hasArrived || other.text !== line.text) return { side, line, hasArrived };
  }
  return null;
}

/** Returns the line of a side if it still names the edit that created it, and the other side has typed on from its text. */
function firstText([a, b]: Lines): StampedLine | null {
  if (a === null || b === null) return null;
  const [short, long] = a.text.length < b.text.length ? [a, b] : [b, a];
  return isPasted(short) && !isPasted(long) && long.text.startsWith(short.text) ? short : null;
}

/** Returns true if the writer of a step has changed the line again. A draft does not keep the text between two keystrokes. */
function continuesTyping(line: StampedLine | null, step: Stamp | undefined): boolean {
  return step !== undefined && !isLogWriter(step.writer) && line?.stamp.writer === step.writer;
}

/** The log changes `[[Plan]]` to `[[Trip]]` when that note is renamed, and leaves the line's edit as it was. */
function isLinkUpdate(base: StampedLine, line: StampedLine | null): boolean {
  const withoutTitles = (text: string): string => text.replace(/\[\[[^[\]|]*/g, '[[');
  if (line === null || line.text === base.text || !sameEdit(line.edit, base.edit)) return false;
  return withoutTitles(line.text) === withoutTitles(base.text);
}
