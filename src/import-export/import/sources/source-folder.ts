import { lstat, open, opendir, realpath } from 'node:fs/promises';
import { basename, join, posix } from 'node:path';
import type { ImportRemark } from '../../../api/contract.ts';
import { ApiError } from '../../../rpc/errors.ts';
import { errorCode } from '../../../storage/errors.ts';
import { descriptorShortage } from '../../../storage/files/descriptor-shortage.ts';
import { readUserFile } from '../../shared/user-files.ts';
import { maxEntries, SourceFiles, tooManyFilesError, type SourceFile } from './source-files.ts';

/**
 * Lists a folder's files without following symbolic links. Throws ApiError `too-many-files`, or a system error if
 * `root` is unreadable.
 */
export async function listFolder(root: string): Promise<SourceFiles> {
  const files = new Map<string, SourceFile>();
  const leftOut: ImportRemark[] = [];
  const folders = [''];
  for (const folder of folders) {
    try {
      for await (const entry of await descriptorShortage.waitOut(() => opendir(join(root, folder)))) {
        const file = posix.join(folder, entry.name);
        if (entry.name.startsWith('.') || entry.name === '__MACOSX') leftOut.push({ kind: 'hidden', file });
        else if (entry.isSymbolicLink()) leftOut.push({ kind: 'symbolic-link', file });
        else if (entry.isDirectory()) folders.push(file);
        else if (entry.isFile()) files.set(file, fileAt(join(root, file)));
        else leftOut.push({ kind: 'other-file', file });
        if (files.size + leftOut.length + folders.length > maxEntries) throw tooManyFilesError();
      }
    } catch (error) {
      if (folder === '' || error instanceof ApiError || errorCode(error) === null) throw error;
      leftOut.push({ kind: 'unreadable', file: folder });
    }
  }
  return new SourceFiles(files, leftOut);
}

/** Lists a single file. A symbolic link is followed, because the user chose it explicitly. Throws system errors. */
export async function listOneFile(path: string): Promise<SourceFiles> {
  // In a folder, an unreadable file only causes a remark. On its own, it should fail the import.
  await (await open(path)).close();
  return new SourceFiles(new Map([[basename(path), fileAt(await realpath(path))]]), []);
}

function fileAt(path: string): SourceFile {
  return { read: (maxBytes) => readUserFile(path, maxBytes), modifiedAtMs: async () => (await lstat(path)).mtimeMs };
}
