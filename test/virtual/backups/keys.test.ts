import { Decrypter } from 'age-encryption';
import { describe, expect, it, vi } from 'vitest';
import { diagnosticsOf } from '../../../src/member/shell-reports.ts';
import { codecFor } from '../../../src/lifecycle/backup-format/backup-codec.ts';
import { failure } from '../../../src/virtual/simulated-disk.ts';
import { backupKey, otherBackupKey, postQuantumBackupKey } from '../../support/backup-keys.ts';
import { FullEndpoint } from '../support/full-endpoint.ts';
import type { Laptop } from '../support/laptop.ts';
import { BackupOffice, folder, paceMs, pollMs } from './support.ts';

const o = new BackupOffice();

/** Returns the files in the folder whose name or content has one of these words. */
function filesWith(...words: string[]): string[] {
  const { disk } = o.ana;
  const has = (path: string): boolean =>
    words.some((word) => path.includes(word) || Buffer.from(disk.contentOf(path)).includes(word));
  return disk.paths().filter((path) => path.startsWith(folder) && has(path));
}

describe('an encrypted folder', () => {
  it.each([backupKey, postQuantumBackupKey])(
    'shows no name, text, hash or key, and has standard age files (key %#)',
    async (key) => {
      await o.setUp(1, { choose: false });
      o.key = key;
      const { name, link } = await o.addFile(Buffer.from('The signed lease'));
      await o.write(link);
      await o.choose();
      expect(filesWith('The signed lease', 'Office', 'savedBy', 'RAFT', name.slice(0, 8), key)).toEqual([]);
      const stored = o.ana.disk.contentOf(o.attachmentFiles()[0]!);
      expect(stored.length).toBe(codecFor(key).storedBytes('The signed lease'.length));
      const decrypter = new Decrypter();
      decrypter.addIdentity(key);
      expect(await decrypter.decrypt(stored, 'text')).toBe('The signed lease');
      expect(JSON.stringify([o.ana.member.status(), diagnosticsOf(o.ana.member)])).not.toContain(key.slice(-58));
      expect((await o.restore([name])).opened).toBe(1);
    },
  );

  it.each([null, otherBackupKey])('is locked, not damaged, for a laptop with key number %#', async (key) => {
    await o.setUp();
    o.key = key;
    const fresh = await o.newLaptop();
    const [path] = o.filesIn() as [string];
    expect(await o.call('backup.scan', { path: folder }, fresh)).toEqual({
      laptops: [],
      backups: [],
      unreadable: [],
      notDownloaded: [],
      locked: 1,
    });
    for (const method of ['backup.inspect', 'backup.restore'] as const)
      await expect(o.call(method, { path }, fresh)).rejects.toMatchObject({ code: 'backup-locked' });
    await o.call('backup.unlock', { key: backupKey.toLowerCase() }, fresh);
    expect(await o.proposedOn(fresh)).toBe(path);
  });

  it('does not try its key on thousands of recipients in someone else’s file', async () => {
    await o.setUp();
    const [version, ...header] = Buffer.from(o.ana.disk.contentOf(o.filesIn()[0]!)).toString('latin1').split('\n');
    const recipients = `${header[0]}\n${header[1]}\n`.repeat(2_000);
    const path = `${folder}/many.raftpad`;
    await o.put(path, Buffer.from(`${version}\n${recipients}${header.join('\n')}`, 'latin1'));
    const decrypt = vi.spyOn(Decrypter.prototype, 'decryptHeader');
    await expect(o.call('backup.inspect', { path })).rejects.toMatchObject({ code: 'backup-damaged' });
    expect(decrypt).not.toHaveBeenCalled();
  });

  it('rejects a key with a typing mistake, without quoting it', async () => {
    await o.setUp();
    const key = backupKey.slice(0, -1) + (backupKey.endsWith('Q') ? 'P' : 'Q');
    await expect(o.call('backup.unlock', { key })).rejects.toMatchObject({
      code: 'invalid-request',
      message: 'This is not a backup key. Check it for typing mistakes.',
    });
  });

  it('never lets an older readable backup pass for the latest', async () => {
    await o.setUp(1, { isEncrypted: false });
    await o.write('1');
    await o.encrypt();
    o.key = null;
    const fresh = await o.newLaptop();
    const scan = () => o.call('backup.scan', { path: folder }, fresh);
    expect(await scan()).toMatchObject({ locked: 1, backups: [{ isEncrypted: false, hasNewerLocked: true }] });
    await o.call('backup.unlock', { key: backupKey }, fresh);
    expect(await scan()).toMatchObject({ locked: 0, backups: [{ isEncrypted: true, hasNewerLocked: false }] });
  });

  it('does not take a colleague’s backups for newer ones, but does those of the laptop’s successor', async () => {
    await o.setUp(2);
    const [ana, bo] = o.office.laptops as [Laptop, Laptop];
    const isOutdated = async (): Promise<boolean> => {
      await o.carry(o.ana, reader);
      return (await o.call('backup.scan', { path: folder }, reader)).backups[0]!.hasNewerLocked;
    };
    const reader = await o.newLaptop();
    const successor = await o.newLaptop();
    o.ana = bo;
    await o.encrypt(otherBackupKey);
    expect(await isOutdated()).toBe(false);

    await o.call('backup.restore', { path: o.filesIn(folder, ana)[0]! }, successor);
    o.ana = successor;
    await o.encrypt(otherBackupKey);
    expect(await isOutdated()).toBe(true);
  });

  it.each([
    ['began after its last backup', true],
    ['grew beside it', false],
  ])('takes a locked store without a label that %s for a newer one: %s', async (_when, hasNewerLocked) => {
    await o.setUp(2);
    const [ana, bo] = o.office.laptops as [Laptop, Laptop];
    o.key = otherBackupKey;
    await o.choose(bo);
    if (!hasNewerLocked) await o.backUp();
    await o.pass(1_000);
    await o.call('backup.now', {}, bo);
    await o.carry(bo, ana);
    for (const path of ana.disk.paths()) if (/Raftpad .*\/\.raftpad-backups-/.test(path)) await ana.disk.remove(path);
    expect((await o.call('backup.scan', { path: folder })).backups).toMatchObject([{ hasNewerLocked }]);
  });

  it.each(['saved by hand', 'from release 0.9'])(
    'takes only the same member’s locked store for newer than a backup %s',
    async (kind) => {
      await o.setUp(2, { choose: false });
      const [ana, bo] = o.office.laptops as [Laptop, Laptop];
      const path = await o.saveChainedFile();
      if (kind === 'saved by hand') await ana.disk.rename(path, `${folder}/by hand.raftpad`);
      const reader = await o.newLaptop();
      const isOutdatedBy = async (laptop: Laptop): Promise<boolean> => {
        await o.pass(1_000);
        o.key = otherBackupKey;
        await o.choose(laptop);
        await o.carry(laptop, reader);
        return (await o.call('backup.scan', { path: folder }, reader)).backups[0]!.hasNewerLocked;
      };
      expect([await isOutdatedBy(bo), await isOutdatedBy(ana)]).toEqual([false, true]);
    },
  );

  it('stays encrypted after a restart, and in another folder unless that is turned off', async () => {
    await o.setUp();
    await o.quit();
    await o.start();
    await o.ana.disk.makeDirectory('/other');
    o.ana.member.automaticBackups.setFolder('/other');
    expect(o.status?.isEncrypted).toBe(true);
    o.ana.member.automaticBackups.setFolder('/other', { key: null });
    expect(o.status?.isEncrypted).toBe(false);
  });

  it('gets a new key while its drive is unplugged, without writing to the mount point', async () => {
    await o.setUp();
    await o.ana.disk.rename(folder, '/drawer');
    await o.encrypt(otherBackupKey);
    expect([await o.ana.disk.list(folder), o.status?.failure?.reason]).toEqual([[], 'missing']);
  });

  it('lets the readable files of release 0.10 expire, except one that was renamed to keep it', async () => {
    await o.setUp(1, { choose: false });
    const earlier = await o.saveChainedFile();
    const renamed = await o.saveChainedFile('Keep Office');
    await o.write('1');
    await o.choose();
    expect([filesWith('Office'), (await o.restore()).text]).toEqual([[renamed, earlier], '10']);
    for (let week = 0; week < 4; week += 1) await o.passDays(7);
    expect(filesWith('Office')).toEqual([renamed]);
  });
});

