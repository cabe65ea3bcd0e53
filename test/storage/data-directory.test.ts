import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { openDataDirectory } from '../../src/storage/data-directory.ts';
import { DataDirectoryInUseError, DataDirectoryUnsafeError } from '../../src/storage/errors.ts';
import { dataFilesIn, isCopyable } from './support/data-files.ts';

let root: string;
let path: string;
const children: ChildProcess[] = [];

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'raftpad-dir-'));
  path = join(root, 'profiles', 'ada');
});
afterEach(async () => {
  await Promise.all(children.splice(0).map(kill));
  rmSync(root, { recursive: true });
});

/** Opens the directory in another process and resolves with its first output. */
async function start(waitMs = 0): Promise<{ child: ChildProcess; says: string }> {
  const script = fileURLToPath(new URL('./support/hold-lock.ts', import.meta.url));
  const child = spawn(process.execPath, ['--experimental-strip-types', '--no-warnings', script, path, String(waitMs)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.push(child);
  const [says] = (await once(createInterface({ input: child.stdout }), 'line')) as [string];
  return { child, says };
}
async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill('SIGKILL');
  await once(child, 'exit');
}
const lockFile = (): string => join(path, 'lock');
const writeLock = (holder: object): void => {
  mkdirSync(path, { recursive: true, mode: 0o700 });
  writeFileSync(
    lockFile(),
    JSON.stringify({ bootId: null, startTicks: null, inode: String(statSync(path).ino), nonce: 'x', ...holder }),
  );
};

describe('a data directory', () => {
  it('is created with its parents, readable only by its owner', { tags: 'posix' }, async () => {
    const directory = await openDataDirectory(path);
    expect(statSync(path).mode & 0o777).toBe(0o700);
    expect(statSync(lockFile()).mode & 0o777).toBe(0o600);
    await directory.release();
    expect(dataFilesIn(path)).toEqual([]);
  });

  it('owned by this account is made private', { tags: 'posix' }, async () => {
    mkdirSync(path, { recursive: true });
    chmodSync(path, 0o755);
    const directory = await openDataDirectory(path);
    expect(statSync(path).mode & 0o777).toBe(0o700);
    await directory.release();
  });

  it('cannot be a file', async () => {
    writeFileSync(join(root, 'file'), '');
    await expect(openDataDirectory(join(root, 'file'))).rejects.toThrow(DataDirectoryUnsafeError);
    await expect(openDataDirectory(join(root, 'file', 'below'))).rejects.toThrow(DataDirectoryUnsafeError);
  });
});

describe('the data directory lock', () => {
  it('records which process holds it', async () => {
    const before = Date.now();
    const directory = await openDataDirectory(path);
    const holder = JSON.parse(readFileSync(lockFile(), 'utf8'));
    expect(holder).toMatchObject({ pid: process.pid, host: hostname() });
    expect(holder.startedAtMs).toBeGreaterThanOrEqual(before);
    await directory.release();
  });

  it('rejects a second open in the same process until it is released', async () => {
    const first = await openDataDirectory(path);
    await expect(openDataDirectory(path)).rejects.toThrow(DataDirectoryInUseError);
    await first.release();
    await first.release();
    const second = await openDataDirectory(path);
    await first.release();
    expect(dataFilesIn(path)).toEqual(['lock']); // a repeated release of the first lock does not remove the second
    await second.release();
  });

  it('held by another process is reported with PID, host and time, and is free immediately after SIGKILL', async () => {
    const { child, says } = await start();
    expect(says).toBe('held');
    const error: unknown = await openDataDirectory(path).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(DataDirectoryInUseError);
    expect((error as DataDirectoryInUseError).holder).toMatchObject({ pid: child.pid, host: hostname() });
    expect((error as DataDirectoryInUseError).message).toMatch(new RegExp(`process ${child.pid} on .* since 20`));
    await kill(child);
    const directory = await openDataDirectory(path);
    await directory.release();
  });

  it('excludes other processes', async () => {
    const directory = await openDataDirectory(path);
    expect((await start()).says).toMatch(new RegExp(`refused: .* in use by process ${process.pid} `));
    await directory.release();
  });

  it('can be waited for', async () => {
    const directory = await openDataDirectory(path);
    const waiting = openDataDirectory(path, { lockWaitMs: 10_000 });
    await directory.release();
    await (await waiting).release();
  });

  it('does not apply to a copy of the directory', async () => {
    const running = await openDataDirectory(path);
    const copy = `${path}-copy`;
    await cp(path, copy, { recursive: true, filter: isCopyable });
    const copied = await openDataDirectory(copy);
    await expect(openDataDirectory(copy)).rejects.toBeInstanceOf(DataDirectoryInUseError);
    await copied.release();
    await running.release();
    await rm(copy, { recursive: true });
  });

  it('goes to exactly one of many concurrent callers, even if a stale lock exists', async () => {
    for (let round = 0; round < 10; round += 1) {
      if (round % 2 === 0) writeLock({ pid: 2 ** 22 + 1, host: hostname(), startedAtMs: 1 });
      const starts = await Promise.allSettled(Array.from({ length: 8 }, () => openDataDirectory(path)));
      const holders = starts.flatMap((start) => (start.status === 'fulfilled' ? [start.value] : []));
      expect(holders).toHaveLength(1);
      await holders[0]!.release();
      expect(dataFilesIn(path)).toEqual([]);
    }
  });

  it('goes to exactly one of several processes that find a stale lock', async () => {
    writeLock({ pid: 2 ** 22 + 1, host: hostname(), startedAtMs: 1 });
    const starts = await Promise.all([start(), start(), start(), start()]);
    expect(starts.filter(({ says }) => says === 'held')).toHaveLength(1);
    expect(starts.filter(({ says }) => says.startsWith('refused'))).toHaveLength(3);
  });

  it('ignores the claim of a dead process', async () => {
    mkdirSync(path, { recursive: true, mode: 0o700 });
    const dead = {
      pid: 2 ** 22 + 1,
      host: hostname(),
      startedAtMs: 1,
      bootId: null,
      startTicks: null,
      inode: String(statSync(path).ino),
      nonce: 'ab',
    };
    writeFileSync(join(path, 'lock.ab.claim'), JSON.stringify(dead));
    const directory = await openDataDirectory(path);
    expect(dataFilesIn(path)).toEqual(['lock']);
    await directory.release();
  });

  it('from before a reboot is stale, even if its PID has been reused', async () => {
    writeLock({ pid: process.ppid, host: hostname(), startedAtMs: Date.now(), bootId: 'another boot' });
    await (await openDataDirectory(path)).release();
  });

  it('of a dead process is stale even if its PID has been reused', { tags: 'linux' }, async () => {
    const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    writeLock({ pid: process.ppid, host: hostname(), startedAtMs: Date.now(), bootId, startTicks: 1 });
    await (await openDataDirectory(path)).release();
  });

  it("is stale if it has this process's PID but predates the process", async () => {
    writeLock({ pid: process.pid, host: hostname(), startedAtMs: 1000 });
    await (await openDataDirectory(path)).release();
  });

  it('with an invalid PID is ignored', async () => {
    writeLock({ pid: 9_073_741_824, host: hostname(), startedAtMs: Date.now() });
    await (await openDataDirectory(path)).release();
  });

  it('from another host is never taken over, and the error says what to do', async () => {
    writeLock({ pid: 2 ** 22 + 1, host: 'elsewhere', startedAtMs: 1 });
    await expect(openDataDirectory(path)).rejects.toThrow(/on elsewhere .*delete .*lock/);
  });

  it('with another host name is taken over on macOS only if the machine is the same', { tags: 'linux' }, async () => {
    const { platform } = process;
    onTestFinished(() => {
      Object.defineProperty(process, 'platform', { value: platform });
      vi.unstubAllEnvs();
    });
    // Linux ignores macOS's exclusive-lock flag, so the open succeeds.
    Object.defineProperty(process, 'platform', { value: 'darwin' });
    writeFileSync(join(root, 'ioreg'), `#!/bin/sh\necho '"IOPlatformUUID" = "'$MACHINE'"'`, { mode: 0o755 });
    vi.stubEnv('PATH', root);
    vi.stubEnv('MACHINE', 'first');
    const directory = await openDataDirectory(path);
    const holder = JSON.parse(readFileSync(lockFile(), 'utf8'));
    await directory.release();
    writeLock({ ...holder, host: 'former-name' });

    vi.stubEnv('MACHINE', 'second');
    await expect(openDataDirectory(path)).rejects.toThrow(DataDirectoryInUseError);
    vi.stubEnv('MACHINE', 'first');
    await (await openDataDirectory(path)).release();
  });

  it.each(['', '{', '{"pid":"x"}'])('is ignored if a power cut left the content %j', async (content) => {
    mkdirSync(path, { recursive: true, mode: 0o700 });
    writeFileSync(lockFile(), content);
    await (await openDataDirectory(path)).release();
  });
});
