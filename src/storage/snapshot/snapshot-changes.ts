/**
 * Describes a snapshot by its differences from an earlier one, the base.
 *
 *     changes = (copy | insert)*
 *     copy    = position in the base u32 · length u32
 *     insert  = 2³² - 1 u32 · length u32 · bytes
 */

const insertMark = 0xffffffff;
const stepBytes = 8;
/** The base is indexed in blocks of this size, so any unchanged stretch of twice the size is found. */
const blockBytes = 32;
/** How much of the base to index between two pauses. */
const sliceBytes = 1024 * 1024;
const strideBytes = 1024;

/** Yields often, even if nothing has changed, so that the caller can pause. */
export function* changesSince(base: Buffer, chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  const index = new BlockIndex(base);
  for (let at = 0; at < base.length; at += sliceBytes) {
    index.add(at, at + sliceBytes);
    yield new Uint8Array();
  }
  /** Held back, because the next chunk usually continues it. */
  let copy = { from: 0, length: 0 };
  for (const { buffer, byteOffset, length } of chunks) {
    const chunk = Buffer.from(buffer, byteOffset, length);
    const steps: Uint8Array[] = [];
    let at = commonLength(base, copy.from + copy.length, chunk, 0);
    copy.length += at;
    while (at < chunk.length) {
      const match = index.nextMatch(chunk, at) ?? { at: chunk.length, from: 0, length: 0 };
      if (copy.length > 0) steps.push(step(copy.from, copy.length));
      if (match.at > at) steps.push(step(insertMark, match.at - at), chunk.subarray(at, match.at));
      copy = match;
      at = match.at + match.length;
    }
    yield Buffer.concat(steps);
  }
  yield step(copy.from, copy.length);
}

/** Returns null if the changes do not fit the base, or would give more than `maxBytes`. */
export function applySnapshotChanges(base: Buffer, changes: Buffer, maxBytes: number): Buffer | null {
  // Two passes, because a tiny compressed file can have more steps than the heap could list.
  let totalBytes = 0;
  for (const part of partsOf(base, changes)) {
    if (part === null) return null;
    totalBytes += part.length;
    if (totalBytes > maxBytes) return null;
  }
  const data = Buffer.alloc(totalBytes);
  let at = 0;
  for (const part of partsOf(base, changes)) at += part?.copy(data, at) ?? 0;
  return data;
}

/** Yields the bytes that each step adds, or null for a step that is cut short or reaches beyond the base. */
function* partsOf(base: Buffer, changes: Buffer): Generator<Buffer | null, void, void> {
  for (let at = 0; at < changes.length;) {
    if (at + stepBytes > changes.length) return yield null;
    const from = changes.readUInt32LE(at);
    const length = changes.readUInt32LE(at + 4);
    at += stepBytes;
    const part = from === insertMark ? changes.subarray(at, at + length) : base.subarray(from, from + length);
    if (from === insertMark) at += length;
    yield part.length < length ? null : part;
  }
}

/** A hash table of the positions of a base's blocks. Of two blocks with one hash, it keeps the later. */
class BlockIndex {
  readonly #base: Buffer;
  readonly #positions: Uint32Array;
  readonly #shift: number;

  constructor(base: Buffer) {
    const bits = Math.max(8, Math.ceil(Math.log2(base.length / blockBytes)));
    this.#base = base;
    this.#positions = new Uint32Array(2 ** bits);
    this.#shift = 32 - bits;
  }

  add(from: number, to: number): void {
    const last = Math.min(to, this.#base.length) - blockBytes;
    for (let at = from; at <= last; at += blockBytes) this.#positions[this.#slotOf(this.#base, at)] = at;
  }

  /** Finds the first stretch of `chunk` from `start` on that the base has too, at `from`. */
  nextMatch(chunk: Buffer, start: number): { at: number; from: number; length: number } | null {
    const base = this.#base;
    for (let at = start; at + blockBytes <= chunk.length; at += 1) {
      const from = this.#positions[this.#slotOf(chunk, at)] ?? 0;
      const length = commonLength(base, from, chunk, at);
      if (length < blockBytes) continue;
      let back = 0;
      while (at - back > start && back < from && chunk[at - back - 1] === base[from - back - 1]) back += 1;
      return { at: at - back, from: from - back, length: length + back };
    }
    return null;
  }

  #slotOf(bytes: Buffer, at: number): number {
    let hash = 0;
    for (let word = at; word < at + blockBytes; word += 4)
      hash = Math.imul((hash >>> 15) ^ hash ^ bytes.readInt32LE(word), 0x9e3779b1);
    return hash >>> this.#shift;
  }
}

/** Long stretches are compared natively, because nearly all of a snapshot is unchanged. */
function commonLength(base: Buffer, from: number, chunk: Buffer, at: number): number {
  const limit = Math.min(base.length - from, chunk.length - at);
  let length = 0;
  while (length < limit && base[from + length] === chunk[at + length]) {
    const end = length + strideBytes;
    const isStride = length % strideBytes === blockBytes && end <= limit;
    length = isStride && base.compare(chunk, at + length, at + end, from + length, from + end) === 0 ? end : length + 1;
  }
  return length;
}

function step(from: number, length: number): Buffer {
  const bytes = Buffer.alloc(stepBytes);
  bytes.writeUInt32LE(from, 0);
  bytes.writeUInt32LE(length, 4);
  return bytes;
}
