import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { looksPrivate } from '../../src/lifecycle/private-backups.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { addImage } from '../support/members/images.ts';
import { notesOf, writeNote } from '../support/members/notes.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

const mark = ' (imported)';

const alone = async (name: string): Promise<MemberProcess> => (await laptops.cluster(name))[0]!;

async function replaceText(member: MemberProcess, note: string, insert: string): Promise<void> {
  const to = (await member.call('notes.read', { note })).text.length;
  await member.call('notes.edit', { note, splices: [{ from: 0, to, insert }], committed: true });
}

async function saveBackup(member: MemberProcess): Promise<string> {
  const path = join(await laptops.folder(), 'camp.raftpad');
  await member.call('backup.save', { path });
  return path;
}

/** Returns everything that an import should keep, by the notes' text. */
async function wholeNotes(member: MemberProcess): Promise<Record<string, unknown>> {
  const whole: Record<string, unknown> = {};
  for (const { note, title, pinned, changedAtMs } of (await member.call('notes.list', {})).notes) {
    const versions = [];
    for (const { index, atMs, authors, what } of (await member.call('history.list', { note })).versions)
      versions.push([await member.call('history.read', { note, index }), atMs, what, authors.map(({ name }) => name)]);
    const { threads } = await member.call('threads.closed', { note });
    const linkedFrom = (await member.call('notes.backlinks', { note })).links.map((link) => link.title);
    const { text } = await member.call('notes.read', { note });
    whole[text] = {
      title,
      pinned,
      changedAtMs,
      versions,
      linkedFrom,
      threads: threads.map(({ comments }) => comments),
    };
  }
  return whole;
}

describe('An import from a backup', () => {
  it('keeps histories, closed threads, pins, dates and links in another group on request', async () => {
    const [ana, bo] = await Promise.all([alone('Ana'), alone('Bo')]);
    const offer = await writeNote(ana, 'Offer', 'The price is 900.');
    await writeNote(ana, 'Offer', 'An unrelated draft.');
    const image = await addImage(ana);
    const diary = await writeNote(ana, 'Journal', `${'A first version. '.repeat(20)}${image.markdown}`);
    await ana.call('notes.rename', { note: diary, title: 'Diary' });
    await replaceText(ana, diary, 'Short now.');
    await writeNote(ana, 'Index', 'See [[Offer]] and [[Journal]].');
    const range = { from: 13, to: 16, insert: '800' };
    const { suggestion } = await ana.call('suggestions.add', { note: offer, ...range, committed: true });
    await ana.call('suggestions.reject', { note: offer, suggestion, committed: true });
    await ana.call('notes.pin', { note: offer, pinned: true });
    const old = join(await laptops.folder(), 'Old.md');
    await writeFile(old, '---\nupdated: 2019-05-01\n---\nLong ago');
    await ana.call('notes.import', { path: old });
    const path = await saveBackup(ana);
    const expected = await wholeNotes(ana);

    expect(await bo.call('backup.import', { path, mark, history: true })).toEqual({ imported: 5, skipped: 0 });
    expect(await wholeNotes(bo)).toEqual(expected);
    expect(await bo.call('files.check', { name: image.name })).toEqual({ intact: true });
    expect(await bo.call('backup.import', { path, mark, history: true })).toEqual({ imported: 0, skipped: 5 });
    expect(await wholeNotes(bo)).toEqual(expected);
  });

  it('shows deleted text only to the same group and to private notes', async () => {
    const [ana, bo, own] = await Promise.all([alone('Ana'), alone('Bo'), laptops.start({ name: 'A', listen: 'none' })]);
    await own.call('create', { clusterName: 'Private' });
    const image = await addImage(ana);
    const plan = await writeNote(ana, 'Salaries', `${'Salaries are secret. '.repeat(20)}${image.markdown}`);
    await ana.call('notes.rename', { note: plan, title: 'Plan' });
    await replaceText(ana, plan, 'Open a shop.');
    const range = { from: 0, to: 4, insert: 'Salaries', committed: true };
    const { suggestion } = await ana.call('suggestions.add', { note: plan, ...range });
    await ana.call('suggestions.reject', { note: plan, suggestion, committed: true });
    const path = await saveBackup(ana);
    await ana.call('notes.delete', { note: plan });

    for (const [member, history] of [
      [bo, false],
      [ana, true],
      [own, true],
    ] as const) {
      expect(await member.call('backup.compare', { path })).toMatchObject({ history });
      await member.call('backup.import', { path });
      expect(JSON.stringify(await wholeNotes(member)).includes('Salaries')).toBe(history);
      expect(await member.call('files.check', { name: image.name })).toEqual({ intact: history });
    }
  });

  it('lists what is missing or different, and adds only the chosen notes', async () => {
    const ana = await alone('Ana');
    await writeNote(ana, 'Same', 'alike');
    const edited = await writeNote(ana, 'Edited', 'first');
    const erased = await writeNote(ana, 'Erased', 'minutes');
    const path = await saveBackup(ana);
    await replaceText(ana, edited, 'second');
    await ana.call('notes.delete', { note: erased });
    await ana.call('bin.empty', {});

    expect((await ana.call('backup.compare', { path, mark })).notes).toMatchObject([
      { note: erased, title: 'Erased', differsFrom: null },
      { note: edited, title: 'Edited', differsFrom: edited },
    ]);
    expect(await ana.call('backup.read', { path, note: edited })).toEqual({ title: 'Edited', text: 'first' });
    const unknown = ana.call('backup.import', { path, notes: [erased, 'f'.repeat(32)] });
    await expect(unknown).rejects.toMatchObject({ code: 'unknown-note' });
    expect(await ana.call('backup.import', { path, mark, notes: [erased] })).toEqual({ imported: 1, skipped: 0 });
    expect(Object.fromEntries(await notesOf(ana))).toEqual({ Same: 'alike', Edited: 'second', Erased: 'minutes' });
    expect((await ana.call('backup.compare', { path, mark })).notes).toMatchObject([{ note: edited }]);
  });
});

