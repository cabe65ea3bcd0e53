import { identifyFile } from '../../../src/notebook/attachments/identify-image.ts';
import { FolderNotes } from '../../../src/import-export/import/folder-notes.ts';
import { openSource } from '../../../src/import-export/import/sources/open-source.ts';

/** Converts a folder or ZIP file. Returns the note texts by title, and the import's remarks as sorted lines. */
export async function convertedNotes(path: string, addFile = identifyFile) {
  await using source = await openSource(path);
  const folder = await FolderNotes.read(source);
  const notes: Record<string, string | null> = {};
  for (const { file, title } of folder.notes()) notes[title] = await folder.textOf(file, { addFile });
  folder.remarkUnusedFiles();
  const { images, remarks } = folder.report();
  return { notes, images, remarks: remarks.map((remark) => Object.values(remark).join(' ')).sort() };
}
