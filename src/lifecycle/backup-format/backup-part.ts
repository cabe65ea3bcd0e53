/** Reads one backup file, encrypted or not, without the other files that it may need. */
import type { StoragePorts } from '../../storage/data-directory.ts';
import { BackupError } from '../../storage/errors.ts';
import { maxSnapshotBytes } from '../../storage/snapshot/snapshot-format.ts';
import { unlockWithAnyKey } from './backup-codec.ts';
import { readBackup, skimBackup, type BackupFile } from './backup-file.ts';
import { decodeMetadata, type BackupMetadata } from './backup-metadata.ts';
import { ifDownloaded } from './online-only.ts';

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
export function readPart(path: string, ports: BackupReadingPorts): Promise<BackupPart> {
  return ifDownloaded(path, ports.files, async () => {
    const { codec, files } = await unlockWithAnyKey(path, ports.backupKeys ?? [], ports.files);
    const file = await readBackup(path, { compression: ports.compression, files });
    const metadata = decodeMetadata(file.metadata);
    // The log of a new cluster continues after this index.
    if (file.index < 1 || file.index > maxIndex)
      throw new BackupError('damaged', 'The index of its last entry is invalid.');
    return { file: { ...file, bytes: codec.storedBytes(file.bytes) }, metadata };
  });
}

/** Skips the attachments. Throws like `readPart`. */
export function readMetadata(path: string, ports: BackupReadingPorts): Promise<BackupMetadata> {
  return ifDownloaded(path, ports.files, async () => {
    const { files } = await unlockWithAnyKey(path, ports.backupKeys ?? [], ports.files);
    return decodeMetadata((await skimBackup(path, { files })).metadata);
  });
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