describe('A backup of private notes', () => {
  it('reaches a member with a network only if the caller asks to share it', async () => {
    const start = (name: string) => laptops.start({ name, listen: 'none' });
    const [old, fresh, bo] = await Promise.all([start('Old'), start('New'), laptops.start({ name: 'Bo' })]);
    await old.call('create', { clusterName: 'Any name' });
    await writeNote(old, 'Appraisals', 'A raise');
    const path = await saveBackup(old);
    expect(await bo.call('backup.inspect', { path })).toMatchObject({ isPrivate: true });

    await fresh.call('backup.restore', { path });
    await expect(bo.call('backup.restore', { path })).rejects.toMatchObject({ code: 'refused' });
    await bo.call('create', { clusterName: 'Private' });
    await expect(bo.call('backup.import', { path })).rejects.toMatchObject({ code: 'refused' });
    expect(await bo.call('backup.import', { path, share: true })).toMatchObject({ imported: 1 });
    expect(await bo.call('backup.inspect', { path: await saveBackup(bo) })).toMatchObject({ isPrivate: false });
  });

  it('loses its bin when it is shared', async () => {
    const backupFolder = await laptops.folder();
    const old = await laptops.start({ name: 'Old', listen: 'none', backupFolder, backupKeyFile: 'none' });
    const [fresh, bo] = await Promise.all([
      laptops.start({ name: 'New', listen: 'none' }),
      laptops.start({ name: 'Bo' }),
    ]);
    await old.call('create', { clusterName: 'Private' });
    await old.call('notes.delete', { note: await writeNote(old, 'Appraisals', 'A raise') });
    await old.call('backup.now', {});
    const path = join(backupFolder, (await bo.call('backup.scan', { path: backupFolder })).backups[0]!.file);
    for (const [member, binned] of [
      [fresh, 1],
      [bo, 0],
    ] as const) {
      await member.call('backup.restore', { path, share: true });
      expect((await member.call('bin.list', {})).notes).toHaveLength(binned);
    }
  });

  it.each([
    ['Private', ['Ana'], true],
    ['私人笔记', ['Ana'], true],
    ['Private', ['Ana', 'Bo'], false],
    ['Camp', ['Ana'], null],
  ])('without a mark is recognised by its name and members: %s, %j', (name, members, expected) => {
    expect(looksPrivate({ name, members })).toBe(expected);
  });
});
