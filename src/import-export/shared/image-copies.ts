import { lstat, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { attachmentAddress, attachmentsIn } from '../../api/attachments/attachments.ts';
import type { AttachmentReader } from '../../notebook/attachments/attachment-store.ts';
import { writeUserFile } from './user-files.ts';
import { nullIfMissing } from '../../storage/errors.ts';

/**
 * Copies a text's images to the paths that it refers to, relative to `folder`. Nothing is overwritten.
 *
 * @returns the names of the images that this laptop does not have
 */
export async function copyImages(text: string, attachments: AttachmentReader, folder: string): Promise<string[]> {
  const missing: string[] = [];
  for (const name of attachmentsIn(text)) {
    const path = join(folder, attachmentAddress(name));
    if (await exists(path)) continue;
    const content = await attachments.read(name);
    if (content === null) {
      missing.push(name);
      continue;
    }
    // Don't create parent folders, which could recreate the mount point of an unplugged disk.
    if (!(await exists(dirname(path)))) await mkdir(dirname(path));
    await writeUserFile(path, content, { isFromOthers: true });
  }
  return missing;
}

async function exists(path: string): Promise<boolean> {
  return (await lstat(path).catch(nullIfMissing)) !== null;
}
