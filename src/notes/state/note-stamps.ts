/** The stamps of a committed note. */
import type { Text } from '@codemirror/state';
import { ByteWriter } from '../encoding/byte-writer.ts';
import type { VersionVector, Stamp, Writer } from '../stamps/version-vector.ts';
import { readVector, readStamps, verifiedVector, writeStamps } from '../stamps/encoding.ts';
import type { EditRef } from '../stamps/lines.ts';
import { storableTime } from '../stamps/stamp-writer.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import type { ApplyContext, EditorId } from '../types.ts';

/** After a restart, stamps stay in their snapshot encoding until needed, because objects take ten times the memory. */
interface PackedStamps {
  readonly vector: VersionVector;
  readonly bytes: Uint8Array;
}

export type NoteStamps = StampedNote | PackedStamps;
type Editors = ReadonlyMap<EditorId, unknown>;

/**
 * `own` means that this member wrote the snapshot or validated it on arrival. Its checksum then protects the stamps,
 * and skipping their validation saves a tenth of the startup time (`bench notes`).
 */
export type SnapshotOrigin = 'own' | 'outside';

/** Wraps encoded stamps without copying `bytes`. Throws a `SnapshotError` if they are invalid. */
export function packedStamps(bytes: Uint8Array, text: Text, editors: Editors, origin: SnapshotOrigin): NoteStamps {
  const names = editors.keys();
  return { vector: origin === 'own' ? readVector(bytes, names) : verifiedVector(bytes, text, names), bytes };
}

export function unpackStamps(stamps: NoteStamps, title: string, text: Text, editors: Editors): StampedNote {
  return 'bytes' in stamps
    ? { ...readStamps(stamps.bytes, title, text, editors.keys()), vector: stamps.vector }
    : stamps;
}

export function stampBytes(stamps: NoteStamps, editors: Editors): Uint8Array {
  if ('bytes' in stamps) return stamps.bytes;
  const bytes = new ByteWriter();
  writeStamps(bytes, stamps, editors.keys());
  return bytes.view();
}

/** A log step is numbered by its entry's index. */
export function logStamp({ vector }: StampedNote, writer: Writer, { index }: ApplyContext): Stamp {
  return { writer, step: Math.max(index, (vector.get(writer) ?? 0) + 1) };
}

export function editRef(
  { sequence, atMs }: { readonly sequence: number; readonly atMs?: number },
  editor: EditorId,
): EditRef {
  return { editor, sequence, atMs: storableTime(atMs ?? 0) };
}
