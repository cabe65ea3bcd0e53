/** Atomic writes outside the data directory, where the umask decides who may read a file. */
import { rmSync, writeFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { markOrigin } from './origin-mark.ts';
import { renameFile, renameFileSync } from './rename.ts';
import { temporaryPathBeside } from './temporary-names.ts';
import { syncUserFolder } from './user-folders.ts';

export interface ReplaceOptions {
  /** Whether to mark the file as a download, because other people wrote its content. */
  readonly isFromOthers?: boolean;
  /** Pass false to sync the folder once for many files. Until then, a power cut can undo the replacement. */
  readonly syncsFolder?: boolean;
  /** Called just before the rename. Return false to leave the existing file in place. */
  readonly mayReplace?: () => Promise<boolean>;
  /** An unused path in the same folder. */
  readonly temporary?: string;
}

/**
 * Resolves once the file is on the disk, to whether it was replaced. After an error or a crash, it has either the old
 * or the new content.
 */
export async function replaceFile(
  file: string,
  content: string | Uint8Array | AsyncIterable<string | Uint8Array>,
  { isFromOthers = false, syncsFolder = true, mayReplace, temporary = temporaryPathBeside(file) }: ReplaceOptions = {},
): Promise<boolean> {
  try {
    await writeFile(temporary, content, { flag: 'wx', flush: true });
    if (isFromOthers) await markOrigin(temporary);
    const isAllowed = (await mayReplace?.()) ?? true;
    await (isAllowed ? renameFile(temporary, file) : rm(temporary));
    if (isAllowed && syncsFolder) await syncUserFolder(dirname(file));
    return isAllowed;
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => undefined); // report the first error
    throw error;
  }
}

/** Only the owner can read the file. */
export function replacePrivateFileSync(file: string, content: string | Uint8Array): void {
  const temporary = temporaryPathBeside(file);
  try {
    writeFileSync(temporary, content, { flag: 'wx', flush: true, mode: 0o600 });
    renameFileSync(temporary, file);
  } finally {
    rmSync(temporary, { force: true });
  }
}
