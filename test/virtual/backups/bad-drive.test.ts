import { Readable } from 'node:stream';
import { describe, expect, it, vi } from 'vitest';
import { encodeAutomaticBackup, readBackup } from '../../../src/lifecycle/backup-format/backup-file.ts';
import { StorePruner } from '../../../src/import-export/automatic-backups/store-pruner.ts';
import { InvariantError } from '../../../src/raft/invariant.ts';
import { failure } from '../../../src/virtual/simulated-disk.ts';
import { synchronousCompression } from '../../../src/virtual/synchronous-compression.ts';
import type { Laptop } from '../support/laptop.ts';
import { BackupOffice, folder, retryMs } from './support.ts';

const o = new BackupOffice();

const flipBit = ({ disk }: Laptop, path: string, at = 300): void =>
  disk.setContent(path, disk.contentOf(path).with(at, disk.contentOf(path)[at]! ^ 1));

async function workFor(days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    await o.write('x');
    await o.passDays(1);
  }
}

describe('a full drive', () => {
  it.each(['ENOSPC', 'EDQUOT'])('loses its oldest days after %s, and gets a backup every day', async (code) => {
    await o.setUp(1, { choose: false });
    const scan = await o.attach('Scan', 500_000);
    await o.office.createNote(crypto.getRandomValues(Buffer.alloc(60_000)).toString('base64'), 'Long');
    o.limitDrive(750_000, code);
    await o.choose();
    for (let day = 0; day < 12; day += 1) {
      await workFor(1);
      expect(o.status?.failure, `day ${day}`).toBeNull();
    }
    expect(o.filesIn().length).toBeLessThan(4);
    expect(await o.restore([scan.name])).toMatchObject({ text: `${'x'.repeat(12)}0`, opened: 1 });
  });

  it('that stays full keeps the last backup that opens', async () => {
    await o.setUp(1, { choose: false });
    const lease = await o.attach('Lease', 3_000);
    await o.choose();
    await workFor(10);
    o.ana.disk.setContent(o.filesIn().at(-1)!, new Uint8Array(9));
    o.limitDrive(3_100);
    await workFor(3);
    expect(await o.backUp()).toBe('full');
    expect(await o.restore([lease.name])).toMatchObject({ text: `${'x'.repeat(9)}0`, opened: 1 });
  });

  it('saves the text and smaller files beside one that does not fit, and that one once there is room', async () => {
    await o.setUp(1, { choose: false });
    const old = await o.attach('Old', 6e5);
    o.limitDrive(1e6);
    await o.choose();
    await workFor(10);
    const before = o.filesIn();
    const video = await o.attach('Video', 7e5);
    const photo = await o.attach('Photo', 9e3);
    expect(await o.backUp()).toBe('full');
    expect(await o.restore([old.name, photo.name])).toMatchObject({ opened: 2, incompleteNotes: ['Video'] });
    const after = o.filesIn();
    expect(after).toEqual(expect.arrayContaining(before));
    await o.pass(3 * retryMs);
    expect(o.filesIn()).toEqual(after);

    await o.call('bin.erase', { notes: [old.note] });
    await o.passDays(1, retryMs);
    expect(o.status?.failure?.reason, 'the last whole backup still names the erased file').toBe('full');
    vi.restoreAllMocks();
    await o.pass(retryMs);
    expect([o.status?.failure, await o.restore([video.name, photo.name])]).toMatchObject([null, { opened: 2 }]);
  });

  it('keeps the last whole backup for as long as the later ones lack a file, and thins those out', async () => {
    await o.setUp(1, { choose: false });
    const old = await o.attach('Old', 6e4);
    o.limitDrive(1e5);
    await o.choose();
    const [whole] = o.filesIn() as [string];
    await o.attach('Video', 7e4);
    await o.call('bin.erase', { notes: [old.note] });
    for (let week = 0; week < 7; week += 1) await o.passDays(7, retryMs);
    expect([o.status?.failure?.reason, o.filesIn().length]).toEqual(['full', 6]);
    expect(await o.call('backup.inspect', { path: whole })).toMatchObject({ files: 1, missing: null });
  });

  it.each([true, false])(
    'keeps the file of release 0.10 that has the only copies, with isEncrypted %s',
    async (isEncrypted) => {
      await o.setUp(1, { choose: false, isEncrypted });
      const names: string[] = [];
      for (const title of ['A', 'B', 'C']) names.push((await o.attach(title, 3e4)).name);
      const chained = await o.saveChainedFile();
      // This one came later, so not even that file is whole.
      await o.attach('Late', 3e4);
      o.limitDrive(15e4);
      await o.choose();
      for (let week = 0; week < 6; week += 1) await o.passDays(7, retryMs);
      expect([o.status?.failure?.reason, (await o.restore(names)).opened]).toEqual(['full', 3]);

      vi.restoreAllMocks();
      await o.pass(retryMs);
      expect([o.status?.failure, o.filesIn().includes(chained)]).toEqual([null, false]);
    },
  );

  it('keeps a file of release 0.10 that lacks one attachment, if it has others that the store lacks', async () => {
    await o.setUp(1, { choose: false });
    const scan = await o.attach('Scan', 6e4);
    const content = Buffer.from('Arrives later');
    const late = await o.addFile(content);
    await o.ana.member.lifecycle.requireCluster().parts.attachmentStore.remove(late.name, () => true);
    await o.write(late.link);
    await o.saveChainedFile();
    await o.addFile(content);
    o.limitDrive(1e5);
    await o.choose();
    expect([o.status?.failure?.reason, (await o.restore([scan.name, late.name])).opened]).toEqual(['full', 2]);
  });

  it('does not count a damaged copy as whole, and keeps the file that has an intact one', async () => {
    await o.setUp(1, { choose: false });
    const scan = await o.attach('Scan', 6e4);
    await o.saveChainedFile();
    await o.choose();
    flipBit(o.ana, o.attachmentFiles()[0]!);
    o.limitDrive(15e4);
    await o.passDays(1);
    expect([o.status?.failure?.reason, (await o.restore([scan.name])).opened]).toEqual(['full', 1]);
  });

  it('reads the store’s copies before it gives up a file of release 0.10, although no check has found damage', async () => {
    await o.setUp(1, { choose: false });
    const scan = await o.attach('Scan', 6e4);
    await o.saveChainedFile();
    await o.choose();
    flipBit(o.ana, o.attachmentFiles()[0]!);
    o.limitDrive(12e4);
    await o.write('1');
    expect([await o.backUp(), (await o.restore([scan.name])).opened]).toEqual(['full', 1]);
  });
});

