import { Facet } from '@codemirror/state';

export type ItemNumbers = ReadonlyMap<number, number>;

/** The numbers to show for list items that follow a suggested item, keyed by the item's position. */
export const shiftedNumbers = Facet.define<ItemNumbers, ItemNumbers>({
  combine: ([numbers]) => numbers ?? new Map(),
  compare: (a, b) => a.size === b.size && [...a].every(([position, number]) => b.get(position) === number),
});
