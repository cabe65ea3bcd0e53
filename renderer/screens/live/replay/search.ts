/** Binary search: returns the number of items with this time or an earlier one. */
export function countUntil(items: readonly { readonly atMs: number }[], atMs: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.atMs ?? 0) <= atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** `Array.prototype.findLast` is not part of ES2022. */
export function findLast<Item>(items: readonly Item[], matches: (item: Item) => boolean): Item | undefined {
  for (let position = items.length - 1; position >= 0; position -= 1) {
    const item = items[position];
    if (item !== undefined && matches(item)) return item;
  }
  return undefined;
}
