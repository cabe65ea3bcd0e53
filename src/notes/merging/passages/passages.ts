/** If a side has split or joined lines, these lines are merged as one text. */
import type { StampedLine } from '../../stamps/lines.ts';
import { newLine, otherSide, sides, type AlignedLines, type LinePlace, type Side } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { isBlank } from '../words/line-syntax.ts';
import type { Both } from '../words/merge-words.ts';
import { WordBag } from '../words/word-bag.ts';

/** Lines that both sides changed. Mostly, each side has one. */
export interface Passage {
  /** The place that gets the result. */
  readonly host: LinePlace;
  readonly places: readonly LinePlace[];
  readonly base: string | null;
  readonly lines: Both<readonly StampedLine[]>;
}

const mostLines = 100;

export function changedPassages({ places, orders }: AlignedLines, effort: Effort): Passage[] {
  const indexes = orders.map((order) => new Map(order.map((place, i) => [place, i])));
  const taken = new Set<LinePlace>();

  /** Returns the places around `host` on one side whose texts consist of `words`, with the empty lines between them. */
  const partsAround = (
    host: LinePlace,
    side: Side,
    words: WordBag,
    textOf: (place: LinePlace) => string | null,
  ): LinePlace[] =>
    [-1, 1].flatMap((direction) => {
      const parts: LinePlace[] = [];
      let count = 0;
      for (
        let i = (indexes[side]?.get(host) ?? 0) + direction;
        words.size > 0 && parts.length < mostLines;
        i += direction
      ) {
        const place = orders[side][i];
        const text = place === undefined || taken.has(place) ? null : textOf(place);
        if (place === undefined || text === null || !effort.spend(text.length)) break;
        parts.push(place);
        if (isBlank(text)) continue;
        const part = WordBag.of(text);
        if (3 * part.shared(words) < 2 * Math.min(part.size, words.size) || part.size === 0) break;
        count = parts.length;
        if (!effort.spend(words.size)) break;
        words = words.without(part);
      }
      return parts.slice(0, count);
    });

  const partsOf = (host: LinePlace, side: Side): LinePlace[] => {
    const other = otherSide(side);
    const hasLoneNeighbour = sides.some((each) =>
      [-1, 1].some((step) => orders[each][(indexes[each]?.get(host) ?? 0) + step]?.lines.includes(null)),
    );
    if (host.base === null || !host.isChanged[side] || !hasLoneNeighbour) return [];
    const [before, after] = [WordBag.of(host.base), WordBag.of(host.lines[side]?.text ?? '')];
    const splitOff = partsAround(host, side, before.without(after), (place) => newLine(place, side)?.text ?? null);
    const joined = partsAround(host, other, after.without(before), ({ lines, base }) => (lines[side] ? null : base));
    return [...splitOff, ...joined];
  };

  return places.flatMap((host): Passage[] => {
    if (host.lines.includes(null) || !host.isChanged.includes(true)) return [];
    const all = [...new Set([host, ...sides.flatMap((side) => partsOf(host, side))])];
    if (!sides.every((side) => all.some(({ isChanged }) => isChanged[side]))) return [];
    for (const place of all) taken.add(place);
    const inOrder = (side: Side): LinePlace[] =>
      all
        .filter(({ lines }) => lines[side])
        .sort((a, b) => (indexes[side]?.get(a) ?? 0) - (indexes[side]?.get(b) ?? 0));
    const linesOf = (side: Side): StampedLine[] => inOrder(side).flatMap(({ lines }) => lines[side] ?? []);
    const upTo = (side: Side): LinePlace[] => inOrder(side).slice(0, inOrder(side).indexOf(host));
    const from = (side: Side): LinePlace[] => inOrder(side).slice(inOrder(side).indexOf(host) + 1);
    const bases = [...sides.flatMap(upTo), host, ...sides.flatMap(from)].flatMap(({ base }) => base ?? []);
    return [{ host, places: all, base: host.base === null ? null : bases.join('\n'), lines: [linesOf(0), linesOf(1)] }];
  });
}
