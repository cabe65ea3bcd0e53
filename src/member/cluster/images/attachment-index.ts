/**
 * `attachments/index.json` spares a start from reading all files. The index may be outdated or missing: the files
 * themselves are the truth, and a lost entry only delays a deletion.
 */
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileDurably } from '../../../storage/files/durable-file.ts';
import { readWhole, type FileLayer } from '../../../storage/files/file-layer.ts';
import type { Attachment } from './identify-image.ts';

export interface AttachmentMarks {
  /** True once a majority had the attachment. */
  readonly isConfirmed: boolean;
  /** The time at which this laptop noticed that nothing refers to the attachment. Null: in use, or not checked yet. */
  readonly unusedSinceMs: number | null;
  /** The log entry that emptied the last note with the attachment from the bin. See `ImageRelease`. */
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
    unusedSinceMs: z.int().nullable(),
    releasedIndex: size.optional(),
  });
  try {
    const text = Buffer.from(await readWhole(indexIn(folder), files)).toString('utf8');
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