it('a broken invariant is not passed off as trouble with the drive', async () => {
  await o.setUp();
  await o.write('1');
  vi.spyOn(StorePruner.prototype, 'removeExpired').mockRejectedValueOnce(new InvariantError('A bug'));
  await expect(o.office.time.finish(o.ana.member.automaticBackups.backUpNow())).rejects.toThrow(InvariantError);
});

describe.each([true, false])('damage, with isEncrypted %s,', (isEncrypted) => {
  it('to attachments is named by their notes, and repaired by the next day', async () => {
    await o.setUp(1, { choose: false, isEncrypted });
    const titles = ['Flipped', 'Emptied', 'Deleted', 'Intact'];
    const names: string[] = [];
    for (const [number, title] of titles.entries()) names.push((await o.attach(title, 1_000 * (number + 1))).name);
    await o.choose();
    flipBit(o.ana, o.attachmentFiles(1_000)[0]!);
    o.ana.disk.setContent(o.attachmentFiles(2_000)[0]!, new Uint8Array());
    await o.ana.disk.remove(o.attachmentFiles(3_000)[0]!);
    expect(await o.restore(names)).toMatchObject({ opened: 1, incompleteNotes: ['Deleted', 'Emptied', 'Flipped'] });
    expect((await o.call('backup.inspect', { path: o.filesIn()[0]! })).missing).toContain('an attachment of “Flipped”');
    await o.passDays(1);
    expect(await o.restore(names)).toMatchObject({ opened: 4, incompleteNotes: [] });
  });

  it('to the file with all the text does not spoil the next backup, even if nothing changes', async () => {
    await o.setUp(1, { isEncrypted });
    flipBit(o.ana, o.filesIn()[0]!);
    await o.write('1');
    await o.backUp();
    expect((await o.restore()).text).toBe('10');
    flipBit(o.ana, o.filesIn().at(-1)!);
    await o.quit();
    await o.start();
    expect((await o.restore()).text).toBe('10');
  });

  it('that replaces the file with all the text by an intact older one does not spoil the next backup', async () => {
    await o.setUp(1, { isEncrypted });
    await o.write('1');
    await o.passDays(1);
    const [yesterday, today] = o.filesIn() as [string, string];
    o.ana.disk.setContent(today, o.ana.disk.contentOf(yesterday));
    await o.write('2');
    await o.backUp();
    expect((await o.restore()).text).toBe('210');
  });

  it('is made up for by conflicted copies', async () => {
    await o.setUp(1, { choose: false, isEncrypted });
    const lease = await o.attach('Lease', 3_000);
    await o.choose();
    await o.write('1');
    await o.backUp();
    const restored = await o.restore([lease.name], async (fresh) => {
      for (const path of [...o.filesIn(), ...o.attachmentFiles()]) {
        await o.put(path.replace(/\.\w+$/, ' (conflicted copy)$&'), fresh.disk.contentOf(path), fresh);
        fresh.disk.setContent(path, fresh.disk.contentOf(path).subarray(0, 9));
      }
    });
    expect(restored).toEqual({ text: '10', opened: 1, incompleteNotes: [] });
  });
});

