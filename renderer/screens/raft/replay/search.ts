import { countLeading } from '../../../../src/raft/binary-search.ts';

/** Returns the number of items at or before this time. */
export function countUntil(items: readonly { readonly atMs: number }[], atMs: number): number {
  return countLeading(items.length, (index) => (items[index]?.atMs ?? 0) <= atMs);
}
