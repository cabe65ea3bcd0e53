/** Reads one backup file, encrypted or not, without the other files that it may need. */
import type { StoragePorts } from '../storage/data-directory.ts';
import type { FileLayer } from '../storage/files/file-layer.ts';
import { memoryFile } from '../storage/files/memory-file.ts';
import { isEncryptedFile, readWithAnyKey } from '../storage/snapshot/backup-codec.ts';
import { BackupError, readBackup, skimBackup, type BackupFile } from '../storage/snapshot/backup-file.ts';
import { maxSnapshotBytes } from '../storage/snapshot/snapshot-format.ts';
import { decodeMetadata, type BackupMetadata } from './backup-metadata.ts';

export interface BackupReadingPorts extends StoragePorts {
  /** See `DataDirectory.backupKeys`. */
  readonly backupKeys?: Iterable<string>;
}

export interface BackupPart {
  readonly file: BackupFile;
  readonly metadata: BackupMetadata;
}

const maxIndex = 2 ** 48;

/** Checks every byte. Throws BackupError, or a system error if the file is unreadable. */
export async function readPart(path: string, ports: BackupReadingPorts): Promise<BackupPart> {
  const file = await readBackup(path, { compression: ports.compression, files: await decrypted(path, ports) });
  const metadata = decodeMetadata(file.metadata);
  // The log of a new cluster continues after this index.
  if (file.index < 1 || file.index > maxIndex)
    throw new BackupError('damaged', 'The index of its last entry is invalid.');
  return { file, metadata };
}

/** Skips the attachments. Throws like `readPart`. */
export async function readMetadata(path: string, ports: BackupReadingPorts): Promise<BackupMetadata> {
  return decodeMetadata((await skimBackup(path, { files: await decrypted(path, ports) })).metadata);
}

/** Returns all of a file's uncompressed data. Throws like `readPart`. */
export async function dataOf(file: Pick<BackupFile, 'plainBytes' | 'data'>): Promise<Buffer> {
  if (file.plainBytes > maxSnapshotBytes) throw new BackupError('damaged', 'It is larger than any notebook.');
  const data = Buffer.alloc(file.plainBytes);
  let at = 0;
  for await (const chunk of file.data()) {
    data.set(chunk, at);
    at += chunk.length;
  }
  return data;
}

async function decrypted(
  path: string,
  { files, backupKeys = [] }: BackupReadingPorts,
): Promise<Pick<FileLayer, 'open'>> {
  if (!(await isEncryptedFile(path, files))) return files;
  const content = await readWithAnyKey(path, backupKeys, files);
  return { open: () => Promise.resolve(memoryFile(content)) };
}
