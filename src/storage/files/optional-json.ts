import type { z } from 'zod';
import { logger } from '../../system/logger.ts';
import { nullIfMissing } from '../errors.ts';
import { readWholeFile, type FileLayer } from './file-layer.ts';

/**
 * Reads a JSON file that a member can do without. Returns null if the file is missing or its content is invalid.
 *
 * @throws I/O errors, because the caller would otherwise overwrite an intact file
 */
export async function readOptionalJson<T>(path: string, schema: z.ZodType<T>, files: FileLayer): Promise<T | null> {
  const bytes = await readWholeFile(path, files).catch(nullIfMissing);
  if (bytes === null) return null;
  try {
    return schema.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
  } catch {
    // Do not log the parser's error, which could quote a secret or a note.
    logger.warn(`${path} is damaged and was ignored`);
    return null;
  }
}
