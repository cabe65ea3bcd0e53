import { Hasher, hashToHex } from '../../notes/encoding/hash128.ts';
import type { VersionVector } from '../../notes/stamps/version-vector.ts';
import type { NoteId } from '../../notes/types.ts';
import { groupCount, type ListedNote, type VersionId } from './messages.ts';

const hasher = new Hasher();
const known = new WeakMap<VersionVector, VersionId>();

/**
 * Returns a version's ID, a hash of its version vector. That suffices because equal vectors imply the same lines and
 * title.
 */
export function versionId(vector: VersionVector): VersionId {
  let id = known.get(vector);
  if (id !== undefined) return id;
  for (const writer of [...vector.keys()].sort()) hasher.text(writer).number(vector.get(writer) ?? 0);
  id = hashToHex(hasher.finish()).slice(0, 16);
  known.set(vector, id);
  return id;
}

export function groupOf(note: NoteId): number {
  return Number.parseInt(note.slice(0, 2), 16) % groupCount;
}

/** Returns one hash per bucket of notes, independent of their order. */
export function summaryOf(notes: readonly ListedNote[]): number[] {
  const hashes = new Array<number>(groupCount).fill(0);
  for (const { note, id } of notes) {
    const group = groupOf(note);
    hashes[group] = ((hashes[group] ?? 0) ^ hasher.text(note).text(id).finish()[0]) >>> 0;
  }
  return hashes;
}
