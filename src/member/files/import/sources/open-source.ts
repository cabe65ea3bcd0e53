import { stat } from 'node:fs/promises';
import { listArchive } from './source-archive.ts';
import type { SourceFiles } from './source-files.ts';
import { listFolder } from './source-folder.ts';

/** Lists a folder or a ZIP file. The caller must close the result. Throws ApiError, and errors of the system. */
export async function openSource(path: string): Promise<SourceFiles> {
  return (await stat(path)).isFile() ? listArchive(path) : listFolder(path);
}
