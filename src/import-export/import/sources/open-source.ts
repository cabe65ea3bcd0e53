import { stat } from 'node:fs/promises';
import { listArchive } from './source-archive.ts';
import { markdownExtension, type SourceFiles } from './source-files.ts';
import { listFolder, listOneFile } from './source-folder.ts';

/** Lists a folder, a text file or a ZIP file. The caller must close the result. Throws ApiError or system errors. */
export async function openSource(path: string): Promise<SourceFiles> {
  if (!(await stat(path)).isFile()) return listFolder(path);
  return markdownExtension.test(path) ? listOneFile(path) : listArchive(path);
}
