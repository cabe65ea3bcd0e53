/** Generates random values for hostile messages. */
export class HostileValues {
  readonly random: () => number;

  constructor(random: () => number) {
    this.random = random;
  }

  /** Changes a few bytes, and sometimes cuts off the end. */
  damaged(bytes: Uint8Array): Uint8Array {
    const damaged = new Uint8Array(bytes);
    for (let count = this.below(4); count >= 0; count -= 1) damaged[this.below(damaged.length)] = this.below(256);
    return this.random() < 0.2 ? damaged.subarray(0, this.below(damaged.length)) : damaged;
  }

  /** Returns a number near `around`, or sometimes a boundary value such as 2^32. */
  number(around: number): number {
    const near = Math.max(0, around + this.below(7) - 3);
    const limits = [0, 1, 2 ** 31, 2 ** 32, 2 ** 48 - 1, 2 ** 48, 2 ** 53 - 1, around + 999_999, around + 1_000_001];
    return this.random() < 0.9 ? near : this.one(limits);
  }

  text(): string {
    return this.one(['', 'x', '__proto__', '\u202Egnp.exe', '../../etc', '1111111111', 'ä'.repeat(150), '\0\n', '🙂']);
  }

  one<T>(items: readonly T[]): T {
    const chosen = items[this.below(items.length)];
    if (chosen === undefined) throw new Error('nothing to choose from');
    return chosen;
  }

  below(limit: number): number {
    return Math.floor(this.random() * limit);
  }
}
