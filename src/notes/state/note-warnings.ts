/** Encodes a committed note's merge warnings for snapshots and the digest. */
import type { Text } from '@codemirror/state';
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { damagedSnapshotError } from '../encoding/snapshot-error.ts';
import type { LevelRules } from '../feature-levels.ts';
import { readWarning, writeWarning } from '../stamps/warning-encoding.ts';
import { warningLimits, fitsText, type MergeWarning } from '../text/merge-warnings.ts';

/** A warning has three texts, in which a code unit takes up to three bytes. A kilobyte covers its IDs and numbers. */
export const maxWarningBytes = warningLimits.joined * (9 * warningLimits.textLength + 1_024);

export function warningBytes(warnings: readonly MergeWarning[]): Uint8Array {
  const bytes = new ByteWriter();
  for (const warning of warnings) writeWarning(bytes, warning);
  return bytes.view();
}

/**
 * Decodes the output of `warningBytes`, which must contain at least one warning. Throws a `SnapshotError` if it is
 * invalid.
 */
export function parseWarnings(block: Uint8Array, text: Text, rules: LevelRules): MergeWarning[] {
  const bytes = new ByteReader(block);
  const warnings = [readWarning(bytes)];
  while (!bytes.atEnd && warnings.length < rules.noteWarnings) warnings.push(readWarning(bytes));
  bytes.end();
  if (!warnings.every((warning) => fitsText(warning, text)))
    throw damagedSnapshotError('a warning does not fit its note');
  return warnings;
}
