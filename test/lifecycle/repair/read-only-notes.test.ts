import { watch } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, join, relative } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { readBackup } from '../../../src/lifecycle/backup-format/backup-file.ts';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { changeDataFile, namesIn, readDataFile } from '../../support/members/data-files.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';
import { localNotesOf, notesOf, writeNote } from '../../support/members/notes.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

/** Flips a bit of each byte in this part of the file. Zeros at the end of the file do not count. */
function damage(member: MemberProcess, file: string, from = 1, to = from): Promise<void> {
  return changeDataFile(member, file, (bytes) => {
    let end = bytes.length - 1;
    while (bytes[end] === 0) end--;
    for (let at = Math.floor(end * from); at <= end * to; at++) bytes[at]! ^= 1;
    return bytes;
  });
}

async function contentOf(member: MemberProcess, folder: string): Promise<Record<string, string>> {
  const names = await namesIn(member, folder);
  const files = await Promise.all(names.map((name) => readDataFile(member, `${folder}/${name}`)));
  return Object.fromEntries(names.map((name, n) => [name, files[n]!.toString('base64')]));
}

/** Creates a cluster of one with several notes, and damages the last write to its log. */
async function damagedAtTheEnd(): Promise<MemberProcess> {
  const [ana] = await realLaptops.cluster('Ana');
  await writeNote(ana!, 'Camp', 'tents', 'two ');
  await writeNote(ana!, 'Last', 'lost');
  await ana!.end('SIGTERM');
  await damage(ana!, 'log/00000001.log');
  return await ana!.start();
}

