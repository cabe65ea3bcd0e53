import { createHash } from 'node:crypto';
import { constants } from 'node:fs';
import { link, lstat, open, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { removeTemporaries, writeTemporary } from '../files/durable-file.ts';
import {
  DataDirectoryUnsafeError,
  errorCode,
  IdentityDamagedError,
  NewerFormatError,
  nullIfMissing,
} from '../errors.ts';
import { nodeFiles } from '../files/file-layer.ts';

/**
 * Reads the private key of this member from `identity.key` of a locked data directory. A missing file is created
 * durably with a key from `generate`. `check` throws if a key is unusable.
 *
 * An existing file is never replaced, because a new key makes this laptop another member. Only this account may read
 * the file (mode 0600). A file that belongs to another account and is open to others is rejected.
 *
 *     raftpad identity 1
 *     <key, base64>
 *     <SHA-256 of the two lines above, hex>
 *
 * The checksum is necessary because almost any 32 bytes are a valid Ed25519 key: without it, a flipped bit would
 * silently make this laptop another member.
 *
 * @throws IdentityDamagedError, DataDirectoryUnsafeError, NewerFormatError, I/O errors, without modifying anything
 */
export async function loadIdentity(
  path: string,
  generate: () => Promise<Uint8Array>,
  check: (key: Uint8Array) => Promise<void> | void,
): Promise<Uint8Array> {
  const found = await read(path);
  if (found !== null) {
    const key = parse(path, found);
    try {
      await check(key);
    } catch (error) {
      throw new IdentityDamagedError(path, `the key is not valid (${messageOf(error)})`, error);
    }
    return key;
  }
  const key = await generate();
  await check(key);
  await create(path, Buffer.from(format(key), 'latin1'));
  return key;
}

const formatVersion = 1;
/** Far larger than any key. It stops us from loading a huge unrelated file into memory. */
const maxFileBytes = 64 * 1024;

/** Returns null if the file is missing. */
async function read(path: string): Promise<string | null> {
  // Use lstat, so that a broken symlink is not mistaken for a missing file.
  const stats = await lstat(path).catch(nullIfMissing);
  if (stats === null) return null;
  if (!stats.isFile()) throw new IdentityDamagedError(path, 'the path is not a regular file');
  await using file = await open(path, constants.O_RDONLY);
  await makePrivate(path, file);
  if ((await file.stat()).size > maxFileBytes) throw new IdentityDamagedError(path, 'the file is too long');
  return await file.readFile('latin1');
}

async function makePrivate(path: string, file: FileHandle): Promise<void> {
  if (process.platform === 'win32') return;
  const { mode, uid } = await file.stat();
  if ((mode & 0o077) === 0) return;
  if (uid !== process.getuid?.()) {
    throw new DataDirectoryUnsafeError(
      `${path} belongs to another account and is open to others. Nothing was changed. ` +
        'Make this account its owner, then start Raftpad again.',
    );
  }
  await file.chmod(0o600);
}

function format(key: Uint8Array): string {
  const body = `raftpad identity ${formatVersion}\n${key.toBase64()}\n`;
  return `${body}${checksum(body)}\n`;
}

function parse(path: string, text: string): Uint8Array {
  if (text === '') throw new IdentityDamagedError(path, 'the file is empty');
  const version = Number(/^raftpad identity (\d{1,9})\n/.exec(text)?.[1]);
  const body = /^raftpad identity 1\n[A-Za-z0-9+/]+=*\n/.exec(text)?.[0];
  if (version > formatVersion) throw new NewerFormatError(path, version, formatVersion);
  if (body === undefined || text !== `${body}${checksum(body)}\n`) {
    throw new IdentityDamagedError(path, 'the checksum is wrong');
  }
  return new Uint8Array(Buffer.from(body.split('\n')[1] ?? '', 'base64'));
}

function checksum(body: string): string {
  return createHash('sha256').update(body, 'latin1').digest('hex');
}

async function create(path: string, content: Uint8Array): Promise<void> {
  // Keys left by interrupted attempts were never used, so they are safe to delete.
  await removeTemporaries(dirname(path), `${basename(path)}.`);
  const temporary = await writeTemporary(path, content, nodeFiles);
  try {
    // Unlike a rename, a link never replaces an existing file.
    await link(temporary, path);
  } catch (error) {
    if (!noLinks.has(errorCode(error) ?? '')) throw error;
    await nodeFiles.rename(temporary, path); // the file system has no links, but the lock excludes other members
  } finally {
    await rm(temporary, { force: true });
  }
  await nodeFiles.syncDirectory(dirname(path));
}

const noLinks: ReadonlySet<string> = new Set(['EPERM', 'ENOSYS', 'ENOTSUP', 'EOPNOTSUPP', 'EMLINK']);

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
