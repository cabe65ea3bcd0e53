/** Warns about a line whose surroundings the other side has changed. */
import { isDistinctive } from '../lines/blocks.ts';
import { gapsIn, plainItems } from '../lines/new-lines.ts';
import { splitParts } from '../lines/split-lines.ts';
import { flagStructure, isPlaceInCode, parentsIn, resultText, textOn } from '../places/places.ts';
import type { AlignedLines, LinePlace, Parents } from '../places/places.ts';
import { isReplaced } from '../words/likeness.ts';
import { isHeading, isListItem, hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

/**
 * Warns about a changed line that the other side deleted, and about a new line that ends up under a different parent:
 * `- stove` was added under `# Gear`, the other side deleted that section, and now it appears under `# Food`. Places in
 * `settled` need no warning.
 */
export function flagDisplacedLines(
  { places, orders }: AlignedLines,
  parents: PerSide<Parents>,
  settled: ReadonlySet<LinePlace>,
): void {
  const kept = places.filter(({ result }) => result.length > 0);
  if (kept.every(({ owner }) => owner === null)) return;
  for (const side of sides) findSplitSurvivors(orders[side], side);
  const parentsNow = parentsIn(kept, resultText);
  const takenOver = takenOverHeadings(orders);
  const flaggedParents = new Set<LinePlace | undefined>();
  for (const place of kept) {
    const { owner } = place;
    if (owner === null || settled.has(place) || !place.lines.includes(null) || !hasBodyText(resultText(place)))
      continue;
    const parent = parentsNow.get(place);
    const wasDeleted = place.base !== null;
    // A deleted line of tags stays deleted, whatever the other side has added to it.
    if (/^(?:\s*#[^\s#]+)+\s*$/.test(place.base ?? '')) continue;
    if (!wasDeleted && isSameParent(parents[owner].get(place), parent, owner) && !takenOver.has(parent)) continue;
    // One finding is enough for the new lines below one parent.
    if (wasDeleted || !flaggedParents.has(parent)) place.finding ??= 'warning';
    flaggedParents.add(parent);
  }
}

/** Warns about a line that the merge could not keep out from between the parts of a line that the other side split. */
export function flagLinesInSplits({ places }: AlignedLines): void {
  for (const gap of gapsIn(places).filter(({ lines }) => lines.length > 1))
    for (const side of sides) {
      const run = gap.lines.filter(({ owner }) => owner === side);
      if (run.length === gap.lines.length) continue;
      const { last, first } = splitParts(gap, run);
      // A heading that resembles a part is more likely the start of a new section.
      const indexOf = (part: LinePlace | undefined): number | undefined =>
        part === undefined || isHeading(resultText(part)) ? undefined : gap.lines.indexOf(part);
      const end = indexOf(run[last]) ?? 0;
      const start = indexOf(run[first]) ?? Infinity;
      const intruder = gap.lines.find(
        (place, i) => (i < end || i > start) && place.lines[side] === null && hasBodyText(resultText(place)),
      );
      if (intruder !== undefined) flagStructure(intruder, 'displaced');
    }
}

/**
 * Notifies the authors of the first line in a gap that both added and that is kept twice: a long line, or an item like
 * `- bus 3`.
 */
export function flagEqualLines({ places }: AlignedLines, parents: PerSide<Parents>): void {
  const telling = (run: LinePlace[]): LinePlace[] => [
    ...plainItems(run).filter((place) => !isHeading(resultText(place))),
    ...run.filter((place) => isDistinctive(resultText(place))),
  ];
  let gap = 0;
  const gaps = Map.groupBy(places, ({ owner }) => (gap += Number(owner === null)));
  for (const lines of gaps.values()) {
    if (lines.length < 2) continue;
    const runs = mapSides((side) => lines.filter(({ owner, result }) => owner === side && result.length > 0));
    if (runs.some((run) => run.length === 0)) continue;
    const texts = new Set(telling(runs[1]).map(resultText));
    const repeated = telling(runs[0]).find((place) => texts.has(resultText(place)));
    if (repeated === undefined) continue;
    if (isPlaceInCode(repeated, parents)) flagStructure(repeated, 'code');
    else repeated.finding ??= 'warning';
  }
}

/**
 * If one side split a line that the other deleted, every part has survived the deletion, so the new parts inherit its
 * base.
 */
function findSplitSurvivors(order: readonly LinePlace[], side: Side): void {
  for (const lines of [order, [...order].reverse()]) {
    let survivor: { readonly base: string; readonly lost: WordBag } | null = null;
    for (const place of lines) {
      const { base, result } = place;
      const isAlone = result.length > 0 && place.lines[otherSide(side)] === null;
      if (isAlone && base !== null)
        survivor = { base, lost: WordBag.of(base).without(WordBag.of(textOn(place, side))) };
      else if (isAlone && survivor !== null) {
        const words = WordBag.of(textOn(place, side));
        if (words.size > 0 && 2 * words.shared(survivor.lost) >= words.size) place.base = survivor.base;
      } else survivor = null;
    }
  }
}

/**
 * Finds heading lines that now hold a different section's heading, which is not a rename. For example, backspacing over
 * the `## Party` section can leave its first line holding the next heading, `## Tasks`.
 */
export function takenOverHeadings(orders: AlignedLines['orders']): ReadonlySet<LinePlace | undefined> {
  const takenOver = sides.flatMap((side) => {
    const headings = orders[side].filter((place) => isHeading(textOn(place, side)));
    const deleted = new Set(headings.filter(({ result }) => result.length === 0).map((place) => textOn(place, side)));
    return headings.filter((place) => resultText(place) !== textOn(place, side) && deleted.has(resultText(place)));
  });
  return new Set(takenOver);
}

function isSameParent(before: LinePlace | undefined, now: LinePlace | undefined, side: Side): boolean {
  if (now === undefined) return before === undefined;
  // Adding a first heading above everything doesn't change the meaning of any line.
  if (before === undefined) return isHeading(resultText(now));
  const text = textOn(before, side);
  if (before !== now) return resultText(now) === text;
  // A subtask doesn't belong to a different task that has replaced its parent on the same line.
  return !(before.isChanged[otherSide(side)] && isListItem(text) && isReplaced(text, resultText(now)));
}
