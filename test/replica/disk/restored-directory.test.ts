import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type OpenedMember, openMember } from '../../../src/lifecycle/open-member.ts';
import { memberOf } from '../../../src/network/shared/member-id.ts';
import type { LogEntry } from '../../../src/raft/types.ts';
import type { MemberFile } from '../../../src/storage/types.ts';
import { openLogStore } from '../../../src/storage/log/log-store.ts';
import { defaultStateDirectory } from '../../../src/storage/witness.ts';
import { memoryFolder } from '../../support/memory-folder.ts';
import { append, command } from '../../storage/log/log-helpers.ts';
import { isCopyable } from '../../storage/support/data-files.ts';

const thisMachine = (): Promise<string> => Promise.resolve('this machine');
const otherMachine = (): Promise<string> => Promise.resolve('another machine');
const cluster = { id: '00112233445566778899aabbccddeeff', name: 'Field team', introduction: null };
let laptop: string;
let directory: string;
let stateDirectory: string;

beforeEach(() => {
  laptop = mkdtempSync(join(memoryFolder, 'raftpad-opening-'));
  directory = join(laptop, 'data');
  stateDirectory = join(laptop, 'state', 'raftpad');
});
afterEach(() => rmSync(laptop, { recursive: true }));

/** Starts the member in `path` and kills it. Returns its identity and its record. */
async function start(
  path = directory,
  machine = thisMachine,
): Promise<{ readonly member: string; readonly file: MemberFile }> {
  const opened = await openMember(path, 'Ana', { stateDirectory, machine });
  if (opened.record.file.cluster === null && opened.record.file.copied === undefined)
    await opened.record.save({ cluster });
  await opened.directory.release();
  return { member: memberOf(opened.privateKey), file: opened.record.file };
}

async function write({ directory: { logPath }, record }: OpenedMember, entry: LogEntry): Promise<void> {
  const { store } = await openLogStore(logPath, { onSealed: (counter) => record.sealed(counter) });
  await store.write(append(entry));
  await store.close();
}

function copy(): string {
  const path = join(laptop, 'copy');
  cpSync(directory, path, { recursive: true, preserveTimestamps: true, filter: isCopyable });
  return path;
}

describe('A stale copy of a data directory', () => {
  const ways: readonly [string, (from: string) => void][] = [
    [
      'by replacing the directory',
      (from) => {
        rmSync(directory, { recursive: true });
        renameSync(from, directory);
      },
    ],
    [
      'into the existing directory',
      (from) => {
        for (const name of readdirSync(directory)) rmSync(join(directory, name), { recursive: true });
        cpSync(from, directory, { recursive: true, preserveTimestamps: true });
      },
    ],
    [
      'by overwriting the files in place',
      (from) => {
        for (const name of readdirSync(from)) writeFileSync(join(directory, name), readFileSync(join(from, name)));
      },
    ],
  ];
  it.each(ways)('is detected if it was restored %s', async (_way, restoreFrom) => {
    const { member } = await start();
    const older = copy();
    const { file: latest } = await start();
    restoreFrom(older);

    const { member: same, file } = await start();

    expect(same).toBe(member);
    expect(file.restored).toBe(true);
    expect(file.session).toBeGreaterThan(latest.session);
  });

  it('is detected on every startup until the member has handled it', async () => {
    await start();
    const older = copy();
    await start();
    rmSync(directory, { recursive: true });
    renameSync(older, directory);
    await start();
    expect((await start()).file.restored).toBe(true);
  });

  it('is detected if it was made while the member was running', async () => {
    await start();
    const opened = await openMember(directory, 'Ana', { stateDirectory, machine: thisMachine });
    await write(opened, command(1, 1, 'before the copy'));
    const older = copy();
    await write(opened, command(2, 1, 'after the copy'));
    await opened.directory.release();
    rmSync(directory, { recursive: true });
    renameSync(older, directory);
    expect((await start()).file.restored).toBe(true);
  });

  it('gets the current members from the state directory', async () => {
    await start();
    const older = copy();
    const opened = await openMember(directory, 'Ana', { stateDirectory, machine: thisMachine });
    const members = [{ member: 'bo', name: 'Bo', addresses: [] }];
    await opened.record.save({ members, voters: ['bo'], epoch: 3 });
    await opened.directory.release();
    rmSync(directory, { recursive: true });
    renameSync(older, directory);
    expect((await start()).file).toMatchObject({ restored: true, members, voters: ['bo'], epoch: 3 });
  });
});

