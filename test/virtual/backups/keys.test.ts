import { Decrypter } from 'age-encryption';
import { describe, expect, it, vi } from 'vitest';
import { seriesTag } from '../../../src/lifecycle/backup-layout.ts';
import { diagnosticsOf } from '../../../src/member/shell-reports.ts';
import { codecFor } from '../../../src/storage/snapshot/backup-codec.ts';
import { failure } from '../../../src/virtual/simulated-disk.ts';
import { backupKey, otherBackupKey } from '../../support/backup-keys.ts';
import { BackupOffice, folder, paceMs, pollMs } from './support.ts';

const o = new BackupOffice();

/** Returns the files in the folder whose name or content has one of these words. */
function filesWith(...words: string[]): string[] {
  const { disk } = o.ana;
  const has = (path: string): boolean =>
    words.some((word) => path.includes(word) || Buffer.from(disk.contentOf(path)).includes(word));
  return disk.paths().filter((path) => path.startsWith(folder) && has(path));
}

/** Saves a backup under the name that release 0.10 gave to an automatic one. */
async function saveEarlierFile(prefix = 'Office', date = '2020-01-06'): Promise<string> {
  const tag = seriesTag(o.ana.member.self, o.ana.member.lifecycle.requireCluster().id);
  const path = `${folder}/${prefix} ${date} (auto ${tag}).raftpad`;
  await o.ana.disk.makeDirectory(folder);
  await o.call('backup.save', { path });
  return path;
}

describe('an encrypted folder', () => {
  it('shows no name, text, hash or key, and each attachment is a standard age file', async () => {
    await o.setUp(1, { choose: false });
    const { name, link } = await o.addFile(Buffer.from('The signed lease'));
    await o.write(link);
    await o.choose();
    expect(filesWith('The signed lease', 'Office', 'savedBy', 'RAFT', name.slice(0, 8), backupKey)).toEqual([]);
    const stored = o.ana.disk.contentOf(o.attachmentFiles()[0]!);
    expect(stored.length).toBe(codecFor(backupKey).storedBytes('The signed lease'.length));
    const decrypter = new Decrypter();
    decrypter.addIdentity(backupKey);
    expect(await decrypter.decrypt(stored, 'text')).toBe('The signed lease');
    expect(JSON.stringify([o.ana.member.status(), diagnosticsOf(o.ana.member)])).not.toContain(backupKey.slice(16));
  });

  it.each([null, otherBackupKey])('is locked, not damaged, for a laptop with key number %#', async (key) => {
    await o.setUp();
    o.key = key;
    const fresh = await o.newLaptop();
    const [path] = o.filesIn() as [string];
    expect(await o.call('backup.scan', { path: folder }, fresh)).toEqual({
      laptops: [],
      backups: [],
      unreadable: [],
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
    const decrypt = vi.spyOn(Decrypter.prototype, 'decrypt');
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
    const earlier = await saveEarlierFile();
    const renamed = await saveEarlierFile('Keep Office');
    await o.write('1');
    await o.choose();
    expect([filesWith('Office'), (await o.restore()).text]).toEqual([[renamed, earlier], '10']);
    for (let week = 0; week < 4; week += 1) await o.passDays(7);
    expect(filesWith('Office')).toEqual([renamed]);
  });
});

it('a drive that release 0.10 has filled gets room even for the new folders', async () => {
  await o.setUp(1, { choose: false });
  const oldest = await saveEarlierFile('Office', '2020-01-01');
  const last = await saveEarlierFile();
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
    await saveEarlierFile();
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
    for (let week = 0; week < 7; week += 1) await o.passDays(7);
    expect(o.filesIn()).toEqual(expect.arrayContaining(lost));
    expect(await unused()).toMatchObject([{ isReadable: false, isOwn: false, clusterName: null }]);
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