it('a backup whose checksums are right, but whose notes cannot be read, gives way to the one before it', async () => {
  await o.setUp(1, { isEncrypted: false });
  await o.write('1');
  await o.passDays(1);
  const latest = o.filesIn().at(-1)!;
  const { index, metadata } = await readBackup(latest, { files: o.ana.disk, compression: synchronousCompression });
  const data = Readable.from([Buffer.alloc(100)]);
  o.ana.disk.setContent(latest, await encodeAutomaticBackup(index, metadata, data, synchronousCompression));
  expect((await o.call('backup.scan', { path: folder })).backups).toMatchObject([
    { damaged: [latest.slice(folder.length + 1)] },
  ]);
  expect((await o.restore()).text).toBe('0');
});

describe('a backup that a cloud drive has not downloaded', () => {
  const renamed = (rename: (name: string) => string) => async (path: string) => {
    await o.ana.disk.remove(path);
    await o.put(path.replace(/[^/]+$/, rename), Buffer.from('placeholder'));
  };
  const unreachable = (path: string): Promise<void> => {
    const { disk } = o.ana;
    const open = disk.open.bind(disk);
    disk.open = (each, access) => (each === path ? Promise.reject(failure('ETIMEDOUT')) : open(each, access));
    return Promise.resolve();
  };

  it.each([
    ['iCloud’s placeholder', renamed((name) => `.${name}.icloud`)],
    ['Nextcloud’s placeholder', renamed((name) => `${name}.nextcloud`)],
    ['a read that times out', unreachable],
    ['an empty file', (path: string) => o.put(path, new Uint8Array())],
  ])('is not called damaged, if it shows as %s', async (_how, evict) => {
    await o.setUp();
    await o.write('1');
    await o.passDays(1);
    await o.write('2');
    await o.backUp();
    o.ana.member.automaticBackups.stop();
    const [yesterday, base, changes] = o.filesIn() as [string, string, string];
    const scan = () => o.call('backup.scan', { path: folder });
    const files = (count: number) => Array.from({ length: count }, () => expect.any(String));

    await evict(base);
    for (const path of [base, changes])
      await expect(o.call('backup.inspect', { path })).rejects.toMatchObject({ code: 'backup-not-downloaded' });
    expect(await scan()).toMatchObject({ backups: [{ damaged: [], notDownloaded: files(2) }], notDownloaded: [] });
    await evict(yesterday);
    expect(await scan()).toMatchObject({ backups: [], unreadable: [], notDownloaded: files(3) });
    await evict(changes);
    expect(await scan()).toMatchObject({ laptops: [], unreadable: [], notDownloaded: files(3) });
  });

  it.each([
    ['iCloud’s placeholder', renamed((name) => `.${name}.icloud`)],
    ['Nextcloud’s placeholder', renamed((name) => `${name}.nextcloud`)],
  ])('still gives its notes, and names the one whose attachment shows as %s', async (_how, evict) => {
    await o.setUp(1, { choose: false });
    await o.attach('Lease', 3_000);
    await o.choose();
    const [path] = o.filesIn() as [string];
    o.ana = await o.newLaptop();
    await evict(o.attachmentFiles()[0]!);
    const { backups } = await o.call('backup.scan', { path: folder });
    expect(backups).toMatchObject([{ damaged: [], incompleteNotes: [expect.anything()] }]);
    expect((await o.call('backup.restore', { path })).missing).toEqual(['an attachment of “Lease”']);
  });

  it('cannot be told from one that was copied without its base, and the advice covers both', async () => {
    await o.setUp();
    await o.write('1');
    await o.backUp();
    const path = '/desktop/copy.raftpad';
    await o.put(path, o.ana.disk.contentOf(o.filesIn().at(-1)!));
    await expect(o.call('backup.inspect', { path })).rejects.toThrow(/missing. Download or copy its whole folder/);
  });

  it('is noticed among the files of release 0.10', async () => {
    await o.setUp(1, { choose: false });
    await o.saveChainedFile('Office', '2020-01-01');
    await renamed((name) => `.${name}.icloud`)(await o.saveChainedFile());
    const { backups } = await o.call('backup.scan', { path: folder });
    expect(backups).toMatchObject([{ notDownloaded: [expect.stringContaining('2020-01-06')] }]);
  });
});

