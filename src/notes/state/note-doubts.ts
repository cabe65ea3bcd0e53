/** Encodes a committed note's merge warnings for snapshots and the digest. */
import type { Text } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damagedSnapshotError } from '../encoding/snapshot-error.ts';
import { readDoubt, writeDoubt } from '../stamps/doubt-encoding.ts';
import { doubtLimits, fitsText, type Doubt } from '../text/doubts.ts';

export function doubtBytes(doubts: readonly Doubt[]): Uint8Array {
  const bytes = new ByteWriter();
  for (const doubt of doubts) writeDoubt(bytes, doubt);
  return bytes.view();
}

/**
 * Decodes the output of `doubtBytes`, which must contain at least one warning. Throws a `SnapshotError` if it is
 * invalid.
 */
export function parseDoubts(block: Uint8Array, text: Text): Doubt[] {
  const bytes = new ByteReader(block);
  const doubts = [readDoubt(bytes)];
  while (!bytes.atEnd && doubts.length < doubtLimits.doubts) doubts.push(readDoubt(bytes));
  bytes.end();
  if (!doubts.every((doubt) => fitsText(doubt, text))) throw damagedSnapshotError('a doubt does not fit its note');
  return doubts;
}
