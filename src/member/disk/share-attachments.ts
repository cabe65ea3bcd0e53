import { copyFile, link } from 'node:fs/promises';
import { join } from 'node:path';
import { isAttachmentName } from '../../api/attachments/attachments.ts';
import { listIfPresent } from '../../storage/archive.ts';
import { errorCode } from '../../storage/errors.ts';
import { makeDirectoryDurably } from '../../storage/files/durable-file.ts';
import { nodeFiles } from '../../storage/files/file-layer.ts';
import { messageOf } from '../errors.ts';

/**
 * Gives the folder `to` its own names for the attachments of the folder `from`, so that either folder can be deleted.
 * Hard links need no disk space. Can be repeated after a crash. Only logs errors, because the originals are kept.
 *
 * @param only absent: all attachments
 */
export async function shareAttachments(from: string, to: string, only?: ReadonlySet<string>): Promise<void> {
  if (only?.size === 0) return;
  const [source, target] = [join(from, 'attachments'), join(to, 'attachments')];
  try {
    const present = await listIfPresent(source, nodeFiles);
    const names = present.filter((name) => only?.has(name) ?? isAttachmentName(name));
    if (names.length === 0) return;
    await makeDirectoryDurably(target);
    for (const name of names) await linkOrCopy(join(source, name), join(target, name));
    await nodeFiles.syncDirectory(target);
  } catch (error) {
    console.error(`raftpad: some images of ${source} are missing in ${target}: ${messageOf(error)}`);
  }
}

async function linkOrCopy(from: string, to: string): Promise<void> {
  try {
    await link(from, to);
  } catch (error) {
    if (errorCode(error) !== 'EEXIST') await copyFile(from, to);
  }
}