describe('A sole member with a damaged log', () => {
  it('is read-only, shows the readable notes and how complete they are, and changes no files', async () => {
    let [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
    await writeNote(ana, 'Camp', 'tents', ...Array.from({ length: 20 }, (_, n) => `${n} `));
    const [[, whole]] = (await notesOf(ana)) as [[string, string]];
    await ana.end('SIGTERM');
    await damage(ana, 'log/00000001.log', 0.7, 0.8); // several writes, because one may contain no entry
    const before = await contentOf(ana, 'log');

    ana = await laptops.restart(ana);

    const { phase, cluster } = await ana.call('status', {});
    expect(cluster).toBeNull();
    expect(phase).toMatchObject({ type: 'read-only', clusterName: 'Field team', damage: { what: 'log' } });
    if (phase.type !== 'read-only') throw new Error('not read-only');
    expect(phase.completeUpTo).toBeLessThan(phase.reached);
    const [[title, text]] = (await localNotesOf(ana)) as [[string, string]];
    expect(title).toBe('Camp');
    expect(whole.endsWith(text)).toBe(true);
    expect(text.length).toBeLessThan(whole.length);
    const { notes } = await ana.call('notes.list', {});
    expect(notes[0]?.changedBy).toBe('Ana');
    const note = notes[0]!.note;
    for (const call of [
      () => ana.call('notes.create', { title: 'x' }),
      () => ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'x' }] }),
      () => ana.call('notes.open', { note }),
      () => ana.call('notes.list', { linearizable: true }),
      () => ana.call('create', { clusterName: 'Another' }),
      () => ana.call('requestJoin', { address: '127.0.0.1:9' }),
    ]) {
      await expect(call()).rejects.toMatchObject({ code: 'damaged' });
    }
    await ana.end('SIGKILL');
    ana = await laptops.restart(ana);
    expect((await ana.call('status', {})).phase).toEqual(phase);
    expect(await contentOf(ana, 'log')).toEqual(before);
  });

  it('shows the changes on both sides of a corrupt section, except for those that no longer apply', async () => {
    let [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
    await writeNote(ana, 'Before', 'here');
    const torn = await writeNote(ana, 'Torn', 'a');
    for (let n = 0; n < 30; n += 1) {
      await ana.call('notes.edit', {
        note: torn,
        splices: [{ from: 0, to: 0, insert: `line ${n}\n` }],
        committed: true,
      });
    }
    await writeNote(ana, 'Behind', 'there');
    const whole = await notesOf(ana);
    await ana.end('SIGTERM');
    await damage(ana, 'log/00000001.log', 0.5, 0.6);
    ana = await laptops.restart(ana);
    expect((await ana.call('status', {})).phase.type).toBe('read-only');
    const readable = await localNotesOf(ana);
    expect(readable.map(([title]) => title)).toEqual(['Before', 'Behind', 'Torn']);
    expect(readable.filter(([title]) => title !== 'Torn')).toEqual(whole.filter(([title]) => title !== 'Torn'));
    // The readable text of the damaged note is one of its earlier states.
    const [, last] = whole.find(([title]) => title === 'Torn')!;
    const [, text] = readable.find(([title]) => title === 'Torn')!;
    expect(last.endsWith(text)).toBe(true);
    expect(text.length).toBeGreaterThan(0);
  });

  it('reads an older snapshot if the newest is damaged too', async () => {
    let [ana] = (await laptops.clusterOf([{ name: 'Ana', snapshotEntries: 20, trailingEntries: 0 }])) as [
      MemberProcess,
    ];
    await writeNote(ana, 'Camp', 'tents');
    for (let n = 0; n < 70; n += 1) await ana.call('registers.set', { name: 'x', value: 'aGk=' });
    await writeNote(ana, 'Late', 'pegs');
    await ana.until('there are two', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > 40);
    await ana.end('SIGTERM');
    const names = (await namesIn(ana, 'snapshots')).sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
    expect(names).toHaveLength(2);
    await damage(ana, `snapshots/${names[1]}`, 0.5);
    const segments = (await namesIn(ana, 'log')).filter((name) => name.endsWith('.log'));
    await damage(ana, `log/${segments.at(-1)}`);
    ana = await laptops.restart(ana);
    const { phase } = await ana.call('status', {});
    expect(phase.type).toBe('read-only');
    expect(await localNotesOf(ana)).toContainEqual(['Camp', 'tents']);
  });

  it('saves the readable notes as a partial backup, and exports them', async () => {
    const ana = await damagedAtTheEnd();
    const readable = await localNotesOf(ana);
    const folder = await realLaptops.folder();
    const path = join(folder, 'camp.raftpad');
    expect(await ana.call('backup.save', { path })).toMatchObject({ notes: 2, waiting: 0 });
    const line = await ana.call('backup.inspect', { path });
    expect(line).toMatchObject({ clusterName: 'Field team', members: ['Ana'], notes: 2 });
    expect(line.missing?.length).toBeGreaterThan(0);
    const exported = await ana.call('notes.export', { path: folder });
    expect(exported).toEqual({ folder: join(folder, 'Field team'), notes: 2, missingImages: 0 });
    expect((await readdir(exported.folder)).sort()).toEqual(['Camp.md', 'Last.md']);
    const bo = await realLaptops.start({ name: 'Bo' });
    await bo.call('backup.restore', { path });
    expect(await notesOf(bo)).toEqual(readable);
  });

  it('can create a new cluster from the readable notes, and keeps the damaged files', async () => {
    const ana = await damagedAtTheEnd();
    const readable = await localNotesOf(ana);
    const log = await contentOf(ana, 'log');
    const { keptIn } = await ana.call('backup.startAnew', { clusterName: 'Second camp' });
    expect((await ana.call('status', {})).cluster).toMatchObject({ name: 'Second camp', role: 'leader' });
    expect(await notesOf(ana)).toEqual(readable);
    expect((await readdir(keptIn)).sort()).toEqual(['log', 'outbox', 'readable.raftpad', 'snapshots']);
    expect(await contentOf(ana, relative(ana.dataDirectory, join(keptIn, 'log')))).toEqual(log);
    expect((await readBackup(join(keptIn, 'readable.raftpad'))).index).toBeGreaterThan(0);
    await writeNote(ana, 'New', 'x');
    await ana.end('SIGKILL');
    await ana.start();
    expect(await notesOf(ana)).toEqual([...readable, ['New', 'x']].sort());
    await expect(ana.call('backup.startAnew', {})).rejects.toMatchObject({ code: 'refused' });
  });

  it.each(['damaged', 'member.json', 'log', 'snapshots'])(
    'is still read-only or has all readable notes, after a crash at %s while it creates the new cluster',
    async (come) => {
      const ana = await damagedAtTheEnd();
      const readable = await localNotesOf(ana);
      const watcher = watch(ana.dataDirectory);
      const seen = new Promise<void>((resolve) => {
        watcher.on('change', (_event, name) => basename(String(name)) === come && resolve());
      });
      const starting = ana.call('backup.startAnew', {}).catch(() => undefined);
      await seen;
      await ana.end('SIGKILL');
      watcher.close();
      await starting;
      await ana.start();
      const { phase } = await ana.call('status', {});
      expect(['read-only', 'member']).toContain(phase.type);
      if (phase.type === 'read-only') await ana.call('backup.startAnew', {});
      expect(await notesOf(ana)).toEqual(readable);
    },
  );

  it('can leave and join another cluster, and keeps its files', async () => {
    const ana = await damagedAtTheEnd();
    const { keptIn } = await ana.call('leave', {});
    expect((await readdir(keptIn)).sort()).toEqual(['log', 'outbox', 'snapshots']);
    await ana.call('create', { clusterName: 'Another' });
    expect(await notesOf(ana)).toEqual([]);
  });
});
