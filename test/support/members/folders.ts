import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

export const icon = readFileSync(join(import.meta.dirname, '../../../build/icons/icon.png'));
export const iconAddress = `attachments/${createHash('sha256').update(icon).digest('hex')}.png`;

export type FolderContents = Readonly<Record<string, string | Uint8Array>>;

/** Creates files by their relative paths. Returns `folder`. */
export async function writeFolder(folder: string, files: FolderContents): Promise<string> {
  await mkdir(folder, { recursive: true });
  for (const [file, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, file)), { recursive: true });
    await writeFile(join(folder, file), content);
  }
  return folder;
}

/** Returns the text of each Markdown file by its name. */
export async function markdownIn(folder: string): Promise<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const name of await readdir(folder))
    if (name.endsWith('.md')) texts[name] = await readFile(join(folder, name), 'utf8');
  return texts;
}
