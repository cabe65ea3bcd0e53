/** The items that gather between two sortings. One sorting of 5,000 tasks would delay heartbeats by 10 to 20 ms. */
const unsortedItems = 250;

/** Keeps the first items of an order while they are added one by one. Equal items stay in the order of their arrival. */
export class FirstInOrder<Item> {
  readonly #limit: number;
  readonly #compare: (a: Item, b: Item) => number;
  #kept: Item[] = [];
  #total = 0;

  constructor(limit: number, compare: (a: Item, b: Item) => number) {
    this.#limit = limit;
    this.#compare = compare;
  }

  /** Includes the items beyond the limit. */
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
