/** An immutable view of an `EditWindow`'s edits, oldest first. The window never overwrites this part of its arrays. */
export interface PackedEdits {
  /** The version after the last edit. */
  readonly version: number;
  readonly bytes: Uint8Array;
  /** The start of each record in `bytes`, and then the end of the last one. */
  readonly offsets: Uint32Array;
  /** The weight of each edit, see `weightOf`. */
  readonly weights: Uint32Array;
}

export interface EditWindowLimits {
  readonly length: number;
  readonly weight: number;
}

export const noEdits: PackedEdits = {
  version: 0,
  bytes: new Uint8Array(0),
  offsets: new Uint32Array(1),
  weights: new Uint32Array(0),
};

/** The arrays' growth factor, which keeps the amortised cost of copying constant per edit. */
const growth = 1.5;

/**
 * A sliding window of recent edits, over which late edits are rebased. Version n is the text after n edits. The window
 * is bounded by count and weight. Eviction depends only on the edits, so all members drop the same ones.
 *
 * Edits are stored as byte records, encoded by the caller. A keystroke takes about 40 bytes this way, against about 600
 * as a `ChangeSet`.
 */
export class EditWindow {
  readonly #limits: EditWindowLimits;
  #version: number;
  #bytes: Uint8Array;
  #offsets: Uint32Array;
  #weights: Uint32Array;
  /** The live edits occupy the range [`#first`, `#end`) of `#offsets` and `#weights`. */
  #first = 0;
  #end: number;
  #weight: number;

  /**
   * `edits` has no spare capacity, so the first `push` copies it. Several windows can therefore share the same initial
   * edits.
   */
  constructor(limits: EditWindowLimits, edits = noEdits) {
    this.#limits = limits;
    this.#version = edits.version;
    this.#bytes = edits.bytes;
    this.#offsets = edits.offsets;
    this.#weights = edits.weights;
    this.#end = edits.weights.length;
    this.#weight = edits.weights.reduce((sum, weight) => sum + weight, 0);
  }

  /** The version after the last edit. */
  get version(): number {
    return this.#version;
  }

  /** The oldest version that an edit may still be based on. */
  get oldestVersion(): number {
    return this.#version - this.#length;
  }

  /** The total weight of the edits. */
  get weight(): number {
    return this.#weight;
  }

  /** Appends a copy of `record`. Returns the records that were evicted, oldest first. */
  push(record: Uint8Array, weight: number): readonly Uint8Array[] {
    const isFull = this.#end === this.#weights.length || this.#offsetOf(this.#end) + record.length > this.#bytes.length;
    if (isFull) this.#moveToNewArrays(record.length);
    const start = this.#offsetOf(this.#end);
    this.#bytes.set(record, start);
    this.#weights[this.#end] = weight;
    this.#end += 1;
    this.#offsets[this.#end] = start + record.length;
    this.#version += 1;
    this.#weight += weight;
    return this.#dropAboveLimits();
  }

  /** Returns the records after `version`, or null if the version is unknown or too old. */
  since(version: number): readonly Uint8Array[] | null {
    if (!Number.isSafeInteger(version) || version < this.oldestVersion || version > this.#version) return null;
    const records: Uint8Array[] = [];
    for (let at = this.#end - (this.#version - version); at < this.#end; at += 1) records.push(this.#recordAt(at));
    return records;
  }

  /** Returns the current edits without copying. */
  capture(): PackedEdits {
    return {
      version: this.#version,
      bytes: this.#bytes.subarray(0, this.#offsetOf(this.#end)),
      offsets: this.#offsets.subarray(this.#first, this.#end + 1),
      weights: this.#weights.subarray(this.#first, this.#end),
    };
  }

  get #length(): number {
    return this.#end - this.#first;
  }

  #dropAboveLimits(): readonly Uint8Array[] {
    const dropped: Uint8Array[] = [];
    while (this.#length > this.#limits.length || this.#weight > this.#limits.weight) {
      dropped.push(this.#recordAt(this.#first));
      this.#weight -= this.#weights[this.#first] ?? 0;
      this.#first += 1;
    }
    // Compact now. After a large paste, small edits would take a very long time to fill the buffer.
    if (this.#offsetOf(this.#first) > this.#bytes.length / 2) this.#moveToNewArrays(0);
    return dropped;
  }

  /** Reallocates without the dropped edits, leaving room for at least one more record of `moreBytes`. */
  #moveToNewArrays(moreBytes: number): void {
    const { bytes, offsets, weights } = this.capture();
    const start = this.#offsetOf(this.#first);
    const places = Math.ceil((weights.length + 1) * growth);
    this.#bytes = new Uint8Array(Math.ceil((bytes.length - start + moreBytes) * growth));
    this.#bytes.set(bytes.subarray(start));
    this.#offsets = new Uint32Array(places + 1);
    this.#offsets.set(offsets.map((offset) => offset - start));
    this.#weights = new Uint32Array(places);
    this.#weights.set(weights);
    this.#first = 0;
    this.#end = weights.length;
  }

  #recordAt(position: number): Uint8Array {
    return this.#bytes.subarray(this.#offsetOf(position), this.#offsetOf(position + 1));
  }

  #offsetOf(position: number): number {
    return this.#offsets[position] ?? 0;
  }
}
