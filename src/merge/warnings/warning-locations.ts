/** Collects what each side had written wherever the merge rules raised a warning. */
import { textOfLines } from '../passages/merge-passage.ts';
import type { Passage } from '../passages/passages.ts';
import { textOn, type AlignedLines, type LinePlace } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { mapSides, otherSide, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

export interface MergeWarningLocation {
  readonly place: LinePlace;
  readonly base: string | null;
  /** Each side's text, which spans several lines after a split or join. Null if the side has no such line. */
  readonly texts: PerSide<string | null>;
}

export function findWarningLocations(
  { places }: AlignedLines,
  passages: readonly Passage[],
  budget: DiffBudget,
): MergeWarningLocation[] {
  const byHost = new Map(passages.map((passage) => [passage.host, passage]));
  const dropped = places.filter(({ result, isChanged }) => result.length === 0 && isChanged.includes(true));
  return places
    .filter(({ finding, result }) => finding === 'warning' && result.length > 0)
    .map((place) => {
      const passage = byHost.get(place);
      const texts = mapSides((side) => {
        const lines = passage?.lines[side] ?? [place.lines[side]].filter((line) => line !== null);
        const all = [...lines, ...carriedLines(place, side, dropped, budget).filter((line) => !lines.includes(line))];
        return all.length === 0 ? null : textOfLines(all);
      });
      return { place, base: passage?.base ?? place.base, texts };
    });
}

/** Returns the lines that `side` has changed elsewhere, and that the other side has put into `holder` (lines/joins.ts). */
function carriedLines(
  holder: LinePlace,
  side: Side,
  dropped: readonly LinePlace[],
  budget: DiffBudget,
): NonNullable<LinePlace['lines'][Side]>[] {
  const gained = WordBag.of(textOn(holder, otherSide(side))).without(WordBag.of(holder.base ?? ''));
  return dropped.flatMap(({ lines, base }) => {
    const line = lines[side];
    if (line === null || base === null || !budget.spend(base.length)) return [];
    return containsMostWords(WordBag.of(base), gained) ? [line] : [];
  });
}

/** Returns true if `whole` has at least two thirds of the words of `part`. */
export function containsMostWords(part: WordBag, whole: WordBag): boolean {
  return part.size > 0 && 3 * part.shared(whole) >= 2 * part.size;
}
