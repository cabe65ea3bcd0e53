import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { nodeFiles } from '../../src/storage/files/file-layer.ts';
import { openDataDirectory } from '../../src/storage/data-directory.ts';
import { openLogStore } from '../../src/storage/log/log-store.ts';
import { startSession } from '../../src/storage/identity/member-file.ts';
import { openOutbox } from '../../src/storage/edit-outbox.ts';
import { asLogIndex, asTerm } from '../../src/raft/types.ts';
import {
  archiveCopiedMember,
  hasClusterFiles,
  archiveCluster,
  moveToArchive,
  unusedDamagedPath,
} from '../../src/storage/archive.ts';
import { openSnapshotStore } from '../../src/storage/snapshot/snapshot-store.ts';
import { append, command } from './log/log-helpers.ts';
import { dataFilesIn } from './support/data-files.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'raftpad-left-'));
});
afterEach(() => rmSync(root, { recursive: true }));

const clusterId = '0123456789abcdef0123456789abcdef';
const now = Date.UTC(2026, 10, 22, 3, 0, 11);

describe('leaving a cluster', () => {
  it('moves log and outbox to left/, so that the member can join another cluster', async () => {
    const directory = await openDataDirectory(join(root, 'data'));
    const { store: log } = await openLogStore(directory.logPath);
    await log.write(append(command(1, 1, 'kept')));
    await log.close();
    const outbox = await openOutbox(directory.outboxPath);
    await outbox.put('edit', Uint8Array.of(1));
    await outbox.close();
    expect(await hasClusterFiles(directory)).toBe(true);

    const left = await archiveCluster(directory, clusterId, now);

    expect(left).toBe(join(directory.leftPath, `${clusterId}-20261122T030011Z`));
    expect(await hasClusterFiles(directory)).toBe(false);
    expect((await openLogStore(join(left, 'log'))).restored.entries).toHaveLength(1);
    expect((await openOutbox(join(left, 'outbox'))).entries().size).toBe(1);
    expect((await openLogStore(directory.logPath)).restored.entries).toHaveLength(0);
    await directory.release();
  });

  it('keeps two archives created in the same second', async () => {
    const directory = await openDataDirectory(join(root, 'data'));
    await (await openLogStore(directory.logPath)).store.close();
    const first = await archiveCluster(directory, clusterId, now);
    await (await openLogStore(directory.logPath)).store.close();
    const second = await archiveCluster(directory, clusterId, now);
    expect(second).not.toBe(first);
    expect(readdirSync(first)).toEqual(['log']);
    expect(readdirSync(second)).toEqual(['log']);
    await directory.release();
  });

  it('rejects a cluster ID that is a path', async () => {
    const directory = await openDataDirectory(join(root, 'data'));
    await expect(archiveCluster(directory, '../../x', now)).rejects.toThrow(/not a cluster ID/);
    expect(existsSync(directory.leftPath)).toBe(false);
    await directory.release();
  });
});

describe('archiving a copied member', () => {
  it('moves all files of the member, and can be repeated after a crash', async () => {
    const directory = await openDataDirectory(join(root, 'data'));
    writeFileSync(directory.identityPath, 'key');
    const first = await archiveCopiedMember(directory, now);
    expect(first).toBe(join(directory.leftPath, 'copied-20261122T030011Z'));
    await startSession(directory.memberFilePath, 'Ana');
    await (await openLogStore(directory.logPath)).store.close();
    const second = await archiveCopiedMember(directory, now);
    expect(second).toBe(first);
    expect(readdirSync(first).sort()).toEqual(['identity.key', 'log', 'member.json']);
    expect(dataFilesIn(directory.path)).toEqual(['left', 'lock']);
    await directory.release();
  });
});

describe('archiving damaged files', () => {
  it('moves only the damaged files', async () => {
    const directory = await openDataDirectory(join(root, 'data'));
    await (await openLogStore(directory.logPath)).store.close();
    const { store: snapshots } = await openSnapshotStore(directory.snapshotsPath);
    for (const index of [1, 2]) {
      await snapshots.write({ index: asLogIndex(index), term: asTerm(1) }, new Uint8Array(), [Uint8Array.of(1)]);
    }
    const damaged = join(directory.snapshotsPath, '2-1.snapshot');
    const aside = await unusedDamagedPath(directory, now);
    await moveToArchive(directory, [directory.logPath, damaged], aside);
    expect(aside).toBe(join(directory.damagedPath, '20261122T030011Z'));
    expect(readdirSync(aside).sort()).toEqual(['2-1.snapshot', 'log']);
    expect(readdirSync(directory.snapshotsPath)).toEqual(['1-1.snapshot']);
    expect(existsSync(directory.logPath)).toBe(false);
    await directory.release();
  });

  it('keeps the files of an earlier attempt after a crash', async () => {
    const directory = await openDataDirectory(join(root, 'data'));
    const aside = await unusedDamagedPath(directory, now);
    for (const what of ['damaged', 'unfinished']) {
      mkdirSync(directory.logPath);
      writeFileSync(join(directory.logPath, what), '');
      await moveToArchive(directory, [directory.logPath, directory.snapshotsPath], aside);
    }
    expect(readdirSync(aside).sort()).toEqual(['log', 'log-2']);
    expect(readdirSync(join(aside, 'log'))).toEqual(['damaged']);
    await directory.release();
  });
});

it('freeSpace reports the free and total disk space', async () => {
  const { freeBytes, totalBytes } = await nodeFiles.freeSpace(root);
  expect(freeBytes).toBeGreaterThan(0);
  expect(totalBytes).toBeGreaterThanOrEqual(freeBytes);
});
