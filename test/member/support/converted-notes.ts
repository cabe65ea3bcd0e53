import { identifyFile } from '../../../src/member/cluster/images/identify-image.ts';
import { FolderNotes } from '../../../src/member/files/import/folder-notes.ts';
import { openSource } from '../../../src/member/files/import/sources/open-source.ts';

/** Returns the texts by title that an import makes of a folder or a ZIP file, and its remarks as sorted lines. */
export async function convertedNotes(path: string, addFile = identifyFile) {
  const source = await openSource(path);
  try {
    const folder = await FolderNotes.read(source);
    const notes: Record<string, string | null> = {};
    for (const { file, title } of folder.notes()) notes[title] = await folder.textOf(file, { addFile });
    folder.remarkUnusedFiles();
    const { images, remarks } = folder.report();
    return { notes, images, remarks: remarks.map((remark) => Object.values(remark).join(' ')).sort() };
  } finally {
    await source.close();
  }
}
