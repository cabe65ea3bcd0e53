/**
 * Prefix sums of log entry sizes, in bytes. There are often very many restored entries, so their sums get a separate array:
 * growing an array of over a million numbers would copy all of it.
 */
export class ByteSums {
  #restored = new Float64Array(0);
  #recent: number[] = [];
  /** The size of all entries before the first one. */
  #before = 0;

  /** Returns the size of all entries before `position`. */
  upTo(position: number): number {
    const { length } = this.#restored;
    if (position <= 0) return this.#before;
    const last = position - 1;
    return (last < length ? this.#restored[last] : this.#recent[last - length]) ?? 0;
  }

  /** Replaces all sums with `length` empty slots for the caller to fill. */
  restore(length: number): void {
    this.#restored = new Float64Array(length);
    this.#recent = [];
    this.#before = 0;
  }

  /** Sets the size of all entries up to and including `position`, which is an existing or the next position. */
  set(position: number, sum: number): void {
    const { length } = this.#restored;
    if (position < length) this.#restored[position] = sum;
    else this.#recent[position - length] = sum;
  }

  truncate(length: number): void {
    if (length < this.#restored.length) this.#restored = this.#restored.slice(0, length);
    this.#recent.length = Math.max(0, Math.min(this.#recent.length, length - this.#restored.length));
  }

  dropFirst(count: number): void {
    const { length } = this.#restored;
    this.#before = this.upTo(count);
    if (count > length) this.#recent = this.#recent.slice(count - length);
    this.#restored = this.#restored.slice(Math.min(count, length));
  }
}
