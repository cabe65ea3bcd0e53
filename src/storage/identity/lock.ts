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
  /** Can be called repeatedly. */
  release(): Promise<void>;
}

export interface LockOptions {
  /** Time to wait for another process to release the lock. */
  readonly waitMs?: number;
}

/**
 * Takes the lock of a data directory. The file `lock` names the process that holds the lock. A lock of a dead process
 * is taken over at once.
 *
 * Node has no flock, and two starting processes that simply replace a dead lock could remove each other's new lock. So
 * each process first writes a claim `lock.<random>.claim` and then looks for others. If another living process has a
 * claim, this process removes its own claim and retries later. The process whose claim came second always sees the
 * first claim, so at most one process continues. Only this process may replace `lock`, by renaming its claim. Claims
 * have unique names, so any process can remove a dead claim at any time.
 *
 * On macOS and Windows, a process cannot be told from a later one with the same PID. There, the holder also keeps the file
 * `lock.open` exclusively open. The system closes the file when the process ends. A shared drive may not enforce this
 * between machines, and the host name can change with the network, so the lock also contains the ID of the machine.
 *
 * A lock of another host (for example in a home directory on a server) is never taken over, because this host cannot
 * see whether the process runs. Processes in different PID namespaces do not see each other either; the desktop app has
 * a second lock for this case.
 *
 * @throws DataDirectoryInUseError, also if this process already holds the lock
 */
export async function takeLock(directory: string, { waitMs = 0 }: LockOptions = {}): Promise<Lock> {
  const path = join(directory, 'lock');
  const deadline = Date.now() + waitMs;
  for (let attempt = 0; ; attempt += 1) {
    const found = await tryTake(directory, path);
    if (found.type === 'taken') return found.lock;
    if (found.type === 'held' && Date.now() >= deadline) throw inUse(directory, path, found.holder);
    if (found.type === 'contended' && attempt >= 500) throw inUse(directory, path, found.holder);
    // Random, so that two processes do not retry at the same time forever.
    await delay(found.type === 'held' ? 50 : 1 + Math.random() * 20);
  }
}

type LockAttempt =
  | { readonly type: 'taken'; readonly lock: Lock }
  | { readonly type: 'held'; readonly holder: LockRecord }
  | { readonly type: 'contended'; readonly holder: LockRecord };

const lockRecord = z.object({
  /** Larger numbers are damage, which the system would not report. */
  pid: z
    .int()
    .min(1)
    .max(2 ** 31 - 1),
  host: z.string(),
  /** Only with an exclusive open. Cloned systems share this ID, so the ID alone does not prove that a lock is dead. */
  machine: z.string().nullable().default(null),
  startedAtMs: z.number(),
  bootId: z.string().nullable(),
  startTicks: z.number().nullable(),
  /** The inode number of the locked directory. In a copied directory, the lock is invalid. */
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

/** @param exclusive proves that no other process of this machine holds the lock. Null: the system cannot prove this */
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
    // The rename makes only complete claims visible. No sync: after a power cut, an empty lock is correctly invalid.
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

/** Returns the claim of another living process, and removes claims of dead ones. */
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

/** Returns null if the lock is missing or unreadable. Living processes only create complete locks. */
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

/** Both IDs stay the same if the laptop is renamed. */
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
 * The flags with which an opened file is locked for other processes, from libuv (`UV_FS_O_EXLOCK`). Node has no names for
 * them. O_NONBLOCK (4) makes macOS report an error instead of waiting.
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
