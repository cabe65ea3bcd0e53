import { randomBytes } from 'node:crypto';
import { dirname, join } from 'node:path';
import { nodeFiles } from './file-layer.ts';
import type { FileLayer } from './file-layer.ts';

/**
 * Replaces the content of a file atomically, mode 0600: after a crash, the file has either the old or the new content.
 * An interrupted call may leave a file that ends in `.tmp`.
 */
export async function writeFileDurably(path: string, bytes: Uint8Array, files: FileLayer = nodeFiles): Promise<void> {
  await writeAndRename(path, bytes, files);
  await files.syncDirectory(dirname(path));
}

/** The first half of `writeFileDurably`: the caller must sync the directory next. A failure changes nothing. */
export async function writeAndRename(path: string, bytes: Uint8Array, files: FileLayer): Promise<void> {
  const temporary = await writeTemporary(path, bytes, files);
  try {
    await files.rename(temporary, path);
  } catch (error) {
    await files.remove(temporary).catch(() => undefined); // report the first error
    throw error;
  }
}

/** Writes and syncs a new file next to `path` and returns its name. */
export async function writeTemporary(path: string, bytes: Uint8Array, files: FileLayer): Promise<string> {
  const temporary = `${path}.${randomBytes(6).toString('hex')}.tmp`;
  const file = await files.open(temporary, 'create');
  try {
    try {
      await file.write(bytes, 0);
      // Sync before the rename, or a power cut could leave an empty file under the new name.
      await file.sync();
    } finally {
      await file.close();
    }
  } catch (error) {
    await files.remove(temporary).catch(() => undefined);
    throw error;
  }
  return temporary;
}

/** Creates a directory durably, mode 0700. */
export async function makeDirectoryDurably(path: string, files: FileLayer = nodeFiles): Promise<void> {
  await files.makeDirectory(path);
  await files.syncDirectory(dirname(path));
}

/** Removes the temporary files of interrupted writes. */
export async function removeTemporaries(
  directory: string,
  prefix: string,
  files: FileLayer = nodeFiles,
): Promise<void> {
  for (const name of await files.list(directory)) {
    if (name.startsWith(prefix) && name.endsWith('.tmp')) await files.remove(join(directory, name));
  }
}