describe('a backup that is saved by hand', () => {
  const path = `${folder}/by hand.raftpad`;

  it('is an age file that needs the key, and restores with all its attachments', async () => {
    await o.setUp(1, { choose: false });
    const lease = await o.attach('Lease', 200_000);
    await o.choose();
    const saved = await o.call('backup.save', { path });
    const stored = o.ana.disk.contentOf(path);
    expect([saved, filesWith('Office', 'RAFT')]).toMatchObject([{ isEncrypted: true, bytes: stored.length }, []]);
    const decrypter = new Decrypter();
    decrypter.addIdentity(backupKey);
    expect(await decrypter.decrypt(stored, 'text')).toMatch(/^RAFTBKUP/);

    const fresh = await o.office.addLaptop(FullEndpoint);
    await o.put(path, stored, fresh);
    await expect(o.call('backup.restore', { path }, fresh)).rejects.toMatchObject({ code: 'backup-locked' });
    await o.call('backup.unlock', { key: `My backup key:\n${backupKey}\n${'Keep it safe. '.repeat(10_000)}` }, fresh);
    expect(await o.call('backup.inspect', { path }, fresh)).toMatchObject({ files: 1, bytes: stored.length });
    await o.call('backup.restore', { path }, fresh);
    expect(await o.opens(lease.name, fresh)).toBe(true);

    const secondChunk = 184 + 65_552;
    for (const harmed of [stored.with(100_000, stored[100_000]! ^ 1), stored.subarray(0, secondChunk)]) {
      fresh.disk.setContent(path, harmed);
      await expect(o.call('backup.inspect', { path }, fresh)).rejects.toMatchObject({ code: 'backup-damaged' });
    }
  });

  it('keeps the app’s key while automatic backups are off, and is only readable on request', async () => {
    await o.setUp();
    o.ana.member.automaticBackups.setFolder(null, { key: backupKey });
    expect([(await o.call('backup.save', { path })).isEncrypted, filesWith('RAFTBKUP')]).toEqual([true, []]);
    const { isEncrypted } = await o.call('backup.save', { path, readable: true });
    expect([isEncrypted, filesWith('RAFTBKUP')]).toEqual([false, [path]]);
  });

  it('waits for the key, if the app has yet to give it', async () => {
    await o.setUp(1, { choose: false });
    const briefing = Promise.withResolvers<undefined>();
    o.ana.member.backupKeyring.waitFor(briefing.promise);
    await o.ana.disk.makeDirectory(folder);
    const saving = o.ana.call('backup.save', { path });
    await o.pass(1_000);
    o.ana.member.automaticBackups.setFolder(null, { key: backupKey });
    briefing.resolve(undefined);
    expect((await o.office.time.finish(saving)).isEncrypted).toBe(true);
  });

  it('replaces an empty file, but one with an earlier key only once the member is given that key', async () => {
    await o.setUp();
    await o.put(path, new Uint8Array());
    await o.call('backup.save', { path });
    await o.encrypt(otherBackupKey);
    await o.quit();
    await o.start();
    await expect(o.call('backup.save', { path })).rejects.toThrow('before a key change');
    await o.call('backup.unlock', { key: backupKey });
    expect((await o.call('backup.save', { path })).isEncrypted).toBe(true);
  });

  it('fails on a full drive, and leaves the earlier file', async () => {
    await o.setUp();
    await o.call('backup.save', { path });
    await o.attach('Lease', 600_000);
    const before = o.filesIn();
    o.limitDrive(100_000);
    await expect(o.call('backup.save', { path })).rejects.toThrow('full');
    expect([o.filesIn(), (await o.call('backup.inspect', { path })).notes]).toEqual([before, 1]);
  });
});

