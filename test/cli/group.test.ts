import { globSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { backupKey, otherBackupKey } from '../support/backup-keys.ts';
import { addressOf, idOf, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { longTimeout, writeNote } from '../support/members/notes.ts';
import { step } from '../support/story.ts';
import { waitForExit, Shell } from './support/shell.ts';
import { ProcessWatch } from '../support/process-watch.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

const failure = (status: number, words: string) => ({ status, stderr: expect.stringContaining(words) });
const unhealthy = (words: string) => ({ status: 2, stdout: expect.stringContaining(words) });

describe('a headless member', () => {
  it('reports a lost majority and a recovery elsewhere, and rejoins only when told to', async () => {
    const ana = await laptops.start({ name: 'Ana' });
    await ana.call('create', { clusterName: 'Field team', votes: 'keep' });
    const usedLink = (await ana.call('createInvite', longTimeout)).link;
    let shelf = await laptops.start({ name: 'Shelf' });
    await shelf.call('joinByInvite', { link: usedLink });
    await ana.until('both vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
    await shelf.call('notes.list', { linearizable: true, ...longTimeout });
    const shell = Shell.of(shelf);
    const asService = (link: string) =>
      shell.start('member', '--no-mdns', '--listen', addressOf(shelf).replace(/\/p2p\/.*/, ''), '--join', link);

    await step('Ana recovers the group alone', async () => {
      expect(await Shell.of(ana).run('recover', '--yes')).toMatchObject(failure(77, 'has a majority'));
      await shelf.end('SIGKILL');
      await expect.poll(() => ana.output).toContain('The group has no majority without Shelf');
      expect(await Shell.of(ana).run('status', '--check')).toMatchObject(unhealthy('raftpad recover'));
      expect(await Shell.of(ana).run('recover', '--yes')).toMatchObject(failure(64, 'What happened to Shelf'));
      expect(await Shell.of(ana).run('recover', '--away')).toMatchObject(failure(77, 'without Shelf'));
      await Shell.of(ana).output('recover', '--away', '--yes');
      await writeNote(ana, 'Later', 'after the loss');
    });
    await step('starting the service with an unused invite exits with advice on rejoining', async () => {
      const { link } = await ana.call('createInvite', longTimeout);
      expect(await waitForExit(asService(link))).toMatchObject(failure(64, '“raftpad rejoin”'));
    });
    await step('starting the service with its original, already used invite changes nothing', async () => {
      const service = asService(usedLink);
      const watch = new ProcessWatch('The service', service);
      let log = '';
      service.stderr.setEncoding('utf8').on('data', (text: string) => (log += text));
      try {
        await expect.poll(() => log).toContain('The group continued with Ana');
        expect(await shell.run('status', '--check')).toMatchObject(unhealthy('“raftpad rejoin”'));
      } finally {
        await watch.end('SIGKILL');
      }
    });
    await step('rejoin fetches the new notes, and merges the local ones', async () => {
      shelf = await laptops.restart(shelf);
      await shelf.until('it has heard of Ana', ({ cluster }) => cluster?.elsewhere.length === 1);
      expect(await shell.run('rejoin')).toMatchObject(failure(77, 'merge its changes'));
      await shell.output('new', 'Offline', 'written alone');
      await shell.output('rejoin', '--yes');
      await expect.poll(async () => (await Shell.of(ana).run('cat', 'Offline')).stdout).toContain('written alone');
      expect(await shell.output('cat', 'Later', '--committed')).toBe('after the loss');
      expect((await ana.now()).cluster?.members.map(({ member }) => member)).toContain(idOf(shelf));
    });
  });

  it('ends the open invites when it removes a laptop, and can list and revoke them', async () => {
    const [shelf, bo] = (await laptops.cluster('Shelf', 'Bo')) as [MemberProcess, MemberProcess];
    const shell = Shell.of(shelf);
    const room = await shelf.call('createInvite', { room: true, ...longTimeout });
    const single = await shelf.call('createInvite', longTimeout);
    expect(await shell.run('remove', 'Bo')).toMatchObject(failure(77, '2 open invites'));
    expect(await shell.output('invites')).toMatch(
      new RegExp(`^${single.invite}\tone laptop\t.*\tShelf\n${room.invite}\ta room, 0 guests\t`),
    );
    expect((await shell.run('invites', '--end', 'unknown')).status).toBe(66);
    expect(await shell.output('invites', '--end', single.invite)).toBe('Ended 1 invite.\n');
    expect(await shell.output('remove', idOf(bo), '--yes')).toContain('Ended 1 invite.');
    expect((await shelf.now()).invites.map(({ state }) => state)).toEqual(['revoked', 'revoked']);
  });

  it('blocks a laptop that is lost, and ends the open invites', async () => {
    const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
    const shell = Shell.of(ana);
    await ana.call('createInvite', longTimeout);
    await bo.end('SIGKILL');
    await ana.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
    expect(await shell.run('recover', '--lost', 'Ana', '--yes')).toMatchObject(failure(66, 'No laptop is called'));
    expect(await shell.run('recover', '--lost', 'Bo')).toMatchObject(failure(77, 'will be blocked'));
    await shell.output('recover', '--lost', 'Bo', '--yes');
    const { cluster, invites } = await ana.until('it is recorded', (status) => status.cluster?.recovery !== null);
    expect([cluster?.recovery?.former, invites[0]?.state]).toEqual([[], 'revoked']);
  });

  it('lists the laptops with its name, and answers whether they are its own', async () => {
    const [desk, travel] = (await laptops.cluster('Ana', 'Travel')) as [MemberProcess, MemberProcess];
    const shell = Shell.of(desk);
    expect(await shell.run('mine', 'Travel')).toMatchObject(failure(66, 'No other laptop is called “Ana”'));
    await travel.call('setLabel', { label: 'Travel' });
    await travel.call('setName', { name: 'Ana' });
    await desk.until('it is asked', ({ cluster }) => cluster?.namesakes !== undefined);
    const label = `Ana (Travel) (${travel.status.self.fingerprint})`;
    expect(await shell.output('status')).toContain('raftpad mine');
    expect(await shell.output('mine')).toBe(`${label}: not answered\n`);
    expect(await shell.output('status')).toContain(`  ${label}: `);
    expect(await shell.output('mine', 'ana (travel)')).toBe(`${label}: yours\n`);
    expect(await shell.output('mine', 'Ana')).toBe(`${label}: yours\n`);
    expect(await shell.output('mine', idOf(travel), '--no')).toBe(`${label}: not yours\n`);
    expect(await shell.run('mine', '--no')).toMatchObject(failure(64, 'needs a LAPTOP'));
  });

  it("overwrites only its own group's backups, even if another group has the same name", async () => {
    const [[ana], [bo]] = (await Promise.all([laptops.cluster('Ana'), laptops.cluster('Bo')])) as [
      [MemberProcess],
      [MemberProcess],
    ];
    const disk = await laptops.folder();
    const saveBoth = (): Promise<string[]> =>
      Promise.all([ana, bo].map(async (member) => (await Shell.of(member).output('backup', disk)).trim()));
    await saveBoth();
    const [ofAna = '', ofBo = ''] = await saveBoth();
    expect(await ana.call('backup.inspect', { path: ofAna })).toMatchObject({ savedBy: 'Ana' });
    expect(await ana.call('backup.inspect', { path: ofBo })).toMatchObject({ savedBy: 'Bo' });
    expect(ofAna + ofBo).not.toContain('(3)');

    expect(await Shell.of(bo).run('backup', ofAna, '--yes')).toMatchObject(failure(77, 'another group'));
    await writeFile(ofAna, (await readFile(ofAna)).subarray(0, -1));
    await expect(bo.call('backup.save', { path: ofAna })).rejects.toMatchObject({ code: 'other-backup' });
    const wanted = { path: `${ofAna}.new` };
    const atOnce = await Promise.allSettled([ana, bo].map((member) => member.call('backup.save', wanted)));
    expect(atOnce.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  });

  it('continues nightly backups after the backup file was truncated or restored, and preserves that file', async () => {
    const [shelf] = (await laptops.cluster('Shelf')) as [MemberProcess];
    const shell = Shell.of(shelf);
    const disk = await laptops.folder();
    const file = path.join(disk, 'nightly.raftpad');
    const later = path.join(disk, 'later.raftpad');
    async function expectKeptAs(name: string): Promise<void> {
      const before = await readFile(file);
      const keptAs = path.join(disk, name);
      expect(await shell.run('backup', file)).toMatchObject(failure(77, '--yes'));
      expect(JSON.parse(await shell.output('backup', file, '--yes', '--json'))).toMatchObject({ path: file, keptAs });
      expect(await readFile(keptAs)).toEqual(before);
      expect(await shelf.call('backup.save', { path: file, setAside: true })).not.toHaveProperty('keptAs');
    }
    await shelf.call('backup.save', { path: file });
    await writeFile(file, (await readFile(file)).subarray(0, 100));
    await expectKeptAs('nightly kept.raftpad');

    await writeNote(shelf, 'Only in the former group');
    await shelf.call('backup.save', { path: later });
    await shelf.call('backup.restore', { path: file, leave: {} });
    await expectKeptAs('nightly kept (2).raftpad');
    await expect(shelf.call('backup.save', { path: later, setAside: true })).rejects.toThrow('another group');
  });

  it('restores the latest backup in a folder, but asks first if the group had other laptops', async () => {
    const backupFolder = await laptops.folder();
    const [ana, bo] = (await laptops.clusterOf(
      ['Ana', 'Bo'].map((name) => ({ name, backupFolder, backupKeyFile: 'none' })),
    )) as [MemberProcess, MemberProcess];
    await bo.call('backup.now', {});
    await ana.call('backup.now', {});
    await writeNote(ana, 'Afternoon');
    await ana.call('backup.now', {});
    const shell = Shell.of(await laptops.start({ name: 'New' }));

    expect(await shell.run('restore', backupFolder)).toMatchObject(failure(67, '--laptop'));
    expect(await shell.run('restore', backupFolder, '--laptop', 'Ana')).toMatchObject(failure(77, 'may still exist'));
    expect((await shell.run('restore', backupFolder, '--laptop', 'Ana', '--yes')).status).toBe(0);
    expect(await shell.output('list')).toContain('Afternoon');
    const unsent = await Shell.of(bo).run('restore', backupFolder, '--laptop', 'Ana', '--unsent');
    expect(unsent).toMatchObject({
      status: 0,
      stdout: 'Merged unsent work into 0 notes.\nBrought back 0 recovered texts.\n',
    });
  });

  it('restores an encrypted folder only with its key, and names the attachments that the folder lacks', async () => {
    const backupFolder = await laptops.folder();
    const desk = await laptops.folder();
    const backupKeyFile = path.join(desk, 'key.txt');
    const otherKeyFile = path.join(desk, 'other.txt');
    await writeFile(backupKeyFile, `# from age-keygen\n${backupKey}\n`);
    await writeFile(otherKeyFile, otherBackupKey);
    const [plain] = (await laptops.clusterOf([{ name: 'Ana', backupFolder, backupKeyFile: 'none' }])) as [
      MemberProcess,
    ];
    await plain.call('backup.now', {});
    await plain.end('SIGTERM');
    const ana = await laptops.startIn(plain.dataDirectory, { name: 'Ana', backupFolder, backupKeyFile });
    const { name } = await ana.call('files.add', { path: otherKeyFile });
    await writeNote(ana, 'Lease', `[scan](attachments/${name})`);
    const startOf = async (...options: string[]): Promise<string> =>
      (await readFile((await Shell.of(ana).output('backup', desk, ...options)).trim(), 'latin1')).slice(0, 8);
    expect([await startOf(), await startOf('--readable')]).toEqual(['age-encr', 'RAFTBKUP']);
    await ana.end('SIGTERM');
    await rm(path.join(backupFolder, globSync('*/attachments/*/*.age', { cwd: backupFolder })[0]!));
    const fresh = await laptops.start({ name: 'New' });
    const shell = Shell.of(fresh);

    expect(await shell.run('restore', backupFolder, '--yes')).toMatchObject(failure(77, 'encrypted. Pass --key FILE'));
    expect(await shell.run('restore', backupFolder, '--key', otherKeyFile)).toMatchObject(failure(77, 'another key'));
    const restored = await shell.feed(backupKey, 'restore', backupFolder, '--key', '-');
    expect(restored).toMatchObject(failure(0, 'This backup lacks an attachment of “Lease”.'));
    expect(await shell.output('list')).toContain('Lease');
    expect(ana.output + fresh.output + restored.stderr).not.toContain(backupKey.slice(16));
  });

  it('without its key does not take a colleague’s readable backup for its own', async () => {
    const backupFolder = await laptops.folder();
    const desk = await laptops.folder();
    const backupKeyFile = path.join(desk, 'key.txt');
    await writeFile(backupKeyFile, backupKey);
    for (const options of [
      { name: 'Ana', backupKeyFile },
      { name: 'Bo', backupKeyFile: 'none' },
    ]) {
      const [member] = (await laptops.clusterOf([{ ...options, backupFolder }])) as [MemberProcess];
      await member.call('backup.now', {});
      await member.end('SIGTERM');
    }
    const shell = Shell.of(await laptops.start({ name: 'New' }));

    const unasked = ['member', '--data-dir', path.join(desk, 'data'), '--no-mdns', '--backup-dir', backupFolder];
    expect(await shell.run(...unasked)).toMatchObject(failure(64, 'or --backup-key none'));
    expect(await shell.run('restore', backupFolder)).toMatchObject(failure(77, 'Pass --key FILE'));
    expect(await shell.run('restore', backupFolder, '--laptop', 'Ana')).toMatchObject(failure(77, 'Pass --key FILE'));
    const wrong = await shell.feed(otherBackupKey, 'restore', backupFolder, '--key', '-');
    expect(wrong).toMatchObject(failure(77, 'another key'));
    expect((await shell.run('restore', backupFolder, '--laptop', 'Bo')).status).toBe(0);
  });

  it(
    'asks for confirmation in a terminal before leaving its group to restore a backup',
    { tags: 'linux' },
    async () => {
      const [shelf] = (await laptops.cluster('Shelf')) as [MemberProcess];
      const shell = Shell.of(shelf);
      await writeNote(shelf, 'Saved', 'in time');
      const file = path.join(await laptops.folder(), 'camp.raftpad');
      await shell.output('backup', file);
      await writeNote(shelf, 'Too late');

      expect((await shell.run('restore', `${file}.missing`, '--yes')).status).toBe(66);
      expect((await shell.onTerminal('n\n', 'restore', file)).status).toBe(77);
      expect(await shell.output('list')).toContain('Too late');
      expect((await shell.onTerminal('y\n', 'restore', file, '--name', 'Camp')).stdout).toContain(
        'is in the group “Camp”',
      );
      expect(await shell.output('list')).toMatch(/^[^\n]*\tSaved\n$/);
    },
  );
});
