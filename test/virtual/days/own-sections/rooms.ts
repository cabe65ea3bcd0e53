import type { Random } from '../../../../src/simulation/shared/random.ts';
import type { Laptop } from '../../support/laptop.ts';
import type { Office } from '../../support/office.ts';

/** Combines random partitions with laptops that must be alone for a while. */
export class Rooms {
  readonly #office: Office;
  readonly #isolated = new Set<Laptop>();
  readonly #roomOf: Map<Laptop, number>;

  constructor(office: Office) {
    this.#office = office;
    this.#roomOf = new Map(office.laptops.map((laptop) => [laptop, 0]));
    this.#arrange();
  }

  isolate(laptop: Laptop): void {
    this.#isolated.add(laptop);
    this.#arrange();
  }

  reconnect(laptop: Laptop): void {
    this.#isolated.delete(laptop);
    this.#arrange();
  }

  async shuffleUntil(endMs: number, random: Random): Promise<void> {
    const { time } = this.#office;
    while (time.nowMs < endMs) {
      await time.delay(random.chance(0.3) ? random.below(500) : 1_000 + random.below(8_000));
      const count = 1 + random.below(3);
      for (const laptop of this.#roomOf.keys()) this.#roomOf.set(laptop, random.below(count));
      this.#arrange();
    }
  }

  #arrange(): void {
    const rooms = ['', '', ''];
    for (const [laptop, room] of this.#roomOf) if (!this.#isolated.has(laptop)) rooms[room]! += laptop.name.charAt(0);
    this.#office.arrange(...rooms);
  }
}
