import fs, { readdir, rename, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { MirrorFiles, type MirroredText } from '../../../src/import-export/mirror/mirror-files.ts';
import { MirrorLedger } from '../../../src/import-export/mirror/mirror-ledger.ts';
import { claimFolder } from '../../../src/import-export/mirror/mirror-marker.ts';
import { nodeFiles } from '../../../src/storage/files/file-layer.ts';
import { icon, iconAddress, markdownIn, writeFolder } from '../../support/members/folders.ts';
import { Laptops } from '../../support/members/harness.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

/** The user's own files. One has the same title and text as a note. */
const own = { 'Plan.md': 'one', 'draft.tmp': 'mine' };

/** Starts a mirror as a member does. The ledger is next to the folder. */
async function withMirror(folder: string, use: (files: MirrorFiles) => Promise<void>): Promise<void> {
  const ledger = await MirrorLedger.open(`${folder} ledger`);
  try {
    const folderId = await claimFolder(folder, 'Ana', ledger);
    const settings = { folder, folderId, clusterId: 'camp', untitled: '', isOn: true };
    await ledger.configure(settings);
    const files = new MirrorFiles(settings, ledger);
    await files.checkLeftovers();
    await use(files);
  } finally {
    await ledger.close();
  }
}

const copyIcon = (files: MirrorFiles) => files.copyImages(`![](${iconAddress})`, { read: () => Promise.resolve(icon) });

async function write(files: MirrorFiles, ...texts: MirroredText[]): Promise<void> {
  if ((await files.write(texts)).size > 0) throw new Error('A write died.');
}

async function editNotes(files: MirrorFiles): Promise<void> {
  await write(files, { note: 'a', stem: 'Plan', text: 'one' });
  await write(files, { note: 'a', stem: 'Plan', text: 'two' }, { note: 'b', stem: 'Costs', text: 'x' });
  await copyIcon(files);
  await write(files, { note: 'a', stem: 'Trip', text: 'three' });
  await files.remove('b');
}

/** Calls `before` with the number of each step that reads or changes the folder, or changes the ledger. */
async function stepByStep(run: () => Promise<void>, before: (step: number) => Promise<void>): Promise<number> {
  let steps = 0;
  const watch = <K extends string>(owner: Record<K, (...args: never[]) => Promise<unknown>>, ...names: K[]): void => {
    const methods: Record<string, (...args: never[]) => Promise<unknown>> = owner;
    for (const name of names) {
      const real = owner[name];
      vi.spyOn(methods, name as string).mockImplementation(async function (this: unknown, ...args) {
        await before((steps += 1));
        return await real.apply(this, args);
      });
    }
  };
  watch(fs, 'open', 'writeFile', 'rename', 'rm');
  watch(nodeFiles, 'syncDirectory');
  watch(MirrorLedger.prototype, 'configure', 'record', 'forget');
  syncBuiltinESMExports();
  try {
    await run();
  } catch (error) {
    if (!/died|absent|ENOENT/.test(String(error))) throw error;
  } finally {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  }
  return steps;
}

/** Restarts the mirror with different notes, and expects exactly their files. */
async function expectToContinue(folder: string, when: string): Promise<void> {
  await withMirror(folder, async (files) => {
    await write(files, { note: 'a', stem: 'Trip', text: 'four' });
    await files.remove('b');
    await copyIcon(files);
    expect(files.changedFiles(), when).toEqual([]);
  });
  expect((await readdir(folder)).sort(), when).toEqual([
    '.raftpad-mirror',
    'Plan.md',
    'Trip.md',
    'attachments',
    'draft.tmp',
  ]);
  expect(await readdir(join(folder, 'attachments')), when).toEqual([basename(iconAddress)]);
  expect(await markdownIn(folder), when).toEqual({ 'Plan.md': 'one', 'Trip.md': 'four' });
}

describe("A mirror's files", () => {
  const newFolder = async (): Promise<string> => writeFolder(join(await laptops.folder(), 'mirror'), own);

  it('are correct after a crash at any step', async () => {
    let step = 1;
    for (; ; step += 1) {
      const folder = await newFolder();
      const dieAt = step;
      const die = (now: number) => (now >= dieAt ? Promise.reject(new Error('died')) : Promise.resolve());
      if ((await stepByStep(() => withMirror(folder, editNotes), die)) < step) break;
      await expectToContinue(folder, `crash before step ${step}`);
    }
    expect(step).toBeGreaterThan(40);
  });

  it('are correct if the disk is unmounted at any step', async () => {
    const { rename: move, mkdir, rmdir } = fs;
    let step = 1;
    for (; ; step += 1) {
      const folder = await newFolder();
      const unmountAt = step;
      const unmount = async (now: number): Promise<void> => {
        if (now === unmountAt) await move(folder, `${folder} away`).then(() => mkdir(folder));
      };
      let steps = 0;
      await withMirror(folder, async (files) => void (steps = await stepByStep(() => editNotes(files), unmount)));
      if (steps < step) break;
      expect(await readdir(folder), `absent before step ${step}`).toEqual([]);
      await rmdir(folder);
      await rename(`${folder} away`, folder);
      await expectToContinue(folder, `absent before step ${step}`);
    }
    expect(step).toBeGreaterThan(30);
  });

  it('get different names if their notes have one title and are written together', async () => {
    const folder = await newFolder();
    await withMirror(folder, (files) =>
      write(files, ...['a', 'b'].map((note) => ({ note, stem: 'Plan', text: note }))),
    );
    expect(await markdownIn(folder)).toEqual({ 'Plan.md': 'one', 'Plan (2).md': 'a', 'Plan (3).md': 'b' });
  });

  it('are written after a crash that left the marker file empty', async () => {
    const folder = await newFolder();
    await writeFile(join(folder, '.raftpad-mirror'), '');
    await expectToContinue(folder, 'empty marker');
  });
});

describe('A mirror folder', () => {
  it('is claimed by only one of two laptops that choose it simultaneously', async () => {
    const folder = await laptops.folder();
    const claims = await Promise.allSettled(['Ana', 'Bo'].map((self) => claimFolder(folder, self, null)));
    expect(claims.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  });

  it('whose marker file has no laptop ID, as in earlier releases, belongs to the laptop that has files in it', async () => {
    const folderId = crypto.randomUUID();
    const folder = await writeFolder(await laptops.folder(), { '.raftpad-mirror': `${folderId}\n` });
    const ledger = await MirrorLedger.open(await laptops.folder());
    const settings = { folder, folderId, clusterId: 'camp', untitled: '', isOn: true };
    await ledger.configure(settings);
    await write(new MirrorFiles(settings, ledger), { note: 'a', stem: 'Plan', text: 'one' });
    await ledger.configure({ ...settings, folder: 'elsewhere', folderId: 'other' });

    expect(await claimFolder(folder, 'Ana', ledger)).toBe(folderId);
    await expect(claimFolder(folder, 'Bo', null)).rejects.toMatchObject({ code: 'refused' });
    await ledger.close();
  });
});
