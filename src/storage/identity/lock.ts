import { randomBytes } from 'node:crypto';
import { constants } from 'node:fs';
import { open, readdir, readFile, rm, stat, writeFile, type FileHandle } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { z } from 'zod';
import { DataDirectoryInUseError, errorCode } from '../errors.ts';
import { renameFile } from '../files/rename.ts';
import { hashedMachineId } from './machine-id.ts';
import { isAlive, ownProcessIdentity } from './process-identity.ts';
import type { LockHolder } from '../types.ts';

export interface Lock {
  readonly holder: LockHolder;
  /** Releases the lock. Idempotent. */
  release(): Promise<void>;
}

export interface LockOptions {
  /** Time to wait for another process to release the lock. */
  readonly waitMs?: number;
}

/**
 * Locks a data directory. The `lock` file identifies the holder, and a dead process's lock is taken over immediately.
 *
 * Node has no flock, and two processes that simply replaced a stale lock could delete each other's new one. So each
 * process first writes a claim, `lock.<random>.claim`, and then looks for other claims. If it finds one from a live
 * process, it withdraws its own and retries later. The second claimant always sees the first, so at most one proceeds
 * to rename its claim to `lock`. Claims have unique names, so anyone can safely remove a stale one.
 *
 * On macOS and Windows we cannot detect PID reuse, so the holder also opens `lock.open` exclusively, and the system
 * closes it when the process exits. A network drive may not enforce this across machines, and the host name can change
 * with the network, so the lock also records the machine ID.
 *
 * A lock held by another host (in a networked home directory, for example) is never taken over, because we cannot tell
 * whether its process is still running. Processes in different PID namespaces cannot see each other either, so the
 * desktop app has a second lock for that case.
 *
 * @throws DataDirectoryInUseError, even if this process is the holder
 */
export async function acquireLock(directory: string, { waitMs = 0 }: LockOptions = {}): Promise<Lock> {
  const path = join(directory, 'lock');
  const deadline = Date.now() + waitMs;
  for (let attempt = 0; ; attempt += 1) {
    const found = await tryTake(directory, path);
    if (found.type === 'taken') return found.lock;
    if (found.type === 'held' && Date.now() >= deadline) throw inUse(directory, path, found.holder);
    if (found.type === 'contended' && attempt >= 500) throw inUse(directory, path, found.holder);
    // Add jitter, so that two processes do not keep colliding.
    await delay(found.type === 'held' ? 50 : 1 + Math.random() * 20);
  }
}

type LockAttempt =
  | { readonly type: 'taken'; readonly lock: Lock }
  | { readonly type: 'held'; readonly holder: LockRecord }
  | { readonly type: 'contended'; readonly holder: LockRecord };

const lockRecord = z.object({
  /** A larger PID can only be corruption, which the system would not report. */
  pid: z
    .int()
    .min(1)
    .max(2 ** 31 - 1),
  host: z.string(),
  /**
   * Only set if `lock.open` was opened exclusively. Cloned systems share this ID, so it cannot prove on its own that a
   * lock is stale.
   */
  machine: z.string().nullable().default(null),
  startedAtMs: z.number(),
  bootId: z.string().nullable(),
  startTicks: z.number().nullable(),
  /** The locked directory's inode number, which invalidates the lock if the directory is copied. */
  inode: z.string(),
  /** Identifies this lock among all others. */
  nonce: z.string(),
});
type LockRecord = z.infer<typeof lockRecord>;

async function tryTake(directory: string, path: string): Promise<LockAttempt> {
  const { ino } = await stat(directory, { bigint: true });
  const inode = String(ino);
  const own: LockRecord = {
    ...(await ownProcessIdentity()),
    host: hostname(),
    machine: null,
    startedAtMs: Date.now(),
    inode,
    nonce: randomBytes(12).toString('hex'),
  };
  const exclusive = await openExclusively(`${path}.open`);
  // The other process may not have written its lock yet.
  if (exclusive === 'in use') return { type: 'held', holder: (await readLock(path)) ?? own };
  let attempt: LockAttempt | null = null;
  try {
    const machine = exclusive === null ? null : await hashedMachineId();
    attempt = await replaceDeadLock(directory, path, { ...own, machine }, exclusive);
    return attempt;
  } finally {
    if (attempt?.type !== 'taken') await exclusive?.close();
  }
}

