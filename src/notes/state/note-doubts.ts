/** The doubts of a committed note in a snapshot and in the digest. */
import type { Text } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damaged } from '../encoding/snapshot-error.ts';
import { readDoubt, writeDoubt } from '../stamps/doubt-encoding.ts';
import { doubtLimits, fitsText, type Doubt } from '../text/doubts.ts';

export function doubtBytes(doubts: readonly Doubt[]): Uint8Array {
  const bytes = new ByteWriter();
  for (const doubt of doubts) writeDoubt(bytes, doubt);
  return bytes.view();
}

/** Reads the result of `doubtBytes`, which has at least one doubt. Throws a `SnapshotError` if it is invalid. */
export function parseDoubts(block: Uint8Array, text: Text): Doubt[] {
  const bytes = new ByteReader(block);
  const doubts = [readDoubt(bytes)];
  while (!bytes.atEnd && doubts.length < doubtLimits.doubts) doubts.push(readDoubt(bytes));
  bytes.end();
  if (!doubts.every((doubt) => fitsText(doubt, text))) throw damaged('a doubt does not fit its note');
  return doubts;
}