describe('A data directory that was not restored', () => {
  it('is not reported as restored after a crash between the two writes at startup', async () => {
    await start();
    const entry = join(stateDirectory, readdirSync(stateDirectory)[0]!);
    const older = readFileSync(entry);
    await start();
    writeFileSync(entry, older);
    expect((await start()).file.restored).toBeUndefined();
  });

  it('is not reported as restored merely because switching clusters started a new log', async () => {
    await start();
    const opened = await openMember(directory, 'Ana', { stateDirectory, machine: thisMachine });
    await write(opened, command(1, 1, 'in the first cluster'));
    rmSync(opened.directory.logPath, { recursive: true });
    await (await openLogStore(opened.directory.logPath)).store.close();
    await opened.record.save({ cluster });
    await opened.directory.release();
    expect((await start()).file.restored).toBeUndefined();
  });

  const spoiled: readonly [string, () => void][] = [
    ['is missing', () => rmSync(stateDirectory, { recursive: true })],
    [
      'cannot be written',
      () => {
        rmSync(stateDirectory, { recursive: true });
        writeFileSync(stateDirectory, 'a file'); // permissions would stop neither root nor Windows
      },
    ],
    [
      'is damaged',
      () => {
        for (const name of readdirSync(stateDirectory)) {
          const path = join(stateDirectory, name);
          writeFileSync(path, readFileSync(path, 'utf8').replace(/"session":\d+/, '"session":99'));
        }
      },
    ],
  ];
  it.each(spoiled)('starts normally if the state directory %s', async (_what, spoil) => {
    const { member } = await start();
    spoil();
    const { member: same, file } = await start();
    expect(same).toBe(member);
    expect(file.restored).toBeUndefined();
    expect(file.cluster).toEqual(cluster);
  });

  it('can be moved, even if another directory takes its old path', async () => {
    const { member } = await start();
    const moved = join(laptop, 'moved');
    renameSync(directory, moved);
    mkdirSync(directory);
    const other = await start();
    const same = await start(moved);
    expect(other.member).not.toBe(member);
    expect(same.member).toBe(member);
    expect(same.file).toMatchObject({ cluster });
  });
});

describe('A copy of a data directory', () => {
  it('starts as a new member while the original exists, and does not affect the original', async () => {
    const { member } = await start();
    const other = copy();
    const started = await start(other);
    expect(started.member).not.toBe(member);
    expect(started.file).toMatchObject({ cluster: null, copied: expect.stringContaining('copied-') as string });
    expect((await start(other)).member).toBe(started.member);
    const original = await start();
    expect(original.member).toBe(member);
    expect(original.file.restored).toBeUndefined();
  });

  it('starts as a new member on another machine', async () => {
    const { member } = await start();
    const started = await start(directory, otherMachine);
    expect(started.member).not.toBe(member);
    expect((await start(directory, otherMachine)).member).toBe(started.member);
  });
});

describe('The state directory', () => {
  it("is the platform's default, unless XDG_STATE_HOME is set", () => {
    expect(defaultStateDirectory({ XDG_STATE_HOME: '/home/ana/state' }, 'linux')).toBe(join('/home/ana/state/raftpad'));
    expect(defaultStateDirectory({ XDG_STATE_HOME: 'relative' }, 'linux')).toContain(join('.local/state/raftpad'));
    expect(defaultStateDirectory({}, 'darwin')).toContain(join('Library/Application Support/Raftpad State'));
    expect(defaultStateDirectory({ LOCALAPPDATA: 'C:\\Local' }, 'win32')).toContain('C:\\Local');
  });
});
