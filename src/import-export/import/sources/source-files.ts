import { posix } from 'node:path';
import type { ImportRemark } from '../../../api/contract.ts';
import { ApiError } from '../../../rpc/errors.ts';
import { normalizeFileName } from '../../shared/file-names.ts';

export interface SourceFile {
  /** Returns null if the file exceeds `maxBytes`. Throws if it is unreadable. */
  read(maxBytes: number): Promise<Buffer | null>;
  modifiedAtMs(): Promise<number>;
}

/** Matches a note file's extension, including the `.md.txt` that Notepad produces when saving `Plan.md`. */
export const markdownExtension = /\.(?:(?:md|markdown)\.txt|md|markdown|txt)\s*$/i;

/** Stops the scan early if someone selects an entire disk. */
export const maxEntries = 100_000;

/**
 * The regular files in a folder or archive that is being imported. Paths are relative and use `/`. Links are resolved
 * against this list rather than the file system, so a note cannot make the import read any other file.
 */
export class SourceFiles implements AsyncDisposable {
  readonly files: ReadonlyMap<string, SourceFile>;
  /** Reports skipped files, and names whose encoding was guessed. */
  readonly remarks: readonly ImportRemark[];
  readonly [Symbol.asyncDispose]: () => Promise<void>;
  readonly #byPath = new Map<string, string>();
  /** The files with each base name, shallowest first. */
  readonly #byName = new Map<string, { readonly file: string; readonly key: string }[]>();

  constructor(
    files: ReadonlyMap<string, SourceFile>,
    remarks: readonly ImportRemark[],
    close = () => Promise.resolve(),
  ) {
    const depths = [...files].map((entry) => ({ entry, depth: entry[0].split('/').length }));
    // Sort the files, so that repeating an import gives the same titles and links regardless of directory order.
    depths.sort((a, b) => a.depth - b.depth || (a.entry[0] < b.entry[0] ? -1 : 1));
    this.files = new Map(depths.map(({ entry }) => entry));
    this.remarks = remarks;
    this[Symbol.asyncDispose] = close;
    for (const file of this.files.keys()) {
      const key = keyOf(file);
      if (!this.#byPath.has(key)) this.#byPath.set(key, file);
      this.#byName.getOrInsert(posix.basename(key), []).push({ file, key });
    }
  }

  /**
   * Resolves a link in the file `from`: relative to that file, then to the root, and finally to the nearest match, as
   * Obsidian does.
   */
  resolve(from: string, target: string): string | null {
    const path = posix.normalize(target.replaceAll('\\', '/'));
    const beside = posix.join(posix.dirname(from), path);
    if (this.files.has(beside)) return beside;
    const key = keyOf(path).replace(/^\//, '');
    const namesakes = this.#byName.get(posix.basename(key));
    if (namesakes === undefined) return null;
    const exact = this.#byPath.get(keyOf(beside)) ?? this.#byPath.get(key);
    if (exact !== undefined) return exact;
    const candidates = namesakes.filter((namesake) => namesake.key.endsWith(`/${key}`));
    for (let folder = posix.dirname(from); folder !== '.'; folder = posix.dirname(folder)) {
      const near = candidates.find(({ file }) => file.startsWith(`${folder}/`));
      if (near !== undefined) return near.file;
    }
    return candidates[0]?.file ?? null;
  }
}

export function tooManyFilesError(): ApiError {
  return new ApiError('too-many-files', 'This folder has too many files. Nothing was imported. Choose a smaller one.');
}

/**
 * Normalises a path for lookup, ignoring case, Unicode composition, and stray spaces around a name or before its
 * extension.
 */
function keyOf(path: string): string {
  return normalizeFileName(path)
    .split('/')
    .map((name) => name.trim().replace(/ +(?=\.\w+$)/, ''))
    .join('/');
}
