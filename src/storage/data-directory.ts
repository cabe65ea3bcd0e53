import { chmod, mkdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { systemClock, type Clock } from '../system/clock.ts';
import { removeTemporaries } from './files/durable-file.ts';
import { DataDirectoryUnsafeError, errorCode } from './errors.ts';
import { nodeFiles } from './files/file-layer.ts';
import type { FileLayer } from './files/file-layer.ts';
import { acquireLock } from './identity/lock.ts';
import { deleteLastAnswers } from './last-answers-file.ts';
import type { LogStoreOptions } from './log/log-store.ts';
import { threadPoolCompression, type Compression } from './snapshot/compression.ts';
import type { LockHolder } from './types.ts';

/** Everything that storage needs from the operating system. Tests in virtual time replace it. */
export interface StoragePorts {
  readonly files: FileLayer;
  readonly clock: Clock;
  readonly compression: Compression;
}

export const systemStorage: StoragePorts = { files: nodeFiles, clock: systemClock, compression: threadPoolCompression };

/** The folder of one member, locked for this process until `release`. All paths are absolute. */
export interface DataDirectory extends StoragePorts {
  readonly path: string;
  readonly identityPath: string;
  readonly memberFilePath: string;
  readonly logPath: string;
  readonly outboxPath: string;
  /** See `UnsentFile`. */
  readonly unsentPath: string;
  readonly snapshotsPath: string;
  readonly attachmentsPath: string;
  /** Files of clusters that this laptop left. See archive.ts. */
  readonly leftPath: string;
  /** Damaged files. See archive.ts. */
  readonly damagedPath: string;
  /** Recovered text. See `RecoveredTextStore`. */
  readonly recoveredTextsPath: string;
  /** The keys with which this member can read encrypted backups. They are only in memory. */
  readonly backupKeys: Set<string>;
  readonly holder: LockHolder;
  /** True if the member runs without a network, so that its notes must not reach other laptops. */
  readonly isPrivate: boolean;
  readonly logSizes: Pick<LogStoreOptions, 'segmentBytes' | 'spareBytes'>;
  /** Releases the lock. Close the stores first. Idempotent. */
  release(): Promise<void>;
}

export interface DataDirectoryOptions {
  readonly logSizes?: DataDirectory['logSizes'];
  /** Time to wait for another process to release the directory; 0 by default. */
  readonly lockWaitMs?: number;
}

/**
 * Opens and locks a data directory, creating it if necessary with owner-only access (mode 0700). A directory that
 * belongs to another user and is accessible to others is rejected.
 *
 * @throws DataDirectoryInUseError, DataDirectoryUnsafeError
 */
export async function openDataDirectory(
  path: string,
  { lockWaitMs = 0, logSizes = {} }: DataDirectoryOptions = {},
): Promise<DataDirectory> {
  const root = resolve(path);
  await createPrivately(root);
  const lock = await acquireLock(root, { waitMs: lockWaitMs });
  await deleteLastAnswers(root);
  await removeTemporaries(root, 'member.json.');
  return {
    ...pathsIn(root),
    holder: lock.holder,
    isPrivate: false,
    backupKeys: new Set(),
    ...systemStorage,
    logSizes,
    release: () => lock.release(),
  };
}

export function pathsIn(root: string): Pick<DataDirectory, 'path' | Extract<keyof DataDirectory, `${string}Path`>> {
  return {
    path: root,
    identityPath: join(root, 'identity.key'),
    memberFilePath: join(root, 'member.json'),
    logPath: join(root, 'log'),
    outboxPath: join(root, 'outbox'),
    unsentPath: join(root, 'unsent.json'),
    snapshotsPath: join(root, 'snapshots'),
    attachmentsPath: join(root, 'attachments'),
    leftPath: join(root, 'left'),
    damagedPath: join(root, 'damaged'),
    recoveredTextsPath: join(root, 'found'),
  };
}

async function createPrivately(path: string): Promise<void> {
  let firstCreated: string | undefined;
  try {
    firstCreated = await mkdir(path, { recursive: true, mode: 0o700 });
  } catch (error) {
    if (errorCode(error) !== 'EEXIST' && errorCode(error) !== 'ENOTDIR') throw error;
    throw new DataDirectoryUnsafeError(`${path} cannot be the data directory: a file has this name.`);
  }
  if (firstCreated !== undefined) await syncUpTo(path, dirname(firstCreated));
  if (process.platform === 'win32') return; // the profile folder's ACL protects the directory
  const { mode, uid } = await stat(path);
  if ((mode & 0o077) === 0) return;
  if (uid !== process.getuid?.()) {
    throw new DataDirectoryUnsafeError(
      `${path} cannot be the data directory: it belongs to another account and others may enter it. ` +
        'Nothing was changed. Choose another directory, or make this one private (chmod 700).',
    );
  }
  await chmod(path, mode & 0o7700);
}

/** Syncs the directory entries of a new directory and any newly created parents. */
async function syncUpTo(path: string, stop: string): Promise<void> {
  for (let parent = dirname(path); ; parent = dirname(parent)) {
    await nodeFiles.syncDirectory(parent);
    if (parent === stop || parent === dirname(parent)) return;
  }
}
