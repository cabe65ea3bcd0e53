import { Hasher, hashToHex } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';

/** A known hash, or a function that calculates the hash of a captured value in small steps. */
export type LazyHash = Hash128 | (() => Generator<void, Hash128>);

/**
 * Calculates the digest of the state at one moment. Later commands do not affect the result. A capture takes about a
 * millisecond for thousands of notes, because texts and edits are shared and never changed in place.
 */
export class DigestCapture {
  readonly #parts: readonly LazyHash[];

  constructor(parts: Iterable<LazyHash>) {
    this.#parts = [...parts];
  }

  /** Computes the digest, yielding at least every few milliseconds. See `NotesState.digest`. Can only be called once. */
  *steps(): Generator<void, string> {
    const hasher = new Hasher();
    for (const part of this.#parts) {
      if (typeof part === 'function') {
        hasher.hash(yield* part());
        yield;
      } else hasher.hash(part);
    }
    return hashToHex(hasher.number(this.#parts.length).finish());
  }
}