it('a drive that release 0.10 has filled gets room even for the new folders', async () => {
  await o.setUp(1, { choose: false });
  const oldest = await o.saveChainedFile('Office', '2020-01-01');
  const last = await o.saveChainedFile();
  const { disk } = o.ana;
  const makeDirectory = disk.makeDirectory.bind(disk);
  vi.spyOn(disk, 'makeDirectory').mockImplementation((path) =>
    path.startsWith(`${folder}/`) && disk.paths().includes(oldest)
      ? Promise.reject(failure('EDQUOT'))
      : makeDirectory(path),
  );
  await o.choose();
  expect([o.status?.failure, filesWith('Office')]).toEqual([null, [last]]);
});

describe('the backups that nothing expires', () => {
  const unused = async (laptop = o.ana) => (await o.call('backup.listUnused', {}, laptop)).backups;

  it('include the readable ones from before the key, which can be deleted without touching other files', async () => {
    await o.setUp(1, { choose: false, isEncrypted: false });
    await o.attach('Lease', 1_000);
    await o.saveChainedFile();
    await o.choose();
    expect(await unused()).toEqual([]);
    const ownFile = o
      .filesIn()
      .at(-1)!
      .replace(/[^/]*$/, 'my list.txt');
    await o.put(ownFile, Buffer.from('Office'));
    await o.encrypt();
    const readable = { isReadable: true, isOwn: true, clusterName: 'Office', savedBy: 'Ana' };
    expect(await unused()).toMatchObject([readable, { ...readable, lastDate: '2020-01-06' }]);
    for (const { id } of await unused()) await o.call('backup.deleteUnused', { id });
    expect([await unused(), filesWith('Office'), o.attachmentFiles().length]).toEqual([[], [ownFile], 1]);
  });

  it('include those of a lost laptop, whose files its successor leaves alone', async () => {
    await o.setUp();
    const lost = o.filesIn();
    const fresh = await o.newLaptop();
    await o.call('backup.restore', { path: lost[0]! }, fresh);
    o.ana = fresh;
    await o.encrypt(otherBackupKey);
    await o.quit();
    await o.start();
    expect(await unused(), 'while it may still be running').toEqual([]);
    await o.passDays(8);
    expect(await unused()).toMatchObject([{ isOwn: false }]);
    for (let week = 0; week < 7; week += 1) await o.passDays(7);
    expect(o.filesIn()).toEqual(expect.arrayContaining(lost));
    expect(await unused()).toMatchObject([{ isReadable: false, isOwn: false, clusterName: null }]);
  });

  it('include those of a replaced laptop at once, if the user has said that it is lost', async () => {
    await o.setUp();
    const [path] = o.filesIn() as [string];
    o.ana = await o.newLaptop();
    await o.call('backup.restore', { path });
    await o.encrypt(otherBackupKey);
    await o.call('backup.recover', { path, vouch: true });
    expect(await unused()).toMatchObject([{ isOwn: false }]);
  });

  it('never include those of another member that has the same marker, as a copied profile may', async () => {
    await o.setUp(2, { choose: false });
    const [ana, bo] = o.office.laptops as [Laptop, Laptop];
    for (const [laptop, key] of [
      [ana, backupKey],
      [bo, otherBackupKey],
    ] as const) {
      await o.put(`${folder}/.raftpad-backups-app`, new Uint8Array(), laptop);
      laptop.member.automaticBackups.setFolder(folder, { marker: 'app', key });
    }
    await o.pass(pollMs);
    await o.carry(bo, ana);
    expect([o.filesIn().length, await unused()]).toEqual([2, []]);
    bo.cutPower();
    await o.pass(20_000);
    expect(await unused(), 'while it is away').toEqual([]);
  });

  it('include this laptop’s own from release 0.11 with an earlier key, once it is given that key', async () => {
    await o.setUp();
    const label = o.ana.disk.paths().find((path) => /Raftpad .*\/\.raftpad-backups-/.test(path))!;
    await o.encrypt(otherBackupKey);
    await o.ana.disk.remove(label);
    await o.quit();
    await o.start();
    expect(await unused()).toEqual([]);
    await o.call('backup.unlock', { key: backupKey });
    expect(await unused()).toMatchObject([{ isOwn: true }]);
  });

  it('include this laptop’s own with an earlier key, which it no longer knows', async () => {
    await o.setUp();
    await o.encrypt(otherBackupKey);
    await o.quit();
    await o.start();
    expect(await unused()).toMatchObject([{ isOwn: true, clusterName: null }]);
  });

  it('include a colleague’s only once the group has removed that laptop', async () => {
    await o.setUp(3);
    const bo = o.office.laptops[1]!;
    o.key = otherBackupKey;
    await o.choose(bo);
    await o.carry(bo, o.ana);
    const id = o.filesIn(folder, bo)[0]!.split('/')[2]!;
    await expect(o.call('backup.deleteUnused', { id })).rejects.toMatchObject({ code: 'refused' });
    await o.passDays(40);
    expect(await unused(), 'while it is connected').toEqual([]);
    await o.passDays(-40);
    const { self } = bo.member;
    bo.cutPower();
    await o.pass(20_000);
    expect(await unused(), 'while it is away').toEqual([]);
    await o.call('remove', { members: [self] });
    expect(await unused()).toMatchObject([{ id, isOwn: false }]);
  });

  it('include those of a group that was left, but never those of any of the app’s current groups', async () => {
    await o.setUp(1, { choose: false });
    await o.put(`${folder}/.raftpad-backups-app`, new Uint8Array());
    o.ana.member.automaticBackups.setFolder(folder, { marker: 'app', key: backupKey });
    await o.pass(pollMs);
    const [first] = o.filesIn().map((path) => path.split('/')[2]!) as [string];
    const { id: privateClusterId } = o.ana.member.lifecycle.requireCluster();
    await expect(o.call('backup.deleteUnused', { id: first })).rejects.toMatchObject({ code: 'refused' });
    await o.call('leave', { force: true });
    await o.call('create', { clusterName: 'Club' });
    await o.pass(paceMs);
    expect(await unused()).toMatchObject([{ id: first, isOwn: true, isReadable: false, clusterName: 'Office' }]);

    o.ana.member.takeSiblings({ members: [], clusterIds: [], privateClusterId });
    expect(await unused()).toEqual([]);
    for (const id of [first, '..', ''])
      await expect(o.call('backup.deleteUnused', { id })).rejects.toMatchObject({ code: 'refused' });
  });
});
