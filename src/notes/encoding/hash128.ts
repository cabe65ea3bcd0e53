/** Four signed 32-bit words. */
export type Hash128 = readonly [number, number, number, number];

/** The size of the input buffer. Must be a multiple of four. */
const waitingWords = 256;

/**
 * MurmurHash3_x86_128 (Austin Appleby, public domain) with seed 0, over little-endian 32-bit words, padded with zero
 * words to blocks of four. Fast without a library. The hash detects errors, not attacks: a malicious member can damage
 * notes without forging a hash.
 */
export class Hasher {
  #h1 = 0;
  #h2 = 0;
  #h3 = 0;
  #h4 = 0;
  /** Input is buffered, because mixing many words at once in local variables is several times faster. */
  readonly #waiting = new Int32Array(waitingWords);
  #count = 0;
  #mixedWords = 0;

  word(value: number): this {
    if (this.#count === waitingWords) this.#mix();
    this.#waiting[this.#count] = value;
    this.#count += 1;
    return this;
  }

  /** Adds an integer from 0 to 2^53 - 1. */
  number(value: number): this {
    return this.word((value % 2 ** 32) | 0).word(Math.floor(value / 2 ** 32));
  }

  /** Adds the length first, so that `ab`, `c` and `a`, `bc` have different hashes. */
  text(value: string): this {
    this.word(value.length);
    const even = value.length & ~1;
    for (let at = 0; at < even; at += 2) this.word(value.charCodeAt(at) | (value.charCodeAt(at + 1) << 16));
    return even < value.length ? this.word(value.charCodeAt(even)) : this;
  }

  bytes(bytes: Uint8Array): this {
    this.word(bytes.length);
    for (let at = 0; at < bytes.length; at += 4)
      this.word(
        byteAt(bytes, at) |
          (byteAt(bytes, at + 1) << 8) |
          (byteAt(bytes, at + 2) << 16) |
          (byteAt(bytes, at + 3) << 24),
      );
    return this;
  }

  hash(value: Hash128): this {
    return this.word(value[0]).word(value[1]).word(value[2]).word(value[3]);
  }

  /** Returns the hash of everything added since the last call. */
  finish(): Hash128 {
    while ((this.#count & 3) !== 0) this.word(0);
    this.#mix();
    const length = Math.imul(this.#mixedWords, 4);
    const words = spread(this.#h1 ^ length, this.#h2 ^ length, this.#h3 ^ length, this.#h4 ^ length);
    this.#h1 = this.#h2 = this.#h3 = this.#h4 = this.#mixedWords = 0;
    return spread(finalMix(words[0]), finalMix(words[1]), finalMix(words[2]), finalMix(words[3]));
  }

  /** Mixes the buffered words into the state. Their count must be a multiple of four. */
  #mix(): void {
    const words = this.#waiting;
    let h1 = this.#h1;
    let h2 = this.#h2;
    let h3 = this.#h3;
    let h4 = this.#h4;
    for (let i = 0; i < this.#count; i += 4) {
      h1 = rotate(h1 ^ scramble(words[i] ?? 0, 0x239b961b, 15, 0xab0e9789), 19);
      h1 = (Math.imul(h1 + h2, 5) + 0x561ccd1b) | 0;
      h2 = rotate(h2 ^ scramble(words[i + 1] ?? 0, 0xab0e9789, 16, 0x38b34ae5), 17);
      h2 = (Math.imul(h2 + h3, 5) + 0x0bcaa747) | 0;
      h3 = rotate(h3 ^ scramble(words[i + 2] ?? 0, 0x38b34ae5, 17, 0xa1e38b93), 15);
      h3 = (Math.imul(h3 + h4, 5) + 0x96cd1c35) | 0;
      h4 = rotate(h4 ^ scramble(words[i + 3] ?? 0, 0xa1e38b93, 18, 0x239b961b), 13);
      h4 = (Math.imul(h4 + h1, 5) + 0x32ac3b17) | 0;
    }
    this.#h1 = h1;
    this.#h2 = h2;
    this.#h3 = h3;
    this.#h4 = h4;
    this.#mixedWords += this.#count;
    this.#count = 0;
  }
}

export const zeroHash: Hash128 = [0, 0, 0, 0];

/** Adds two hashes word by word, modulo 2^32. The sum is order-independent, and `subtractHashes` reverses it. */
export function addHashes(a: Hash128, b: Hash128): Hash128 {
  return [(a[0] + b[0]) | 0, (a[1] + b[1]) | 0, (a[2] + b[2]) | 0, (a[3] + b[3]) | 0];
}

export function subtractHashes(a: Hash128, b: Hash128): Hash128 {
  return [(a[0] - b[0]) | 0, (a[1] - b[1]) | 0, (a[2] - b[2]) | 0, (a[3] - b[3]) | 0];
}

const hexBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

/** Returns the leading `digits` of a hash's 32 hex digits. `digits` must be even. */
export function hashToHex(hash: Hash128, digits = 32): string {
  let hex = '';
  for (const word of hash)
    for (let shift = 24; shift >= 0 && hex.length < digits; shift -= 8) hex += hexBytes[(word >>> shift) & 0xff] ?? '';
  return hex;
}

function scramble(word: number, before: number, turn: number, after: number): number {
  return Math.imul(rotate(Math.imul(word, before), turn), after);
}

function rotate(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}

function spread(h1: number, h2: number, h3: number, h4: number): Hash128 {
  const sum = (h1 + h2 + h3 + h4) | 0;
  return [sum, (h2 + sum) | 0, (h3 + sum) | 0, (h4 + sum) | 0];
}

function finalMix(word: number): number {
  let h = word;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

function byteAt(bytes: Uint8Array, at: number): number {
  return bytes[at] ?? 0;
}
