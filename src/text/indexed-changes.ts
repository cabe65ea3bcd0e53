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

  /** Maps a position of the new text to the old one. In or next to a change, it goes to the change's edge on that side. */
  unmapPos(position: number, side: -1 | 1): number {
    const at = firstIndex(this.ranges, ({ newFrom, newTo }) => (side < 0 ? newTo >= position : newFrom > position));
    const range = this.ranges[side < 0 ? at : at - 1];
    if (range === undefined || position < range.newFrom || position > range.newTo)
      return position - this.growthBefore(at);
    return side < 0 ? range.from : range.to;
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

interface ComposedRange extends ChangedRange {
  readonly insert: string;
  newFrom: number;
  newTo: number;
}

/** Composes successive changes. Only the ranges that a change touches are composed again, and later ones are just moved. */
export class ComposedChanges extends IndexedChanges<ComposedRange> {
  readonly #length: number;

  constructor(length: number) {
    super([]);
    this.#length = length;
  }

  add(next: ChangeSet): void {
    const { ranges } = this;
    let start = Infinity;
    let end = Infinity;
    next.iterChangedRanges((from, to) => ([start, end] = [Math.min(start, from), to]));
    let first = firstIndex(ranges, ({ newTo }) => newTo >= start);
    let last = firstIndex(ranges, ({ newFrom }) => newFrom > end);
    // Composing can join adjacent ranges.
    while (first > 0 && ranges[first - 1]?.to === ranges[first]?.from) first -= 1;
    while (last < ranges.length && ranges[last - 1]?.to === ranges[last]?.from) last += 1;
    const growth = this.growthBefore(first);
    const length = next.length - (this.growthBefore(last) - growth);
    const touched = ranges
      .slice(first, last)
      .map(({ from, to, insert }) => ({ from: from + growth, to: to + growth, insert }));
    const later = ranges.splice(first).slice(last - first);
    ChangeSet.of(touched, length, '\n')
      .compose(next)
      .iterChanges((from, to, newFrom, newTo, inserted) => {
        ranges.push({ from: from - growth, to: to - growth, newFrom, newTo, insert: inserted.toString() });
      }, true);
    const shift = next.newLength - next.length;
    for (const range of later) {
      range.newFrom += shift;
      range.newTo += shift;
      ranges.push(range);
    }
  }

  toChangeSet(): ChangeSet {
    return ChangeSet.of(this.ranges, this.#length, '\n');
  }
}

/** Returns the index of the first item that passes `test`, or else the length. All later items must pass it too. */
export function firstIndex<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(items[middle] as Item)) high = middle;
    else low = middle + 1;
  }
  return low;
}
