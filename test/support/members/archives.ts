import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import type { FolderContents } from './folders.ts';

export function zipOf(files: FolderContents): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [name, content] of Object.entries(files))
    zip.addBuffer(Buffer.from(content), name, {
      compress: name !== 'stored.md',
      mode: name === 'link.md' ? 0o120777 : 0o100644,
    });
  zip.end();
  return buffer(zip.outputStream);
}

/** Returns a file's central directory record, in which the name starts at byte 46. */
export const recordOf = (zip: Buffer, name: string): Buffer => zip.subarray(zip.lastIndexOf(name) - 46);

/** Returns an archive with these raw file names, and without the UTF-8 flag. */
export async function zipWithRawNames(names: readonly Buffer[], text: string): Promise<Buffer> {
  const placeholders = names.map((name, index) => 'xyz'.charAt(index).repeat(name.length));
  const zip = await zipOf(Object.fromEntries(placeholders.map((name) => [`${name}.md`, text])));
  for (const [index, name] of names.entries()) {
    const record = recordOf(zip, `${placeholders[index]}.md`);
    record.writeUInt16LE(0, 8);
    name.copy(record, 46);
  }
  return zip;
}
