/** Properties count only at the very top of a note, and each name has one value. */
import { frontMatterOf } from '../../markdown/grammar/front-matter.ts';
import { groupBy } from '../places/group-by.ts';
import { doubtStructure, newLine, resultLines, textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import { forBoth, sides, type Side } from '../words/sides.ts';

/** New properties stay above the other side's new first line. If both sides have begun properties, they share one pair of dashes. */
export function putPropertiesFirst(alignment: AlignedLines): void {
  const [first, second] = sides
    .map((side) => ({ side, block: propertiesOn(alignment, side) }))
    .filter(({ side, block }) => block.length > 0 && block.every((place) => newLine(place, side) !== null))
    .map(({ block }) => block);
  if (first === undefined) return;
  const joined = second === undefined ? first : [...first.slice(0, -1), ...second.slice(1)];
  const moved = new Set([...first, ...(second ?? [])]);
  for (const place of joined) {
    // Without an owner, the line is not in a gap, whose lines are arranged later.
    place.owner = null;
    if (second !== undefined) place.result = place.result.map((line) => ({ ...line, stamp: alignment.stamp }));
  }
  alignment.places = [...joined, ...alignment.places.filter((place) => !moved.has(place))];
}

/** Keeps a property that both sides added once. Doubts one with two values, and one that is no property any more. */
export function checkProperties(alignment: AlignedLines): void {
  const blocks = forBoth((side) => propertiesOn(alignment, side));
  const changed = sides.flatMap((side) =>
    blocks[side].filter((place) => place.isChanged[side] && place.result.length > 0),
  );
  if (changed.length === 0) return;
  const lines = resultLines(alignment.places);
  const text = lines.map(({ line }) => line.text).join('\n');
  const inside = new Set(lines.slice(0, lineCountOf(text)).map(({ place }) => place));
  const outside = changed.find((place) => !inside.has(place) && alignment.places.includes(place));
  if (outside !== undefined && !changed.some(({ finding }) => finding === 'two-versions')) doubtStructure(outside);

  const before = alignment.notes.map((note) => namesIn(note.text.toString()));
  for (const [name, numbers] of namesIn(text)) {
    const [kept, twin] = numbers.slice(-2).map((number) => lines[number]);
    if (!kept || !twin || before.some((names) => (names.get(name)?.length ?? 0) >= numbers.length)) continue;
    const isWholeValue = /: +[^\s|>]/.test(kept.line.text);
    if (kept.line.text === twin.line.text && isWholeValue && kept.place !== twin.place) {
      kept.place.result = kept.place.result.map((line) => ({ ...line, stamp: alignment.stamp }));
      twin.place.result = twin.place.result.filter((line) => line !== twin.line);
    } else doubtStructure(twin.place);
  }
}

/** Returns the places of the properties of a side, with both lines of dashes. */
function propertiesOn({ orders }: AlignedLines, side: Side): LinePlace[] {
  const [first] = orders[side];
  if (first === undefined || !textOn(first, side).startsWith('---')) return [];
  return orders[side].slice(0, lineCountOf(orders[side].map((place) => textOn(place, side)).join('\n')));
}

function lineCountOf(text: string): number {
  return frontMatterOf(text)?.source.split('\n').length ?? 0;
}

/** Returns the indexes of the lines in which each name stands. */
function namesIn(text: string): Map<string, number[]> {
  const keys = frontMatterOf(text)?.properties ?? [];
  const lineOf = (position: number): number => text.slice(0, position).split('\n').length - 1;
  const byName = groupBy(keys, ({ name }) => name.toLowerCase());
  return new Map(Array.from(byName, ([name, all]) => [name, all.map(({ from }) => lineOf(from))]));
}
