import { join } from 'node:path';
import { isAttachmentName } from '../../api/attachments/attachments.ts';
import { messageOf } from '../../rpc/errors.ts';
import { listIfPresent } from '../../storage/archive.ts';
import { errorCode } from '../../storage/errors.ts';
import { makeDirectoryDurably, writeFileDurably } from '../../storage/files/durable-file.ts';
import { readWholeFile, type FileLayer } from '../../storage/files/file-layer.ts';
import { logger } from '../../system/logger.ts';

/**
 * Hard-links or copies the attachments in `from` into `to`, so that either folder can be deleted. Links use no extra
 * space. Safe to repeat after a crash. Errors are only logged, because the originals are kept.
 *
 * @param only defaults to all attachments
 */
export async function linkAttachments(
  files: FileLayer,
  from: string,
  to: string,
  only?: ReadonlySet<string>,
): Promise<void> {
  if (only?.size === 0) return;
  const source = join(from, 'attachments');
  const target = join(to, 'attachments');
  try {
    const present = await listIfPresent(source, files);
    const names = present.filter((name) => only?.has(name) ?? isAttachmentName(name));
    if (names.length === 0) return;
    await makeDirectoryDurably(target, files);
    for (const name of names) await linkOrCopy(files, join(source, name), join(target, name));
    await files.syncDirectory(target);
  } catch (error) {
    logger.error(`some images of ${source} are missing in ${target}: ${messageOf(error)}`);
  }
}

async function linkOrCopy(files: FileLayer, from: string, to: string): Promise<void> {
  const isLinked = await files.link?.(from, to).then(
    () => true,
    (error: unknown) => errorCode(error) === 'EEXIST',
  );
  if (isLinked !== true) await writeFileDurably(to, await readWholeFile(from, files), files);
}
