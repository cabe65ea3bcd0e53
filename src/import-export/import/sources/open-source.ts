import { stat } from 'node:fs/promises';
import { ApiError } from '../../../rpc/errors.ts';
import { listArchive } from './source-archive.ts';
import { markdownExtension, type SourceFiles } from './source-files.ts';
import { listFolder, listOneFile } from './source-folder.ts';

/** Lists a folder, a text file or a ZIP file. The caller must dispose of the result. Throws ApiError or system errors. */
export async function openSource(path: string): Promise<SourceFiles> {
  if (!(await stat(path)).isFile()) return listFolder(path);
  if (/\.[ct]sv$/i.test(path))
    throw new ApiError(
      'invalid-request',
      'A CSV file can only be imported as part of a Notion export. Nothing was imported. To make a table from it, copy its cells in a spreadsheet and paste them into a note.',
    );
  return markdownExtension.test(path) ? listOneFile(path) : listArchive(path);
}
