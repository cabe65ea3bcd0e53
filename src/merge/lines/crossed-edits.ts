/**
 * Two in-flight edits can be ordered one way in the log and the other way in a draft. The log's order wins, and each
 * author's later lines must not overtake their earlier ones:
 *
 *     the log     the draft     result
 *     Bo 1        Ana 1         Bo 1
 *     Ana 1       Bo 1          Bo 2
 *                 Bo 2          Ana 1
 *                 Ana 2         Ana 2
 */
import { isRepeated } from '../../notes/stamps/repeated-edits.ts';
import type { AlignedLines, LinePlace } from '../places/places.ts';

/** Numbers the lines that both sides have, in the order of side 0. The gap above a line has the number of that line. */
type LineNumbers = ReadonlyMap<LinePlace, number>;

export function preserveAuthorOrder(alignment: AlignedLines): void {
  const { places, orders, notes } = alignment;
  const numbers: LineNumbers = new Map(places.filter(({ owner }) => owner === null).map((place, i) => [place, i]));
  const wasOnItsWay = ({ lines: [, line] }: LinePlace): boolean => line !== null && isRepeated(notes[1].repeated, line);
  const crossed = crossings(orders[1], numbers).filter((crossing) => crossing.some(wasOnItsWay));
  if (crossed.length === 0) return;

  const gaps = new Map(crossed.flatMap((crossing) => gapsOfNewLines(crossing, numbers)));
  const linesInGap = Map.groupBy([...gaps.keys()], (place) => gaps.get(place));
  const above = (place: LinePlace): LinePlace[] => linesInGap.get(numbers.get(place)) ?? [];
  const others = places.filter((place) => !gaps.has(place));
  alignment.places = [...others.flatMap((place) => [...above(place), place]), ...(linesInGap.get(numbers.size) ?? [])];
}

/** Returns the minimal slices of `order` in which common lines were reordered, each with the new lines below it. */
function crossings(order: readonly LinePlace[], numbers: LineNumbers): LinePlace[][] {
  const parts: LinePlace[][] = [];
  let count = 0;
  let highest = -1;
  for (const place of order) {
    const number = numbers.get(place);
    if (number !== undefined) {
      const isPartComplete = highest === count - 1;
      if (isPartComplete) parts.push([]);
      count += 1;
      highest = Math.max(highest, number);
    }
    parts.at(-1)?.push(place);
  }
  return parts.filter((part) => part.filter((place) => numbers.has(place)).length > 1);
}

/** A new line follows the common line above it, unless that would reorder its author's lines. */
function gapsOfNewLines(crossing: readonly LinePlace[], numbers: LineNumbers): [LinePlace, number][] {
  const authorOf = ({ lines }: LinePlace): string | undefined => lines[1]?.edit?.editor;
  const lastGaps = new Map<LinePlace, number>();
  const nextNumbers = new Map<string | undefined, number>();
  for (const place of [...crossing].reverse()) {
    const number = numbers.get(place);
    if (number !== undefined) nextNumbers.set(authorOf(place), number);
    else lastGaps.set(place, nextNumbers.get(authorOf(place)) ?? Infinity);
  }

  const gaps: [LinePlace, number][] = [];
  const firstGaps = new Map<string | undefined, number>();
  let usualGap = 0;
  for (const place of crossing) {
    const number = numbers.get(place);
    if (number !== undefined) usualGap = number + 1;
    const gap = Math.min(Math.max(usualGap, firstGaps.get(authorOf(place)) ?? 0), lastGaps.get(place) ?? Infinity);
    firstGaps.set(authorOf(place), gap);
    if (number === undefined) gaps.push([place, gap]);
  }
  return gaps;
}
