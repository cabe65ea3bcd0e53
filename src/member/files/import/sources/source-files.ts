import { posix } from 'node:path';
import type { ImportRemark } from '../../../../api/contract.ts';
import { ApiError } from '../../../errors.ts';
import { comparable } from '../../shared/file-names.ts';

export interface SourceFile {
  /** Returns null for a larger file. Throws if the file is unreadable. */
  read(maxBytes: number): Promise<Buffer | null>;
  modifiedAtMs(): Promise<number>;
  /** Present if the encoding of the path is a guess: the guesses of release 0.3. */
  readonly earlierPaths?: readonly string[] | undefined;
}

/** Notepad adds `.txt` to `Plan.md`. */
export const markdownExtension = /\.(?:(?:md|markdown)\.txt|md|markdown|txt)\s*$/i;

/** Ends the search early if someone chooses a whole disk. */
export const maxEntries = 100_000;

/**
 * The regular files of a folder or an archive to import. Paths are relative and use `/`. Links are resolved in this list instead of
 * on the disk, so a note cannot make the import read any other file.
 */
export class SourceFiles {
  readonly files: ReadonlyMap<string, SourceFile>;
  /** Names the files that were left out, and the names that were guessed. */
  readonly remarks: readonly ImportRemark[];
  readonly close: () => Promise<void>;
  readonly #byPath = new Map<string, string>();
  /** Files near the root come first. */
  readonly #byName = new Map<string, { readonly file: string; readonly key: string }[]>();

  constructor(
    files: ReadonlyMap<string, SourceFile>,
    remarks: readonly ImportRemark[],
    close = () => Promise.resolve(),
  ) {
    const depths = [...files].map((entry) => ({ entry, depth: entry[0].split('/').length }));
    // A repeated import must give the same titles and links, whatever the order on the disk is.
    depths.sort((a, b) => a.depth - b.depth || (a.entry[0] < b.entry[0] ? -1 : 1));
    this.files = new Map(depths.map(({ entry }) => entry));
    this.remarks = remarks;
    this.close = close;
    for (const file of this.files.keys()) {
      const key = keyOf(file);
      if (!this.#byPath.has(key)) this.#byPath.set(key, file);
      const namesakes = this.#byName.get(posix.basename(key)) ?? [];
      this.#byName.set(posix.basename(key), namesakes);
      namesakes.push({ file, key });
    }
  }

  /** Finds the target of a link in the file `from`: beside that file, from the root, or, as Obsidian does, in the nearest folder. */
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

/** Ignores case, the encoding of accents, and stray spaces around a name or before its extension. */
function keyOf(path: string): string {
  return comparable(path)
    .split('/')
    .map((name) => name.trim().replace(/ +(?=\.\w+$)/, ''))
    .join('/');
}
