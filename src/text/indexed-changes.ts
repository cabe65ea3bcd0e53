import { ChangeSet, type ChangeDesc } from '@codemirror/state';

/** A changed range, from `from` to `to` in the old text and from `newFrom` to `newTo` in the new one. */
export interface ChangedRange {
  readonly from: number;
  readonly to: number;
  readonly newFrom: number;
  readonly newTo: number;
}

/**
 * Answers the queries of `ChangeDesc` by binary search. CodeMirror scans all ranges for each one, which is quadratic for
 * an edit such as accepting thousands of suggestions.
 */
export class IndexedChanges<Range extends ChangedRange = ChangedRange> {
  /** In ascending order. */
  protected readonly ranges: Range[];

  protected constructor(ranges: Range[]) {
    this.ranges = ranges;
  }

  /** @param individual keeps adjacent ranges apart, which `mapPos` needs in order to agree with CodeMirror */
  static of(changes: ChangeDesc, individual = true): IndexedChanges {
    const ranges: ChangedRange[] = [];
    changes.iterChangedRanges((from, to, newFrom, newTo) => ranges.push({ from, to, newFrom, newTo }), individual);
    return new IndexedChanges(ranges);
  }

  mapPos(position: number, side: -1 | 1 = -1): number {
    const at = firstIndex(this.ranges, ({ from, to }) => to > position || (side < 0 && from === position));
    const range = this.ranges[at];
    if (range === undefined || range.from > position) return position + this.growthBefore(at);
    return position === range.from || side < 0 ? range.newFrom : range.newTo;
  }

  /** Returns the ranges that overlap or adjoin a range of the old text. */
  touching(from: number, to: number): Range[] {
    const start = firstIndex(this.ranges, (range) => range.to >= from);
    return this.ranges.slice(
      start,
      firstIndex(this.ranges, (range) => range.from > to),
    );
  }

  protected growthBefore(index: number): number {
    const previous = this.ranges[index - 1];
    return previous === undefined ? 0 : previous.newTo - previous.to;
  }
}

/** Composes successive changes. Each costs only as much as the ranges from its start on, so a series down a text is linear. */
export class ComposedChanges extends IndexedChanges<ChangedRange & { readonly insert: string }> {
  readonly #length: number;

  constructor(length: number) {
    super([]);
    this.#length = length;
  }

  add(next: ChangeSet): void {
    let start = Infinity;
    next.iterChangedRanges((from) => (start = Math.min(start, from)));
    let kept = firstIndex(this.ranges, ({ newTo }) => newTo >= start);
    // Composing can join adjacent ranges.
    while (kept > 0 && this.ranges[kept - 1]?.to === this.ranges[kept]?.from) kept -= 1;
    const growth = this.growthBefore(kept);
    const rest = this.ranges
      .splice(kept)
      .map(({ from, to, insert }) => ({ from: from + growth, to: to + growth, insert }));
    ChangeSet.of(rest, this.#length + growth, '\n')
      .compose(next)
      .iterChanges((from, to, newFrom, newTo, inserted) => {
        this.ranges.push({ from: from - growth, to: to - growth, newFrom, newTo, insert: inserted.toString() });
      }, true);
  }

  toChangeSet(): ChangeSet {
    return ChangeSet.of(this.ranges, this.#length, '\n');
  }
}

/** Returns the index of the first item that passes `test`, or else the length. All later items must pass it too. */
export function firstIndex<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(items[middle] as Item)) high = middle;
    else low = middle + 1;
  }
  return low;
}
