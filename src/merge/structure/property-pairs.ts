/** Finds each property on both sides, before other rules change its lines. */
import { frontMatterOf } from '../../markdown/grammar/front-matter.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { isTouchedBy, textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import { mapSides, sides, type PerSide, type Side } from '../words/sides.ts';

export interface SideProperty {
  readonly name: string;
  readonly isList: boolean;
  readonly places: readonly LinePlace[];
  readonly lines: readonly StampedLine[];
}

/** A property that both sides changed. */
export interface ContestedProperty {
  readonly versions: PerSide<SideProperty>;
  readonly places: ReadonlySet<LinePlace>;
  readonly base: string;
}

export interface PairedProperties {
  /** The places of each side's front matter, including both `---` lines. */
  readonly blocks: PerSide<readonly LinePlace[]>;
  readonly contested: readonly ContestedProperty[];
  /** The properties that only one side has. */
  readonly single: PerSide<readonly SideProperty[]>;
}

/** Pairs properties by name or, if a side renamed one, by their first line. */
export function pairProperties(alignment: AlignedLines): PairedProperties {
  const blocks = mapSides((side) => blockOn(alignment, side));
  const single = mapSides((side) => propertiesIn(blocks[side], side));
  const pairs = [
    ...takePairs(single, ({ name }) => name.toLowerCase()),
    ...takePairs(single, ({ places }) => places[0]),
  ];
  const contested = pairs.flatMap((versions) => {
    const places = new Set(versions.flatMap((version) => version.places));
    if (!sides.every((side) => [...places].some((place) => isTouchedBy(place, side)))) return [];
    const base = alignment.oldOrder.flatMap((place) => (places.has(place) ? (place.base ?? []) : [])).join('\n');
    return { versions, places, base };
  });
  return { blocks, contested, single };
}

export function frontMatterLineCount(text: string): number {
  return frontMatterOf(text)?.source.split('\n').length ?? 0;
}

function blockOn({ orders }: AlignedLines, side: Side): LinePlace[] {
  const [first] = orders[side];
  if (first === undefined || !textOn(first, side).startsWith('---')) return [];
  return orders[side].slice(0, frontMatterLineCount(orders[side].map((place) => textOn(place, side)).join('\n')));
}

function propertiesIn(block: readonly LinePlace[], side: Side): SideProperty[] {
  const texts = block.map((place) => textOn(place, side));
  const lineAt = texts.flatMap((text, line) => new Array<number>(text.length + 1).fill(line));
  return (frontMatterOf(texts.join('\n'))?.properties ?? []).map(({ name, isList, from, to }) => {
    const places = block.slice(lineAt[from], (lineAt[to] ?? 0) + 1);
    return { name, isList, places, lines: places.flatMap((place) => place.lines[side] ?? []) };
  });
}

/** Removes the properties with equal keys from both lists, and returns them. */
function takePairs(
  [first, second]: PerSide<SideProperty[]>,
  keyOf: (property: SideProperty) => unknown,
): PerSide<SideProperty>[] {
  const pairs: PerSide<SideProperty>[] = [];
  for (const own of first.splice(0)) {
    const key = keyOf(own);
    const index = second.findIndex((other) => keyOf(other) === key);
    const [other] = index === -1 ? [] : second.splice(index, 1);
    if (other === undefined) first.push(own);
    else pairs.push([own, other]);
  }
  return pairs;
}
