import { Hasher } from '../encoding/hash128.ts';
import { deltaOf } from '../stamps/delta.ts';
import { encodeDelta } from '../stamps/encoding.ts';
import type { MergeFinding } from '../stamps/findings.ts';
import { derivedId } from '../stamps/lines.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import type { NoteId } from '../types.ts';
import { mergePartBytes } from './staged-merges.ts';
import type { MergeCommand } from './staged-merges.ts';

interface MergeOptions extends Pick<MergeCommand, 'onlyIfCovers'> {
  readonly atMs: number;
  readonly findings?: readonly MergeFinding[];
}

/**
 * Returns the commands that bring a draft to the log. Propose all of them, in order. Each version for the history gets a command,
 * because a log index names a version. `committed`: null if the log does not have the note.
 */
export function mergeCommands(
  note: NoteId,
  draft: StampedNote,
  committed: StampedNote | null,
  { onlyIfCovers, atMs, findings = [] }: MergeOptions,
): MergeCommand[] {
  const whole = deltaOf(draft, committed, findings);
  const bytes = encodeDelta(whole);
  const delta = derivedId(
    ...new Hasher()
      .bytes(bytes)
      .finish()
      .map((word) => word >>> 0),
  );
  const parts = Math.max(Math.ceil(bytes.length / mergePartBytes), whole.versions.length);
  const size = Math.ceil(bytes.length / parts);
  return Array.from({ length: parts }, (_, part) => {
    const data = bytes.subarray(part * size, (part + 1) * size);
    return { type: 'merge-note', note, delta, part, parts, data, onlyIfCovers, atMs };
  });
}
