/**
 * Archived copies. When this laptop leaves a cluster or is removed from it, it keeps a copy of the notes as they last
 * were, which the user can read, export or delete.
 */
import { z } from 'zod';
import type { NoteLine } from './notes.ts';
import { none, noteId } from '../shared/parameters.ts';

export const copyId = z.string().regex(/^[0-9A-Za-z-]{1,120}$/, 'the id of a copy');

export const copyMethods = {
  /** Lists the copies, newest first. */
  'copies.list': none,
  /**
   * Reads a copy from disk. This takes a moment for a large one. Damaged files are not an error: the result contains the
   * readable notes and describes the `missing` parts. Fails with `copy-unreadable` if the files are gone.
   */
  'copies.open': z.object({ copy: copyId }).strict(),
  /** Reads a note, including this laptop's uncommitted edits. */
  'copies.read': z.object({ copy: copyId, note: noteId }).strict(),
  /**
   * Deletes a copy permanently. If it fails with `copy-not-deleted` or `copy-in-use`, the copy is left intact. A copy
   * whose files are already gone is removed from the list.
   */
  'copies.delete': z.object({ copy: copyId }).strict(),
  /**
   * Removes notes from the copies of a cluster, and hides their recovered text. The app passes on the result of
   * `bin.erased` from another of its members that is in that cluster. Fails with `file-unwritable`.
   */
  'copies.erase': z
    .object({
      clusterId: z.string().min(1).max(200),
      notes: z.array(z.object({ note: noteId, erasedBy: z.string().max(200) }).strict()).max(1_000_000),
    })
    .strict(),
} as const;

export interface CopyResults {
  'copies.list': { copies: CopyLine[] };
  'copies.open': CopyState;
  /** `pending` lists the uncommitted ranges of the text, as `[from, to]`. */
  'copies.read': { title: string; text: string; pending: readonly (readonly [number, number])[] };
  /** `remainsIn` is the folder holding any files that could not be deleted yet. They are deleted at the next startup. */
  'copies.delete': { remainsIn: string | null };
  'copies.erase': Record<string, never>;
}

export interface CopyLine {
  readonly copy: string;
  readonly clusterId: string;
  readonly clusterName: string;
  /** The name of the laptop that removed this one. Empty if unknown, or null if this laptop left voluntarily. */
  readonly by: string | null;
  /** Whether this laptop rejoined a recovered cluster (`rejoin`), as opposed to leaving. */
  readonly cameOver: boolean;
  /**
   * Set if the notes came from a copied data directory. `clusterId` is empty if the copy was detected by 0.6 or
   * earlier.
   */
  readonly copied?: true;
  readonly atMs: number;
  /** The folder containing the copy's files. */
  readonly keptIn: string;
  /** A second folder, containing corrupt files that the copy also reads from. `copies.delete` leaves it in place. */
  readonly alsoIn: string | null;
}

export interface CopyState extends CopyLine {
  /** `waiting` marks notes with uncommitted edits. */
  readonly notes: readonly NoteLine[];
  /** All entries up to this index were readable. */
  readonly completeUpTo: number;
  /** The last entry that the log is known to have contained. */
  readonly reached: number;
  /** A technical description of the unreadable parts, in English. */
  readonly missing: readonly string[];
}
