/**
 * The part of the contract (`contract.ts`) about archived copies. When this laptop leaves a cluster or is removed from it,
 * it keeps a copy of the last notes. People can read, save and delete these copies.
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
  /** Reads a note. The text includes edits of this laptop that no majority had. */
  'copies.read': z.object({ copy: copyId, note: noteId }).strict(),
  /**
   * Deletes a copy permanently. Fails with `copy-not-deleted` or `copy-in-use`; then all of the copy still exists. A copy
   * whose files are gone disappears from the list.
   */
  'copies.delete': z.object({ copy: copyId }).strict(),
} as const;

export interface CopyResults {
  'copies.list': { copies: CopyLine[] };
  'copies.open': CopyState;
  /** `pending`: the ranges of the text that no majority had, as `[from, to]`. */
  'copies.read': { title: string; text: string; pending: readonly (readonly [number, number])[] };
  /** `remainsIn`: a folder with files that could not be deleted yet. The next start deletes them. Null: none remain. */
  'copies.delete': { remainsIn: string | null };
}

export interface CopyLine {
  readonly copy: string;
  readonly clusterId: string;
  readonly clusterName: string;
  /** The name of the laptop that removed this one. Empty: not known. Null: this laptop left by itself. */
  readonly by: string | null;
  /** True if this laptop did not leave, but went over to the recovered cluster (`rejoin`). */
  readonly cameOver: boolean;
  /** Set if the notes came with a copied data directory. `clusterId` is empty if 0.6 or older has detected that copy. */
  readonly copied?: true;
  readonly atMs: number;
  /** The folder with the files of the copy. */
  readonly keptIn: string;
  /** Another folder, with damaged files that the copy is read from too. `copies.delete` keeps that folder. */
  readonly alsoIn: string | null;
}

export interface CopyState extends CopyLine {
  /** `waiting` marks notes with edits that no majority had. */
  readonly notes: readonly NoteLine[];
  /** All entries up to this index were readable. */
  readonly completeUpTo: number;
  /** The last entry that the log is known to have contained. */
  readonly reached: number;
  /** Describes the unreadable parts in English, for experts. */
  readonly missing: readonly string[];
}
