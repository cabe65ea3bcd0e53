/** The desktop shell's small JSON files (settings, window bounds). A corrupt file never prevents startup. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { z } from 'zod';
import { renameFileSync } from '../src/storage/files/rename.ts';
import { replacePrivateFileSync } from '../src/storage/files/replace-file.ts';

export type JsonFile<T> =
  | { readonly type: 'read'; readonly value: T }
  | { readonly type: 'missing' }
  /** An I/O or permission error. The file may be intact, so overwrite it only if it is a cache. */
  | { readonly type: 'unreadable'; readonly reason: string }
  /** The damaged file was moved to `keptAt`, or stays in place if `keptAt` is null. */
  | { readonly type: 'damaged'; readonly reason: string; readonly keptAt: string | null };

export function readJsonFile<T>(file: string, schema: z.ZodType<T>): JsonFile<T> {
  let text: string;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    if (isMissing(error)) return { type: 'missing' };
    return { type: 'unreadable', reason: String(error) };
  }
  try {
    return { type: 'read', value: schema.parse(JSON.parse(text)) };
  } catch (error) {
    return { type: 'damaged', reason: String(error), keptAt: setAside(file) };
  }
}

/** Replaces the file atomically: after a crash, either the old or the new content is there. */
export function writeJsonFile(file: string, value: unknown): void {
  // On Windows, `mkdirSync` fails for the root of a drive.
  if (!existsSync(path.dirname(file))) mkdirSync(path.dirname(file), { recursive: true });
  replacePrivateFileSync(file, `${JSON.stringify(value, null, 2)}\n`);
}

function setAside(file: string): string | null {
  const keptAt = `${file}.damaged`;
  try {
    renameFileSync(file, keptAt);
    return keptAt;
  } catch {
    return null;
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}
