import { rm, writeFile } from 'node:fs/promises';
import { markOrigin } from '../../src/storage/files/origin-mark.ts';
import { renameFile } from '../../src/storage/files/rename.ts';
import { temporaryBeside } from '../../src/storage/files/temporary-names.ts';

/** Saves a file that a person has named. An existing file stays whole if this fails. Throws system errors. */
export async function replaceFile(
  file: string,
  content: Uint8Array | AsyncIterable<string | Uint8Array>,
  { isFromOthers = false } = {},
): Promise<void> {
  const temporary = temporaryBeside(file);
  try {
    await writeFile(temporary, content, { flag: 'wx', flush: true });
    if (isFromOthers) await markOrigin(temporary);
    await renameFile(temporary, file);
  } finally {
    await rm(temporary, { force: true });
  }
}
