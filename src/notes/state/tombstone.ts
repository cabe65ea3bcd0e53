import type { ByteReader } from '../encoding/byte-reader.ts';
import type { ByteWriter } from '../encoding/byte-writer.ts';
import type { Hasher } from '../encoding/hash128.ts';
import { damaged } from '../encoding/snapshot-error.ts';
import { hasSeen, mostWriters, type Clock } from '../stamps/clock.ts';
import { sameEdit, type EditName } from '../stamps/lines.ts';
import { isRepeated } from '../stamps/repeated-edits.ts';
import { linesOf, type StampedNote } from '../stamps/stamped-note.ts';
import { limits } from '../types.ts';
import type { NoteCapture } from './note-capture.ts';

/** Records which changes a permanently deleted note contained, without any of their content. */
export interface Tombstone {
  readonly clock: Clock;
  /** The last accepted edit of each member. A member has only one edit in flight, so no earlier one can be unconfirmed. */
  readonly lastEdits: readonly EditName[];
}

/** Proves nothing. A note that was deleted below feature level 6 has this one. */
export const blankTombstone: Tombstone = { clock: new Map(), lastEdits: [] };

export function tombstoneOf({ stamps, editors }: NoteCapture): Tombstone {
  const lastEdits = Array.from(editors, ([editor, { accepted, atMs }]) => ({ editor, sequence: accepted, atMs }));
  return { clock: stamps?.clock ?? new Map(), lastEdits: lastEdits.filter(({ sequence }) => sequence > 0) };
}

/** The time must match too, because a laptop with an outdated outbox can reuse a sequence number. */
export function containedEdit({ lastEdits }: Tombstone, edit: EditName | null): boolean {
  return lastEdits.some((last) => sameEdit(last, edit));
}

/** True if the deleted note provably contained every change that `version` records. */
export function containedVersion(tombstone: Tombstone, version: StampedNote): boolean {
  const { clock } = tombstone;
  const arrived = version.repeated.filter(({ edit }) => containedEdit(tombstone, edit));
  return (
    hasSeen(clock, version.title.stamp) &&
    linesOf(version).every((line) => hasSeen(clock, line.stamp) || isRepeated(arrived, line)) &&
    version.earlier.every(({ until, replacedBy }) => hasSeen(clock, until) || containedEdit(tombstone, replacedBy))
  );
}

export function writeTombstone(out: ByteWriter | Hasher, { clock, lastEdits }: Tombstone): void {
  out.number(clock.size);
  for (const [writer, step] of clock) {
    out.text(writer);
    out.number(step);
  }
  out.number(lastEdits.length);
  for (const { editor, sequence, atMs } of lastEdits) {
    out.text(editor);
    out.number(sequence);
    out.number(atMs);
  }
}

/** Reads a whole block. Throws a `SnapshotError`. */
export function readTombstone(reader: ByteReader): Tombstone {
  const writers = reader.number(mostWriters);
  const clock = new Map(Array.from({ length: writers }, () => [reader.text(), reader.number()]));
  if (clock.size < writers) throw damaged('a deleted note lists a writer twice');
  const lastEdits = Array.from({ length: reader.number(limits.editors) }, () => ({
    editor: reader.text(),
    sequence: reader.number(),
    atMs: reader.number(),
  }));
  reader.end();
  return { clock, lastEdits };
}
