import { rm, writeFile } from 'node:fs/promises';
import { renameFile } from '../../src/storage/files/rename.ts';
import { temporaryBeside } from '../../src/storage/files/temporary-names.ts';

/** Saves a file that a person has named. An existing file stays whole if this fails. Throws system errors. */
export async function replaceFile(
  file: string,
  content: Uint8Array | AsyncIterable<string | Uint8Array>,
): Promise<void> {
  const temporary = temporaryBeside(file);
  try {
    await writeFile(temporary, content, { flag: 'wx' });
    await renameFile(temporary, file);
  } finally {
    await rm(temporary, { force: true });
  }
}
