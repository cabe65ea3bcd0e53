import { z } from 'zod';
import { limits } from '../../notes/types.ts';
import { BackupError } from '../../storage/errors.ts';

const name = z.string().min(1).max(1024);
const noteIds = z.array(z.string().max(64)).max(limits.notes).readonly();

const automaticSchema = z.object({
  /** The ID in the app's marker, which all groups of a laptop share. */
  laptop: name,
  /** Tells apart the members of that laptop, without revealing their IDs. */
  member: name,
  /** Orders a member's backups. Dates can be wrong, and log indexes stand still offline. */
  counter: z.int().min(0),
  /** See `seriesTag`. Absent up to release 0.10. */
  series: name.optional(),
  /** The counter of the backup that the data describes the changes since. */
  base: z.int().min(0).optional(),
});

/** An unsent pin or deletion. `index` is the log index at which the laptop last saw the note's pin, or the note, change. */
const unsentCommandSchema = z.object({
  note: z.string().max(64),
  type: z.enum(['pin', 'unpin', 'delete']),
  index: z.int().min(0),
});

const metadataSchema = z.object({
  savedAtMs: z.int().min(0),
  appVersion: z.string().max(100),
  /** The name of the laptop that saved the backup. */
  savedBy: name,
  /** Contains names only, so that nobody can use a backup to act as a member. */
  cluster: z.object({ id: z.string().max(64), name, members: z.array(name).max(1_000).readonly() }),
  notes: z.int().min(0).max(limits.notes),
  /** Absent up to release 0.8. */
  isPrivate: z.boolean().optional(),
  /** Describes what could not be salvaged from corrupt files. Null if nothing is missing. */
  missing: z.array(z.string().max(1_000)).max(100).readonly().nullable(),
  // The rest is absent up to release 0.9.
  /** The notes whose text or title the cluster had not committed yet. */
  unsent: noteIds.optional(),
  /** The notes with committed changes that no other laptop of the cluster had. */
  committedAlone: noteIds.optional(),
  /** This many of the first records (backup-records.ts) are recovered texts. */
  recoveredTexts: z.int().min(0).optional(),
  /** The size of each attachment in this file, by name. */
  attachments: z.record(z.string(), z.int().min(0)).optional(),
  automatic: automaticSchema.optional(),
  /** `drafts` counts the remaining records, and `editor` is the laptop that had them. Absent up to release 0.10. */
  localWork: z
    .object({
      editor: name,
      drafts: z.int().min(0),
      commands: z
        .array(unsentCommandSchema)
        .max(2 * limits.notes)
        .readonly(),
    })
    .optional(),
});

/** The metadata of a backup file, which is stored as JSON in UTF-8. */
export type BackupMetadata = z.infer<typeof metadataSchema>;
export type AutomaticOrigin = z.infer<typeof automaticSchema>;
export type UnsentCommand = z.infer<typeof unsentCommandSchema>;

export function encodeMetadata(metadata: BackupMetadata): Uint8Array {
  return Buffer.from(JSON.stringify(metadataSchema.parse(metadata)));
}

/** Throws BackupError. */
export function decodeMetadata(bytes: Uint8Array): BackupMetadata {
  return decodeBackupJson(bytes, metadataSchema, 'The description of its contents cannot be read.');
}

/** Throws BackupError, without the parser's error, which could quote a note. */
export function decodeBackupJson<T>(bytes: Uint8Array, schema: z.ZodType<T>, problem: string): T {
  try {
    return schema.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
  } catch {
    throw new BackupError('damaged', problem);
  }
}
