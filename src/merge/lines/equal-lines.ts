/**
 * Two people who each add `- milk` to a list usually mean the same milk, but the merge can't be sure, so identical new
 * lines are deduplicated with a notice. Entries with a number, such as `| bus ticket | 3 |`, are often separate
 * expenses, so both are kept, again with a notice.
 */
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import { sameEdit } from '../../notes/stamps/lines.ts';
import { isPasted } from '../places/origins.ts';
import { haveSameParent, isPlaceInCode, newLine, resultText } from '../places/places.ts';
import type { AlignedLines, LinePlace, Parents } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isReplaced } from '../words/likeness.ts';
import { isHeading, hasBodyText } from '../words/line-syntax.ts';
import { hasNumber } from '../words/names-and-numbers.ts';
import { otherSide, sides, type PerSide, type Side } from '../words/sides.ts';

/** Drops `side`'s line in `twin` as a duplicate of `kept`. */
export function dropDuplicate(kept: LinePlace, twin: LinePlace, side: Side, stamp: Stamp, addsNotice = true): void {
  const keptLine = kept.lines[otherSide(side)];
  const dropped = twin.lines[side];
  const remaining = twin.lines[otherSide(side)];
  const isOneEdit = keptLine !== null && dropped !== null && sameEdit(keptLine.edit, dropped.edit);
  if (addsNotice && !isOneEdit && hasBodyText(resultText(kept))) kept.finding ??= 'warning';
  // Another merge may keep the twin instead. The new stamp protects the kept line from that deletion.
  kept.result = kept.result.map((line) => ({ ...line, stamp }));
  kept.lines[side] ??= dropped;
  twin.result = remaining === null ? [] : [{ ...remaining, stamp }];
  twin.finding = null;
}

/**
 * An edit that rewrites a line and adds another is recorded as a deletion and two new lines. If the other side made the
 * same change, as when both accept a suggestion, its line would survive that deletion and appear twice.
 */
export function dropRepeatedChanges({ places, stamp }: AlignedLines, parents: PerSide<Parents>): void {
  const single = places.filter(({ result, lines }) => result.length === 1 && lines.includes(null));
  for (const side of sides) {
    const changed = single.filter((place) => place.isChanged[side] && hasBodyText(place.base ?? ''));
    if (changed.length === 0) continue;
    const added = Map.groupBy(
      single.filter((place) => newLine(place, otherSide(side)) !== null),
      resultText,
    );
    for (const place of changed.filter((each) => hasBodyText(resultText(each)) && resultText(each) !== each.base)) {
      const twin = added.get(resultText(place))?.pop();
      if (twin !== undefined && haveSameParent(side === 0 ? [place, twin] : [twin, place], parents))
        dropDuplicate(twin, place, side, stamp, false);
    }
  }
}

/** Returns true if two identical new lines must both be kept. */
export type KeepBothPredicate = (a: LinePlace, b: LinePlace) => boolean;

/**
 * A line with a number isn't a separate entry if both sides restored it, or both used it to replace the same old line.
 */
export function keepBothPredicate(
  alignment: AlignedLines,
  parents: PerSide<Parents>,
  budget: DiffBudget,
): KeepBothPredicate {
  const { deletedByBoth, wasDeleted } = alignment;
  const isCorrection = (text: string): boolean =>
    budget.spend(deletedByBoth.length * text.length) &&
    deletedByBoth.some((old) => hasBodyText(old.text) && !isReplaced(old.text, text));
  return (a, b) => {
    const text = resultText(a);
    if (!hasNumber(text) || isHeading(text) || isPlaceInCode(a, parents)) return false;
    const lines = [...a.lines, ...b.lines].filter((line) => line !== null);
    const isOneEdit = lines.every(({ edit }) => sameEdit(edit, lines[0]?.edit ?? null));
    const isRestoredText = lines.every(isPasted) && wasDeleted(text);
    return !isOneEdit && !isRestoredText && !isCorrection(text);
  };
}