/** @param exclusive proof that no other local process holds the lock, or null if the system cannot provide it */
async function replaceDeadLock(
  directory: string,
  path: string,
  own: LockRecord,
  exclusive: FileHandle | null,
): Promise<LockAttempt> {
  const { inode } = own;
  const isHeld = async (holder: LockRecord): Promise<boolean> => {
    if (holder.inode !== inode) return false; // the lock was copied
    if (!isSameMachine(holder, own)) return true;
    return exclusive === null && (await isAlive(holder, holder.startedAtMs));
  };
  const current = await readLock(path);
  if (current !== null && (await isHeld(current))) return { type: 'held', holder: current };
  const claim = `${path}.${own.nonce}.claim`;
  try {
    // Write and then rename, so that a partial claim is never visible. No sync is needed, because a lock left empty by
    // a power cut is rightly treated as invalid.
    await writeFile(`${claim}.new`, `${JSON.stringify(own)}\n`, { flag: 'wx', mode: 0o600 });
    await renameFile(`${claim}.new`, claim);
    const rival = await otherClaim(directory, claim, isHeld);
    if (rival !== null) return { type: 'contended', holder: rival };
    const holder = await readLock(path); // again, because another process may have taken the lock before the search for claims
    if (holder !== null && (await isHeld(holder))) return { type: 'held', holder };
    await renameFile(claim, path);
    return { type: 'taken', lock: new HeldLock(path, own, exclusive) };
  } finally {
    await rm(claim, { force: true });
    await rm(`${claim}.new`, { force: true });
  }
}

/** Returns another live process's claim, if any, and removes stale claims. */
async function otherClaim(
  directory: string,
  own: string,
  isHeld: (claim: LockRecord) => Promise<boolean>,
): Promise<LockRecord | null> {
  for (const name of await readdir(directory)) {
    const path = join(directory, name);
    if (!/^lock\.[0-9a-f]+\.claim$/.test(name) || path === own) continue;
    const claim = await readLock(path);
    if (claim !== null && (await isHeld(claim))) return claim;
    await rm(path, { force: true });
  }
  return null;
}

/** Returns null if the lock is missing or malformed. A live process's lock is always complete. */
async function readLock(path: string): Promise<LockRecord | null> {
  let text: string;
  try {
    text = await readFile(path, 'utf8');
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return null;
    throw error;
  }
  try {
    return lockRecord.parse(JSON.parse(text));
  } catch {
    return null;
  }
}

/**
 * Whether two locks come from the same machine. Unlike the host name, the boot ID and machine ID survive renaming the
 * laptop.
 */
function isSameMachine({ host, bootId, machine }: LockRecord, own: LockRecord): boolean {
  return (
    host === own.host || (bootId !== null && bootId === own.bootId) || (machine !== null && machine === own.machine)
  );
}

function inUse(directory: string, path: string, { pid, host, startedAtMs }: LockRecord): DataDirectoryInUseError {
  const advice =
    host === hostname()
      ? 'Close that one first, or start this one with another profile.'
      : `If Raftpad no longer runs there, or if ${host} is the former name of this laptop, delete ${path}.`;
  return new DataDirectoryInUseError(directory, { pid, host, startedAtMs }, advice);
}

/**
 * libuv's flags for opening a file exclusively (`UV_FS_O_EXLOCK`), which Node has no constants for. O_NONBLOCK (4)
 * makes macOS fail instead of waiting.
 */
const exclusiveFlags: Partial<Readonly<Record<NodeJS.Platform, number>>> = { darwin: 0x20 | 4, win32: 0x1000_0000 };
const inUseErrors: ReadonlySet<string | null> = new Set(['EAGAIN', 'EWOULDBLOCK', 'EBUSY']);

/** Returns null if the system or the file system does not support this. */
async function openExclusively(path: string): Promise<FileHandle | 'in use' | null> {
  const flags = exclusiveFlags[process.platform];
  if (flags === undefined) return null;
  try {
    return await open(path, constants.O_RDWR | constants.O_CREAT | flags, 0o600);
  } catch (error) {
    if (inUseErrors.has(errorCode(error))) return 'in use';
    if (errorCode(error) === 'ENOTSUP') return null;
    throw error;
  }
}

class HeldLock implements Lock {
  readonly holder: LockHolder;
  readonly #path: string;
  readonly #nonce: string;
  readonly #exclusive: FileHandle | null;
  #released: Promise<void> | null = null;

  constructor(path: string, { pid, host, startedAtMs, nonce }: LockRecord, exclusive: FileHandle | null) {
    this.holder = { pid, host, startedAtMs };
    this.#path = path;
    this.#nonce = nonce;
    this.#exclusive = exclusive;
  }

  release(): Promise<void> {
    this.#released ??= this.#remove();
    return this.#released;
  }

  async #remove(): Promise<void> {
    // The user may have deleted the lock and started another member, which then owns the file.
    if ((await readLock(this.#path))?.nonce === this.#nonce) await rm(this.#path, { force: true });
    await this.#exclusive?.close();
  }
}
