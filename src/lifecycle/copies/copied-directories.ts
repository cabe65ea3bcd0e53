import { basename, join } from 'node:path';
import type { MemberRecord } from '../../replica/disk/member-record.ts';
import { messageOf } from '../../rpc/errors.ts';
import { copiedFolders, parseArchiveFolderName, exists } from '../../storage/archive.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { readMemberFile } from '../../storage/identity/member-file.ts';
import type { ArchivedCopyRecord } from '../../storage/types.ts';
import { logger } from '../../system/logger.ts';
import { archivedCopyOfRejoin, maxArchivedCopies } from '../repair/self-repair.ts';

/**
 * Adopts the cluster and archives in each copied data directory as this member's archived copies. This runs at every
 * startup, so it also finds directories that were archived just before a crash, or by an earlier release.
 */
export async function listCopiedDirectories(directory: DataDirectory, record: MemberRecord): Promise<void> {
  const { kept = [] } = record.file;
  const added: ArchivedCopyRecord[] = [];
  for (const path of await copiedFolders(directory)) {
    for (const copy of await copiesNamedIn(path, directory)) {
      const isListed = [...kept, ...added].some(({ folder }) => folder === copy.folder);
      if (!isListed && (await exists(join(directory.leftPath, copy.folder), directory.files))) added.push(copy);
    }
  }
  // Prepend them, because `leaving` and `removed` refer to the last copy.
  if (added.length > 0) await record.save({ kept: [...added, ...kept].slice(-maxArchivedCopies) });
}

async function copiesNamedIn(path: string, directory: DataDirectory): Promise<readonly ArchivedCopyRecord[]> {
  const file = await readMemberFile(join(path, basename(directory.memberFilePath)), directory.files).catch(
    (error: unknown) => {
      logger.error(`the notes in ${path} cannot be listed: ${messageOf(error)}`);
      return null;
    },
  );
  if (file === null) return [];
  const { cluster, repair } = file;
  const earlier = archivedCopyOfRejoin(file).kept ?? file.kept ?? [];
  if (cluster === null) return earlier;
  const folder = basename(path);
  const damaged = repair?.damage ? basename(repair.keptIn) : undefined;
  const atMs = parseArchiveFolderName(folder).copiedAtMs ?? 0;
  return [...earlier, { folder, damaged, clusterName: cluster.name, by: null, atMs }];
}
