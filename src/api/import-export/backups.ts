import { z } from 'zod';
import type { NewlyShared } from '../shared/newly-shared.ts';
import { copyId } from '../notes/copies.ts';
import type { BackupLine } from '../cluster/member-status.ts';
import { name, path, wait } from '../shared/parameters.ts';

export const backupMethods = {
  /**
   * Writes the committed notes into one file. Replaces an existing file, except for another group's backup. Needs no majority.
   * `copy`: as in `notes.export`.
   * `local`: also writes the drafts and waiting changes of the present cluster, as if they were committed.
   * `setAside`: keeps a damaged backup, or the one from which this group was restored, under another name instead of failing.
   */
  'backup.save': z
    .object({ path, copy: copyId.optional(), local: z.boolean().optional(), setAside: z.boolean().optional() })
    .strict(),
  /** Checks every byte of a backup and describes its contents. */
  'backup.inspect': z.object({ path }).strict(),
  /**
   * Creates a cluster, as `create` does, with the notes and their history from a backup. `leave`: a laptop that is in a cluster
   * leaves it, as with the method `leave`, once the new cluster is ready on its disk.
   */
  'backup.restore': z
    .object({
      path,
      clusterName: name.optional(),
      name: name.optional(),
      leave: z.object({ force: z.boolean().optional() }).strict().optional(),
    })
    .strict(),
  /**
   * Adds the notes of a backup to this cluster, except for notes with the same text as an existing one. If another note has
   * the same title, `mark` is appended to the new title. `timeoutMs` applies to each note.
   */
  'backup.import': z.object({ path, mark: z.string().max(40).optional(), ...wait }).strict(),
  /**
   * Creates a new cluster from the readable notes, in the phase `read-only`. Keeps the damaged files, and a backup of the
   * readable notes next to them. On an observer: leaves the cluster, and creates a new one from its notes and drafts.
   */
  'backup.startAnew': z.object({ clusterName: name.optional() }).strict(),
  /**
   * Creates a new cluster from the notes of a copied data directory, in the phase `copied`. The copied files stay. Texts
   * that were not committed there appear in `found.list`.
   */
  'backup.restoreCopied': z.object({ clusterName: name }).strict(),
} as const;

export interface BackupResults {
  /**
   * `index`: the last entry in the backup. `waiting`: the number of edits that no majority has, and
   * that are not in the backup. `missingImages`: the number of images in the notes that this laptop does not have.
   * `keptAs`: the new path of a file that was set aside.
   */
  'backup.save': {
    path: string;
    bytes: number;
    notes: number;
    index: number;
    waiting: number;
    missingImages: number;
    keptAs?: string;
  };
  'backup.inspect': BackupLine;
  'backup.restore': Record<string, never>;
  'backup.import': { imported: number; skipped: number } & NewlyShared;
  'backup.startAnew': { keptIn: string };
  'backup.restoreCopied': Record<string, never>;
}
