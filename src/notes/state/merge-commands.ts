import { Hasher } from '../encoding/hash128.ts';
import { deltaOf } from '../stamps/delta.ts';
import { encodeNoteDelta } from '../stamps/encoding.ts';
import type { MergeFinding } from '../stamps/findings.ts';
import { derivedId } from '../stamps/lines.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import { limits, type NoteId } from '../types.ts';
import type { MergeCommand, StagedPart } from './staged-merges.ts';

/**
 * The target size of each part. A part must cross a slow link within an election timeout, or no leader will last long
 * enough to commit it.
 */
const wantedPartBytes = 32 * 1024;

export interface MergeOptions extends Pick<MergeCommand, 'onlyIfCovers'> {
  readonly atMs: number;
  readonly findings?: readonly MergeFinding[];
}

/**
 * Returns the commands that commit a draft, all of which must be proposed in order. Each history version needs its own
 * command, because versions are identified by log index. `committed` is null if the note is not in the log.
 */
export function mergeCommands(
  note: NoteId,
  draft: StampedNote,
  committed: StampedNote | null,
  { onlyIfCovers, atMs, findings = [] }: MergeOptions,
): MergeCommand[] {
  const whole = deltaOf(draft, committed, findings);
  const parts = stagedParts(encodeNoteDelta(whole), whole.versions.length);
  return parts.map((part) => ({ type: 'merge-note', note, ...part, onlyIfCovers, atMs }));
}

/** Splits `bytes` into parts for `StagedMerges` to join. */
export function stagedParts(bytes: Uint8Array, minParts = 1): Omit<StagedPart, 'note'>[] {
  const delta = derivedId(
    ...new Hasher()
      .bytes(bytes)
      .finish()
      .map((word) => word >>> 0),
  );
  const smallParts = Math.min(Math.ceil(bytes.length / wantedPartBytes), limits.mergeParts);
  const parts = Math.max(smallParts, minParts);
  const size = Math.ceil(bytes.length / parts);
  return Array.from({ length: parts }, (_, part) => {
    return { delta, part, parts, data: bytes.subarray(part * size, (part + 1) * size) };
  });
}
