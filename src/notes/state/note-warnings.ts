/** Encodes a committed note's merge warnings for snapshots and the digest. */
import type { Text } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damagedSnapshotError } from '../encoding/snapshot-error.ts';
import { readWarning, writeWarning } from '../stamps/warning-encoding.ts';
import { warningLimits, fitsText, type MergeWarning } from '../text/merge-warnings.ts';

export function warningBytes(doubts: readonly MergeWarning[]): Uint8Array {
  const bytes = new ByteWriter();
  for (const doubt of doubts) writeWarning(bytes, doubt);
  return bytes.view();
}

/**
 * Decodes the output of `warningBytes`, which must contain at least one warning. Throws a `SnapshotError` if it is
 * invalid.
 */
export function parseWarnings(block: Uint8Array, text: Text): MergeWarning[] {
  const bytes = new ByteReader(block);
  const doubts = [readWarning(bytes)];
  while (!bytes.atEnd && doubts.length < warningLimits.doubts) doubts.push(readWarning(bytes));
  bytes.end();
  if (!doubts.every((doubt) => fitsText(doubt, text))) throw damagedSnapshotError('a doubt does not fit its note');
  return doubts;
}
