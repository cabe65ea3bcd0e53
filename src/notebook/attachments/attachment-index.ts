/**
 * `attachments/index.json` avoids reading every file at startup. It may be stale or missing: the files are the source
 * of truth, and a lost entry only delays a deletion.
 */
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileDurably } from '../../storage/files/durable-file.ts';
import { readWholeFile, type FileLayer } from '../../storage/files/file-layer.ts';
import type { Attachment } from './identify-image.ts';

export interface AttachmentMarks {
  /** True once a majority has stored the attachment. That can be this laptop alone. */
  readonly isConfirmed: boolean;
  /** Another member that is known to have it, or null. Absent up to release 0.10. */
  readonly otherHolder?: string | null | undefined;
  /** When this laptop found the attachment to be unreferenced, or null if it is in use or has not been checked. */
  readonly unusedSinceMs: number | null;
  /** When it was last found to be unreferenced. Absent up to release 0.9. */
  readonly checkedAtMs?: number | undefined;
  /** The log index at which the last note using the attachment was permanently deleted. See `AttachmentRelease`. */
  readonly releasedIndex?: number | undefined;
}

export interface StoredAttachment extends Attachment, AttachmentMarks {}

export async function readIndex(folder: string, files: FileLayer): Promise<Map<string, StoredAttachment>> {
  const size = z.int().nonnegative();
  const entry = z.object({
    name: z.string(),
    bytes: size,
    width: size,
    height: size,
    isConfirmed: z.boolean(),
    otherHolder: z.string().nullable().optional(),
    unusedSinceMs: z.int().nullable(),
    checkedAtMs: z.int().optional(),
    releasedIndex: size.optional(),
  });
  try {
    const text = Buffer.from(await readWholeFile(indexIn(folder), files)).toString('utf8');
    const entries = z.array(entry).parse(JSON.parse(text));
    return new Map(entries.map((each) => [each.name, each]));
  } catch {
    return new Map();
  }
}

export function writeIndex(folder: string, entries: readonly StoredAttachment[], files: FileLayer): Promise<void> {
  return writeFileDurably(indexIn(folder), Buffer.from(JSON.stringify(entries)), files);
}

const indexIn = (folder: string): string => join(folder, 'index.json');