describe('a half-synced folder', () => {
  it('restores whichever file it lacks, and names each attachment that it cannot supply', async () => {
    await o.setUp();
    await o.passDays(7);
    const lease = await o.attach('Lease', 1_000);
    const video = await o.attach('Video', 2_000);
    await o.backUp();
    await o.write('1');
    await o.backUp();
    const outcomes = new Set<string>();
    for (const path of [...o.filesIn(), ...o.attachmentFiles()]) {
      const { text, opened, incompleteNotes } = await o.restore([lease.name, video.name], ({ disk }) =>
        disk.remove(path),
      );
      if (text === '10') outcomes.add(`${opened} ${incompleteNotes.join()}`);
    }
    expect(outcomes).toEqual(new Set(['2 ', '1 Lease', '1 Video']));
  });

  it('names the attachments that only the bin or an earlier version has', async () => {
    await o.setUp(1, { choose: false });
    const binned = await o.attach('Binned', 1_000);
    const edited = await o.attach('Edited', 2_000);
    await o.call('notes.delete', { note: binned.note });
    await o.passDays(1);
    await o.call('notes.edit', { note: edited.note, splices: [{ from: 0, to: 30, insert: '' }], committed: true });
    await o.choose();
    for (const path of o.attachmentFiles()) await o.ana.disk.remove(path);
    expect((await o.restore()).incompleteNotes).toEqual(['Binned', 'Edited']);
  });

  it('supplies an attachment from a backup that was saved by hand, or from before the key', async () => {
    await o.setUp(1, { choose: false, isEncrypted: false });
    const early = await o.attach('Early', 1_000);
    await o.choose();
    const readable = o.attachmentFiles();
    o.ana.member.automaticBackups.setFolder(null);
    await o.call('notes.delete', { note: early.note });
    const late = await o.attach('Late', 2_000);
    await o.encrypt();
    await o.call('backup.save', { path: `${folder}/by hand.raftpad` });
    for (const path of o.attachmentFiles()) if (!readable.includes(path)) await o.ana.disk.remove(path);
    expect(await o.restore([early.name, late.name])).toMatchObject({ opened: 2, incompleteNotes: [] });
  });

  it('supplies an attachment later that could not be downloaded at first', async () => {
    await o.setUp(1, { choose: false });
    const lease = await o.attach('Lease', 3_000);
    await o.choose();
    const fresh = await o.newLaptop();
    const open = fresh.disk.open.bind(fresh.disk);
    vi.spyOn(fresh.disk, 'open').mockImplementation((path, access) =>
      o.attachmentFiles().includes(path) ? Promise.reject(failure('ETIMEDOUT')) : open(path, access),
    );
    const path = await o.proposedOn(fresh);
    expect((await o.call('backup.restore', { path }, fresh)).missing).toEqual(['an attachment of “Lease”']);
    expect((await o.call('backup.recover', { path }, fresh)).incompleteNotes).toEqual(['Lease']);
    vi.restoreAllMocks();
    expect(await o.call('backup.recover', { path }, fresh)).toMatchObject({ recovered: 0, missing: [] });
    expect(await o.opens(lease.name, fresh)).toBe(true);
  });

  it('names what an import lacks', async () => {
    await o.setUp(1, { choose: false });
    await o.attach('Lease', 3_000);
    await o.choose();
    await o.ana.disk.remove(o.attachmentFiles()[0]!);
    const fresh = await o.newLaptop();
    await o.call('create', { clusterName: 'Other' }, fresh);
    expect(await o.call('backup.import', { path: o.filesIn()[0]! }, fresh)).toMatchObject({
      imported: 2,
      incompleteNotes: ['Lease'],
    });
  });
});

