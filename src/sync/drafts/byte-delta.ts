/**
 * Delta-encodes bytes against an earlier version, so that a small change to a long note stays small on disk and
 * on the network.
 *
 *     delta = (number of new bytes, new bytes, start and length of a part of the earlier bytes)*
 */
import { ByteReader } from '../../notes/encoding/byte-reader.ts';
import { ByteWriter } from '../../notes/encoding/byte-writer.ts';
import { SnapshotError } from '../../notes/encoding/snapshot-error.ts';

/** The shortest match that the encoder can find. */
const blockLength = 32;

export function encodeDelta(bytes: Uint8Array, earlier: Uint8Array): Uint8Array {
  const blocks = new Map<number, number>();
  for (let at = 0; at + blockLength <= earlier.length; at += blockLength) blocks.set(hashAt(earlier, at), at);
  const delta = new ByteWriter();
  let done = 0;
  const append = (at: number, start: number, length: number): void => {
    delta.number(at - done);
    delta.bytes(bytes.subarray(done, at));
    delta.number(start);
    delta.number(length);
    done = at + length;
  };
  for (let at = 0; blocks.size > 0 && at + blockLength <= bytes.length; at = Math.max(at + 1, done)) {
    const start = blocks.get(hashAt(bytes, at));
    if (start === undefined) continue;
    let length = 0;
    while (at + length < bytes.length && bytes[at + length] === earlier[start + length]) length += 1;
    if (length >= blockLength) append(at, start, length);
  }
  append(bytes.length, 0, 0);
  return delta.view().slice();
}

/** The reverse of `encodeDelta`. Returns null if the delta is damaged, or the result is longer than `limit`. */
export function applyDelta(earlier: Uint8Array, delta: Uint8Array, limit: number): Uint8Array | null {
  const parts = new ByteReader(delta);
  const bytes = new ByteWriter();
  try {
    while (!parts.atEnd && bytes.length <= limit) {
      bytes.bytes(parts.bytes(parts.number()));
      const start = parts.number(earlier.length);
      bytes.bytes(earlier.subarray(start, start + parts.number(earlier.length - start)));
    }
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
  return bytes.length <= limit ? bytes.view().slice() : null;
}

/** Returns a 30-bit hash, because a `Map` is much faster with small integer keys. */
function hashAt(bytes: Uint8Array, at: number): number {
  let hash = 0;
  for (let i = at; i < at + blockLength; i += 1) hash = (Math.imul(hash, 31) + (bytes[i] ?? 0)) | 0;
  return hash >> 2;
}
