/** Puts new lines where their authors meant them to be. */
import type { Stamp } from '../../stamps/clock.ts';
import { groupBy } from '../places/group-by.ts';
import { newLine, otherSide, sides, type AlignedLines, type LinePlace } from '../places/places.ts';
import { isBlank, isFence, isHeading, isListItem, parentsOf } from '../words/line-syntax.ts';
import { saysSomething } from '../words/merge-line.ts';

/** For each side, the parent of each of its lines. See `parentsOf`. */
export type Parents = readonly ReadonlyMap<LinePlace, LinePlace | undefined>[];

export function parentsOnSides({ orders }: AlignedLines): Parents {
  return sides.map((side) => parentsIn(orders[side], ({ lines }) => lines[side]?.text ?? ''));
}

/** Orders the lines that both sides added at one place, and keeps equal ones once. */
export function arrangeGaps(alignment: AlignedLines): void {
  const places: LinePlace[][] = [];
  let gap: LinePlace[] = [];
  for (const place of alignment.places) {
    if (place.owner === null) {
      places.push(arrange(gap, alignment.stamp), [place]);
      gap = [];
    } else if (place.result.length > 0) gap.push(place);
  }
  alignment.places = [...places, arrange(gap, alignment.stamp)].flat();
}

/** New lines follow the line above them if the other side has moved that line together with their parent. */
export function followMoves(alignment: AlignedLines, moved: ReadonlySet<LinePlace>, parents: Parents): void {
  const leaders = new Map<LinePlace, LinePlace>();
  for (const side of sides) {
    const wasMoved = (place: LinePlace | undefined): boolean =>
      place?.owner === otherSide(side) && moved.has(place) && place.result.length > 0;
    let [leader, blanks]: [LinePlace | undefined, LinePlace[]] = [undefined, []];
    for (const place of alignment.orders[side]) {
      const isNew = newLine(place, side) !== null;
      if (isBlank(place.lines[side]?.text ?? '')) {
        if (isNew) blanks.push(place);
        continue;
      }
      if (isNew && leader !== undefined && wasMoved(parents[side]?.get(place)))
        for (const follower of [...blanks, place]) leaders.set(follower, leader);
      else leader = wasMoved(place) ? place : undefined;
      blanks = [];
    }
  }
  const followers = groupBy(leaders.keys(), (place) => leaders.get(place));
  alignment.places = alignment.places.flatMap((place) =>
    leaders.has(place) ? [] : [place, ...(followers.get(place) ?? [])],
  );
}

/** Doubts a new line that has got another parent, and a changed line that the other side has deleted. */
export function doubtStrays({ places }: AlignedLines, parents: Parents): void {
  const kept = places.filter(({ result }) => result.length > 0);
  const now = parentsIn(kept, textOf);
  const doubted = new Set<LinePlace | undefined>();
  for (const place of kept) {
    const { owner } = place;
    if (owner === null || !place.lines.includes(null) || !saysSomething(textOf(place))) continue;
    const [before, after] = [parents[owner]?.get(place), now.get(place)];
    const hasFirstHeading = before === undefined && after !== undefined && isHeading(textOf(after));
    const isTwin = before !== undefined && after !== undefined && textOf(after) === before.lines[owner]?.text;
    if (place.base === null && (before === after || hasFirstHeading || isTwin)) continue;
    // One finding is enough for the lines below one parent.
    if (!doubted.has(after)) place.finding ??= 'doubt';
    doubted.add(after);
  }
}

function arrange(gap: LinePlace[], stamp: Stamp): LinePlace[] {
  const runs = [...groupBy(gap, ({ owner }) => owner).values()].sort((a, b) => b.length - a.length);
  const [first, second] = runs;
  if (first === undefined || second === undefined) return gap;
  // Another merge may keep the twin instead. The new stamp protects the kept line from that deletion.
  const keepOnce = (kept: LinePlace, twin: LinePlace | undefined): void => {
    if (twin === undefined) return;
    kept.result = kept.result.map((line) => ({ ...line, stamp }));
    twin.result = [];
  };
  const common = first.splice(0, equalStart(first, second));
  for (const [i, place] of common.entries()) keepOnce(place, second[i]);
  second.splice(0, common.length);
  // Items and rows continue the list above, so they come before new paragraphs. A new section comes last.
  const [items, otherItems] = [takeItems(first), takeItems(second)];
  const twins = groupBy(plainItems(otherItems), textOf);
  for (const place of plainItems(items)) keepOnce(place, twins.get(textOf(place))?.pop());
  const rank = (run: readonly LinePlace[]): number =>
    2 * Number(run.map(textOf).some(isHeading)) + Number(run.slice(0, 1).map(textOf).some(isBlank));
  return [common, items, otherItems, ...runs.sort((a, b) => rank(a) - rank(b))].flat();
}

/** Returns the number of equal new lines at the start. They end neither within a block of code nor with an empty line. */
function equalStart(longer: readonly LinePlace[], shorter: readonly LinePlace[]): number {
  const [a, b] = [longer.map(newText), shorter.map(newText)];
  let count = b.findIndex((text, i) => text === null || text !== a[i]);
  if (count < 0) return b.length;
  const fences = b.slice(0, count).flatMap((text, i) => (isFence(text ?? '') ? [i] : []));
  if (fences.length % 2 === 1) count = fences.at(-1) ?? 0;
  while (count > 0 && isBlank(b[count - 1] ?? '')) count -= 1;
  return count;
}

/** Removes the list items or rows from the start of a run, and returns them. */
function takeItems(run: LinePlace[]): LinePlace[] {
  const end = run.map(textOf).findIndex((text) => (!isListItem(text) && !/^[|\s]/.test(text)) || isBlank(text));
  return run.splice(0, end < 0 ? run.length : end);
}

/** Equal lines under different parents, or with different children, are different lines. */
function plainItems(items: readonly LinePlace[]): LinePlace[] {
  const parents = parentsOf(items.map(textOf));
  const withChildren = new Set(parents);
  return items.filter((place, i) => parents[i] === -1 && !withChildren.has(i) && saysSomething(newText(place) ?? ''));
}

function newText(place: LinePlace): string | null {
  return place.base === null ? textOf(place) : null;
}

function parentsIn(
  places: readonly LinePlace[],
  text: (place: LinePlace) => string,
): Map<LinePlace, LinePlace | undefined> {
  const parents = parentsOf(places.map(text));
  return new Map(places.map((place, i) => [place, places[parents[i] ?? -1]]));
}

function textOf({ result }: LinePlace): string {
  return result[0]?.text ?? '';
}