describe('an attachment that is no longer named', () => {
  it('stays while any backup names it, and is gone within five weeks although nothing changes', async () => {
    await o.setUp(1, { choose: false });
    const secret = await o.attach('Secret', 7_000);
    await o.choose();
    await o.call('bin.erase', { notes: [secret.note] });
    await o.backUp();
    for (let day = 0; day < 35; day += 1) {
      const isNamed = (await o.backedUp(secret.note)).some((text) => text !== undefined);
      expect(o.attachmentFiles(7_000), `day ${day}`).toHaveLength(isNamed ? 1 : 0);
      await o.passDays(1);
    }
    expect(o.attachmentFiles()).toEqual([]);
  });

  it('is not one that the latest backup names, even if a cloud drive brings back an old mark', async () => {
    await o.setUp(1, { choose: false });
    const lease = await o.attach('Lease', 1_000);
    await o.choose();
    for (let week = 0; week < 5; week += 1) await o.passDays(7);
    await o.put(o.attachmentFiles()[0]!.replace('.pdf.age', '.unused-00000001'), new Uint8Array());
    await o.quit();
    await o.start();
    expect((await o.restore([lease.name])).opened).toBe(1);
  });

  it('stays for good if it is named again', async () => {
    await o.setUp(1, { choose: false });
    const content = Buffer.from('A scan');
    const note = await o.office.createNote((await o.addFile(content)).link, 'First');
    await o.choose();
    await o.call('bin.erase', { notes: [note] });
    await o.passDays(7);
    await o.write((await o.addFile(content)).link);
    await o.passDays(7);
    expect(o.attachmentFiles()).toEqual([expect.stringMatching(/\.pdf\.age$/)]);
  });
});
