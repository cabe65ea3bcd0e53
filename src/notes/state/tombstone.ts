import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import type { Hasher } from '../encoding/hash128.ts';
import { damagedSnapshotError, SnapshotError } from '../encoding/snapshot-error.ts';
import type { LevelRules } from '../feature-levels.ts';
import { hasSeen, isLogWriter, maxWriters, stampKey, type VersionVector } from '../stamps/version-vector.ts';
import { sameEdit, type EditRef, type StampedLine } from '../stamps/lines.ts';
import { isRepeated, repeatLimits } from '../stamps/repeated-edits.ts';
import { stampedLinesOf, type StampedNote } from '../stamps/stamped-note.ts';
import { limits, type EditorId } from '../types.ts';
import type { NoteCapture } from './note-capture.ts';
import { isValidId } from './valid-values.ts';

/** Records which changes a permanently deleted note contained, without any of their content. */
export interface Tombstone {
  readonly vector: VersionVector;
  /** The last accepted edit and the `otherEdit` of each member. A member has only one change in flight, so no earlier one can be unconfirmed. */
  readonly lastEdits: readonly EditRef[];
  /** Absent for a note that was erased below feature level 8. */
  readonly erasure?: Erasure | undefined;
}

/** Who erased whose note, so that even an author who catches up from a snapshot can be told. */
export interface Erasure {
  readonly by: EditorId;
  readonly atMs: number;
  /** See `authorsOf`. */
  readonly authors: readonly EditorId[];
}

const maxEdits = 2 * limits.editors;

/** A tombstone that proves nothing, used for notes deleted below feature level 6. */
export const blankTombstone: Tombstone = { vector: new Map(), lastEdits: [] };

export function tombstoneOf({ stamps, editors }: NoteCapture): Tombstone {
  const lastEdits = [...editors].flatMap(([editor, { accepted, atMs, otherEdit }]) => [
    { editor, sequence: accepted, atMs },
    ...(otherEdit ? [{ editor, ...otherEdit }] : []),
  ]);
  return { vector: stamps?.vector ?? new Map(), lastEdits: lastEdits.filter(({ sequence }) => sequence > 0) };
}

/** Returns the union of two tombstones, truncated to the snapshot format's limits. If both name an eraser, `a` wins. */
export function mergeTombstones(a: Tombstone, b: Tombstone): Tombstone {
  const vector = new Map(a.vector);
  for (const [writer, step] of b.vector) vector.set(writer, Math.max(step, vector.get(writer) ?? 0));
  const lastEdits = [...a.lastEdits, ...b.lastEdits.filter((edit) => !tombstoneCoversEdit(a, edit))];
  const authors = [...new Set([a, b].flatMap(({ erasure }) => erasure?.authors ?? []))].slice(0, limits.editors);
  const erasure = a.erasure ?? b.erasure;
  return {
    vector: new Map([...vector].slice(-maxWriters)),
    lastEdits: lastEdits.slice(-maxEdits),
    ...(erasure && { erasure: { ...erasure, authors } }),
  };
}

/**
 * Whether the deleted note contained this edit. Its time must match too, because a laptop with a stale outbox can reuse
 * a sequence number.
 */
export function tombstoneCoversEdit({ lastEdits }: Tombstone, edit: EditRef | null): boolean {
  return lastEdits.some((last) => sameEdit(last, edit));
}

/** True if the deleted note provably contained every change that `version` records. */
export function tombstoneCoversVersion(tombstone: Tombstone, version: StampedNote): boolean {
  const { vector } = tombstone;
  const arrived = version.repeated.filter(({ edit }) => tombstoneCoversEdit(tombstone, edit));
  const lines = stampedLinesOf(version);
  // A long edit has fingerprints of its last lines only, but all its lines are from the same step.
  const long = arrived.filter((each) => each.lines.length === repeatLimits.lines);
  const longSteps = new Set(lines.filter((line) => isRepeated(long, line)).map(({ stamp }) => stampKey(stamp)));
  // The edit's name alone proves nothing, because a word-level merge can give it to a line that two people wrote.
  const isFromContainedEdit = ({ stamp, edit }: StampedLine): boolean =>
    (isLogWriter(stamp.writer) || longSteps.has(stampKey(stamp))) && tombstoneCoversEdit(tombstone, edit);
  // A merge records the lines that the other version has changed, without an edit. Their new text is checked instead.
  const ids = new Set(lines.map(({ id }) => id));
  const replaced = version.earlier.filter(({ id, replacedBy }) => replacedBy !== null || !ids.has(id));
  return (
    (hasSeen(vector, version.title.stamp) || tombstoneCoversEdit(tombstone, version.title.edit)) &&
    lines.every((line) => hasSeen(vector, line.stamp) || isRepeated(arrived, line) || isFromContainedEdit(line)) &&
    replaced.every(({ until, replacedBy }) => hasSeen(vector, until) || tombstoneCoversEdit(tombstone, replacedBy))
  );
}

export function encodeTombstone(tombstone: Tombstone): Uint8Array {
  const out = new ByteWriter();
  writeTombstone(out, tombstone);
  return out.view();
}

/** Returns null if the bytes are invalid. */
export function decodeTombstone(bytes: Uint8Array, rules: LevelRules): Tombstone | null {
  try {
    return readTombstone(new ByteReader(bytes), rules);
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
}

export function writeTombstone(out: ByteWriter | Hasher, { vector, lastEdits, erasure }: Tombstone): void {
  out.number(vector.size);
  for (const [writer, step] of vector) {
    out.text(writer);
    out.number(step);
  }
  out.number(lastEdits.length);
  for (const { editor, sequence, atMs } of lastEdits) {
    out.text(editor);
    out.number(sequence);
    out.number(atMs);
  }
  if (erasure === undefined) return;
  out.text(erasure.by);
  out.number(erasure.atMs);
  out.number(erasure.authors.length);
  for (const author of erasure.authors) out.text(author);
}

/** Reads a whole block. Throws a `SnapshotError`. */
export function readTombstone(reader: ByteReader, rules: LevelRules): Tombstone {
  const writers = reader.number(maxWriters);
  const vector = new Map(Array.from({ length: writers }, () => [reader.text(), reader.number()]));
  if (vector.size < writers) throw damagedSnapshotError('a deleted note lists a writer twice');
  const lastEdits = Array.from({ length: reader.number(maxEdits) }, () => ({
    editor: reader.text(),
    sequence: reader.number(),
    atMs: reader.number(),
  }));
  const erasure = rules.recordsErasures && !reader.atEnd ? readErasure(reader) : undefined;
  reader.end();
  return { vector, lastEdits, ...(erasure && { erasure }) };
}

function readErasure(reader: ByteReader): Erasure {
  const by = reader.text();
  const atMs = reader.number();
  const authors = Array.from({ length: reader.number(limits.editors) }, () => reader.text());
  if (![by, ...authors].every(isValidId)) throw damagedSnapshotError('an erasure names a member with no valid ID');
  return { by, atMs, authors };
}
