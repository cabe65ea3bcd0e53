/**
 * A diff joins an insertion with the replacement next to it. If the other side made the same insertion, it would then
 * be applied twice.
 *
 *     base      Book a bus today
 *     side 0    Book a red bus today
 *     side 1    Book the red bus today     “a” becomes “the”, and both sides insert “red ”
 */
import { hasWords } from '../../text/tokens.ts';
import { mapSides, otherSide, type PerSide } from './sides.ts';
import type { SideChange } from './word-changes.ts';

/** Splits such insertions off their replacements. Each side's changes still produce the same text. */
export function separateSharedInsertions(
  base: readonly string[],
  changes: PerSide<SideChange[]>,
): PerSide<SideChange[]> {
  return mapSides((side) => {
    const others = changes[otherSide(side)].filter(({ from, to, insert }) => from === to && insert.some(hasWords));
    const insertions = new Map(others.map((change) => [change.from, { ...change, side }]));
    return changes[side].flatMap((change, i, own) => {
      const { from, to, isRewrite } = change;
      if (from === to || isRewrite === true) return change;
      const nearby = [from - 1, from, to, to + 1]
        .filter((at) => at !== own[i - 1]?.to && at !== own[i + 1]?.from)
        .flatMap((at) => insertions.get(at) ?? []);
      return nearby.map((insertion) => split(base, change, insertion)).find((parts) => parts !== null) ?? change;
    });
  });
}

/** Returns null unless `replacement` is equivalent to a shorter replacement plus `insertion`. */
function split(base: readonly string[], replacement: SideChange, insertion: SideChange): SideChange[] | null {
  const { from, to, insert } = replacement;
  const isBefore = insertion.from <= from;
  const rest = isBefore ? insert.slice(insertion.insert.length) : insert.slice(0, -insertion.insert.length);
  const gap = isBefore ? base.slice(insertion.from, from) : base.slice(to, insertion.from);
  const inOrder = <Part>(...parts: Part[]): Part[] => (isBefore ? parts : parts.toReversed());
  const isEquivalent = inOrder(insertion.insert, gap, rest).flat().join('') === inOrder(gap, insert).flat().join('');
  return isEquivalent && rest.some(hasWords) ? inOrder(insertion, { ...replacement, insert: rest }) : null;
}
