/** How many items accumulate between sorts. Sorting 5,000 tasks at once would delay heartbeats by 10 to 20 ms. */
const unsortedItems = 250;

/** Collects the top `limit` items incrementally. The sort is stable. */
export class TopItems<Item> {
  readonly #limit: number;
  readonly #compare: (a: Item, b: Item) => number;
  #kept: Item[] = [];
  #total = 0;

  constructor(limit: number, compare: (a: Item, b: Item) => number) {
    this.#limit = limit;
    this.#compare = compare;
  }

  /** The number of items added, including those beyond the limit. */
  get total(): number {
    return this.#total;
  }

  add(item: Item): void {
    this.#total += 1;
    this.#kept.push(item);
    if (this.#kept.length >= this.#limit + unsortedItems) this.#kept = this.items();
  }

  items(): Item[] {
    return this.#kept.sort(this.#compare).slice(0, this.#limit);
  }
}
