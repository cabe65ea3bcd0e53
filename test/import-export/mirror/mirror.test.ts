import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, rmdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { icon, iconAddress, markdownIn, writeFolder } from '../../support/members/folders.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { appendText, readText, writeNote } from '../../support/members/notes.ts';

describe('A mirror', () => {
  const laptops = new Laptops();
  let ana: MemberProcess;
  let folder: string;
  let note: string;
  /** The user's own file, with the note's title and initial text. */
  const own = { 'Camp.md': 'a' };
  const check = async () => (await ana.call('mirror.check', {})).mirror;
  const untilFiles = (files: Record<string, string>) =>
    expect.poll(() => markdownIn(folder)).toEqual({ ...own, ...files });

  /** Starts the mirror, which then has the note as `Tour.md`. */
  async function startMirror(): Promise<void> {
    await ana.call('notes.rename', { note, title: 'Tour' });
    await ana.call('mirror.start', { path: folder });
    await untilFiles({ 'Tour.md': 'a' });
  }

  beforeAll(async () => {
    ana = (await laptops.cluster('Ana'))[0]!;
  });
  beforeEach(async () => {
    folder = await writeFolder(join(await laptops.folder(), 'mirror'), own);
    note = await writeNote(ana, 'Camp', 'a');
  });
  afterEach(async () => {
    await ana.call('mirror.stop', {});
    for (const { note } of (await ana.call('notes.list', {})).notes) await ana.call('notes.delete', { note });
  });
  afterAll(() => laptops.close());

  it('needs an existing folder outside the data directory', async () => {
    for (const path of [ana.dataDirectory, join(folder, 'missing'), join(folder, 'Camp.md')]) {
      const starting = ana.call('mirror.start', { path });
      await expect(starting).rejects.toMatchObject({ code: 'file-unwritable' });
      await expect(starting).rejects.not.toThrow(/\.\.|written.*written|written.*data folder/);
    }
    expect(await check()).toBeNull();
  });

  it('tracks renames, deletions and restores, without overwriting other files', async () => {
    await ana.call('mirror.start', { path: folder });
    await untilFiles({ 'Camp (2).md': 'a' });
    await ana.call('notes.rename', { note, title: '../Trip' });
    await untilFiles({ 'Trip.md': 'a' });
    await ana.call('notes.delete', { note });
    await untilFiles({});
    await ana.call('bin.restore', { note });
    await untilFiles({ 'Trip.md': 'a' });
  });

  it('drops the title and attachments of a permanently deleted note, except attachments that are modified or in use', async () => {
    const contents = { 'a.pdf': 'unused', 'b.pdf': 'modified', 'c.pdf': 'in a note', 'd.pdf': 'in a file' };
    const source = await writeFolder(await laptops.folder(), contents);
    const names: string[] = [];
    for (const file of Object.keys(contents))
      names.push((await ana.call('files.add', { path: join(source, file) })).name);
    const links = names.map((name) => `[scan](attachments/${name})`);
    const visa = await writeNote(ana, 'Visa', links.join(' '));
    await appendText(ana, note, links[2]!);
    await ana.call('mirror.start', { path: folder });
    await check();
    await writeFolder(folder, {
      [`attachments/${names[1]}`]: 'signed',
      'mine/list.txt': names[3]!,
      '.git/index': names[0]!,
    });
    const attachments = async () => (await readdir(join(folder, 'attachments'))).sort();

    await ana.call('notes.delete', { note: visa });
    await check();
    expect(await attachments()).toHaveLength(4);
    await ana.call('bin.empty', {});
    await expect.poll(attachments).toEqual(names.slice(1).sort());
    expect(await readFile(join(ana.dataDirectory, 'mirror', 'journal'), 'latin1')).not.toContain('Visa');
  });

  it('resumes after a crash, and after being turned off', async () => {
    await startMirror();
    await appendText(ana, note, 'b');
    await ana.end('SIGKILL');
    ana = await laptops.restart(ana);
    await untilFiles({ 'Tour.md': 'ab' });
    await ana.call('mirror.stop', {});
    await appendText(ana, note, 'c');
    expect(await check()).toBeNull();
    await ana.call('mirror.start', { path: folder });
    await untilFiles({ 'Tour.md': 'abc' });
  });

  it('reports an externally modified file, and leaves it untouched until the user removes it', async () => {
    await startMirror();
    await writeFile(join(folder, 'Tour.md'), 'mine');
    await appendText(ana, note, 'b');
    expect(await check()).toEqual({ folder, changedFiles: ['Tour.md'], isFailing: false });
    await ana.call('notes.rename', { note, title: 'Hike' });
    await untilFiles({ 'Tour.md': 'mine', 'Hike.md': 'ab' });
    expect(await readText(ana, note)).toBe('ab');

    await ana.end('SIGTERM');
    ana = await laptops.restart(ana);
    expect((await check())?.changedFiles).toEqual(['Tour.md']);
    await rm(join(folder, 'Tour.md'));
    expect((await check())?.changedFiles).toEqual([]);
  });

  it('does not write through a symbolic link', { tags: 'posix' }, async () => {
    await startMirror();
    await rm(join(folder, 'Tour.md'));
    await symlink('Camp.md', join(folder, 'Tour.md'));
    expect((await check())?.changedFiles).toEqual(['Tour.md']);
    await rm(join(folder, 'Tour.md'));
    expect((await check())?.changedFiles).toEqual([]);
    await untilFiles({ 'Tour.md': 'a' });
  });

  it('waits for a folder whose disk is unplugged', async () => {
    await startMirror();
    await rm(join(folder, 'Tour.md'));
    await rename(folder, `${folder} away`);
    expect((await check())?.isFailing).toBe(true);
    expect(existsSync(folder)).toBe(false);
    await rename(`${folder} away`, folder);
    await untilFiles({ 'Tour.md': 'a' });
    expect((await check())?.isFailing).toBe(false);
  });

  it('writes nothing to the mount point of an absent disk, even at startup, and catches up later', async () => {
    await startMirror();
    const gone = await writeNote(ana, 'Gone', 'x');
    await untilFiles({ 'Tour.md': 'a', 'Gone.md': 'x' });
    await rename(folder, `${folder} away`);
    await mkdir(folder);
    await ana.call('notes.delete', { note: gone });
    await ana.call('notes.rename', { note, title: 'Hike' });
    expect((await check())?.isFailing).toBe(true);
    await ana.end('SIGKILL');
    ana = await laptops.restart(ana);
    expect((await check())?.isFailing).toBe(true);
    expect(await readdir(folder)).toEqual([]);

    await rmdir(folder);
    await rename(`${folder} away`, folder);
    expect(await check()).toEqual({ folder, changedFiles: [], isFailing: false });
    expect(await markdownIn(folder)).toEqual({ ...own, 'Hike.md': 'a' });
  });

  it('keeps using its files if only the marker file is deleted', async () => {
    await startMirror();
    await rm(join(folder, '.raftpad-mirror'));
    expect((await check())?.isFailing).toBe(false);
    await ana.call('mirror.stop', {});
    await rm(join(folder, '.raftpad-mirror'));
    await ana.call('mirror.start', { path: folder });
    await check();
    expect(await markdownIn(folder)).toEqual({ ...own, 'Tour.md': 'a' });
  });

  it("cannot use another laptop's folder", async () => {
    await startMirror();
    const bo = (await laptops.cluster('Bo'))[0]!;
    await expect(bo.call('mirror.start', { path: folder })).rejects.toMatchObject({ code: 'refused' });
    expect(await bo.call('mirror.check', {})).toEqual({ mirror: null });
  });

  it('keeps using its files after the folder is moved, or after switching folders and back', async () => {
    await startMirror();
    await rename(folder, `${folder} moved`);
    folder = `${folder} moved`;
    await ana.call('mirror.start', { path: folder });
    await check();
    expect(await markdownIn(folder)).toEqual({ ...own, 'Tour.md': 'a' });

    const other = await writeFolder(await laptops.folder(), { 'Tour.md': 'a' });
    await ana.call('mirror.start', { path: other });
    await appendText(ana, note, 'b');
    await check();
    expect(await markdownIn(other)).toEqual({ 'Tour.md': 'a', 'Tour (2).md': 'ab' });
    await ana.call('mirror.start', { path: folder });
    await untilFiles({ 'Tour.md': 'ab' });
  });

  it("includes the notes' images", async () => {
    await startMirror();
    const path = await writeFolder(await laptops.folder(), { 'Map.md': '![[a.png]]', 'a.png': icon });
    await ana.call('notes.import', { path });
    await expect.poll(async () => icon.equals(await readFile(join(folder, iconAddress)))).toBe(true);
  });

  it('keeps its files and adds no new ones when the laptop switches clusters', async () => {
    await startMirror();
    const before = await markdownIn(folder);
    await ana.call('leave', {});
    await ana.call('create', { clusterName: 'Other' });
    await writeNote(ana, 'Private', 'text');
    expect(await check()).toBeNull();
    expect(await markdownIn(folder)).toEqual(before);
  });
});
