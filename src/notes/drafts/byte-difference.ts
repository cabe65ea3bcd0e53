/**
 * Describes bytes by their difference from earlier bytes, so that a small change of a long note stays small on the disk and
 * in the network.
 *
 *     difference = (number of new bytes, new bytes, start and length of a part of the earlier bytes)*
 */
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { SnapshotError } from '../encoding/snapshot-error.ts';

/** Shorter common parts are not found. */
const blockLength = 32;

export function differenceOf(bytes: Uint8Array, earlier: Uint8Array): Uint8Array {
  const blocks = new Map<number, number>();
  for (let at = 0; at + blockLength <= earlier.length; at += blockLength) blocks.set(hashAt(earlier, at), at);
  const difference = new ByteWriter();
  let done = 0;
  const append = (at: number, start: number, length: number): void => {
    difference.number(at - done);
    difference.bytes(bytes.subarray(done, at));
    difference.number(start);
    difference.number(length);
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
  return difference.view().slice();
}

/** The reverse of `differenceOf`. Returns null if the difference is damaged, or the result is longer than `limit`. */
export function withDifference(earlier: Uint8Array, difference: Uint8Array, limit: number): Uint8Array | null {
  const [parts, bytes] = [new ByteReader(difference), new ByteWriter()];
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

/** Has 30 bits, because a `Map` is much faster with small integers. */
function hashAt(bytes: Uint8Array, at: number): number {
  let hash = 0;
  for (let i = at; i < at + blockLength; i += 1) hash = (Math.imul(hash, 31) + (bytes[i] ?? 0)) | 0;
  return hash >> 2;
}
