import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { BackupSettings } from '../../electron/files/backup-settings.ts';
import type { BackupProposal } from '../../src/api/shell/shell.ts';
import { backupKey } from '../support/backup-keys.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Chooses a folder as the dialogs do, and returns the key that they offer. */
async function choose(settings: BackupSettings, folder: string, isEncrypted = true): Promise<string> {
  const { key } = (await settings.propose(folder)) as BackupProposal;
  expect(settings.confirm(isEncrypted ? key.slice(-6) : null)).toBe(true);
  return key;
}

const open = (profile: string): BackupSettings => new BackupSettings(profile, () => undefined);

it('backups are offered only while notes have no other copy, and never again after a decision', () => {
  const profile = temporaryFolder();
  const first = open(profile);
  first.summaryChanged('member', { isOnlyCopy: false });
  expect(first.overview).toEqual({
    folder: null,
    encryption: 'undecided',
    hasKey: false,
    groups: {},
    unprotectedSinceMs: null,
  });
  first.summaryChanged('member-private', { isOnlyCopy: true });
  expect(first.overview.unprotectedSinceMs).not.toBeNull();

  writeFileSync(path.join(profile, 'backups.json'), '{"unprotectedSinceMs":5}');
  const second = open(profile);
  expect(second.overview.unprotectedSinceMs).toBeNull();
  second.summaryChanged('member-private', { isOnlyCopy: true });
  expect(second.overview).toMatchObject({ folder: null, unprotectedSinceMs: 5 });
  second.decline();

  const third = open(profile);
  third.summaryChanged('member-private', { isOnlyCopy: true });
  expect([third.folder, third.overview.unprotectedSinceMs]).toEqual([null, null]);
});

it('the chosen folder is remembered, unless it would be lost with the profile', async () => {
  const profile = temporaryFolder();
  const folder = temporaryFolder();
  mkdirSync(path.join(profile, 'backups'));
  await choose(open(profile), folder);
  expect(await open(profile).propose(path.join(profile, 'backups'))).toBe('in-data-folder');
  expect(open(profile).folder).toBe(folder);
});

it('a chosen folder gets the marker that the members look for, which is the same after a restart', async () => {
  const profile = temporaryFolder();
  const folder = temporaryFolder();
  await choose(open(profile), folder);
  expect(readdirSync(folder)).toEqual([`.raftpad-backups-${open(profile).forMembers!.marker}`]);
});

it('a folder from release 0.9 gets no marker from the app, because another drive may have its path now', () => {
  const profile = temporaryFolder();
  const folder = temporaryFolder();
  writeFileSync(path.join(profile, 'backups.json'), JSON.stringify({ folder }));
  expect(open(profile).forMembers).toEqual({ ...open(profile).forMembers, folder });
  expect(readdirSync(folder)).toEqual([]);
});

it('a damaged file does not stop the backups, because the members remember their folder and key', () => {
  const profile = temporaryFolder();
  writeFileSync(path.join(profile, 'backups.json'), '{"fol');
  const settings = open(profile);
  expect(settings.folder).toBeUndefined();
  const automaticBackups = { folder: '/stick', isEncrypted: true, savedAtMs: 5, failure: null };
  settings.summaryChanged('member', { automaticBackups, backupKey });
  expect(settings.overview).toMatchObject({ folder: '/stick', groups: { member: automaticBackups } });
  expect(open(profile).forMembers).toMatchObject({ folder: '/stick', key: backupKey });
});

it('no member hears of a folder before its key is confirmed, or readable backups are chosen', async () => {
  const profile = temporaryFolder();
  const folder = temporaryFolder();
  const settings = open(profile);
  expect(settings.confirm(null)).toBe(false);
  const { key } = (await settings.propose(folder)) as BackupProposal;
  expect([settings.confirm(''), settings.confirm(key.slice(-7, -1)), settings.forMembers]).toEqual([
    false,
    false,
    undefined,
  ]);
  expect(settings.confirm(key.slice(-6).toLowerCase())).toBe(true);
  expect(open(profile).forMembers).toMatchObject({ folder, key });
  expect(JSON.stringify(settings.overview)).not.toContain(key);
});

it('the key outlasts a pause and a change of folder, and the members hear of a new one', async () => {
  const heard: unknown[] = [];
  const settings: BackupSettings = new BackupSettings(temporaryFolder(), () => heard.push(settings.forMembers?.key));
  const key = await choose(settings, temporaryFolder());
  settings.decline();
  expect(await choose(settings, temporaryFolder())).toBe(key);
  expect(await settings.propose(temporaryFolder())).toMatchObject({ key, isNew: false });
  const next = (await settings.proposeNewKey()) as BackupProposal;
  expect(next.isNew).toBe(true);
  settings.confirm(next.key.slice(-6));
  expect(heard).toEqual([key, key, key, next.key]);
});

it('a restore offers a new key, because a copied profile has the lost laptop’s', async () => {
  const settings = open(temporaryFolder());
  const folder = temporaryFolder();
  const key = await choose(settings, folder);
  const offered = (await settings.propose(folder, { isAfterRestore: true })) as BackupProposal;
  expect([offered.key === key, settings.key]).toEqual([false, key]);
});

it('the owner of a readable folder from release 0.10 is asked once, and it keeps getting backups', async () => {
  const profile = temporaryFolder();
  const folder = temporaryFolder();
  writeFileSync(path.join(profile, 'backups.json'), JSON.stringify({ folder, marker: 'abc' }));
  const settings = open(profile);
  expect([settings.overview.encryption, settings.forMembers]).toEqual(['undecided', { folder, marker: 'abc' }]);
  await choose(settings, folder, false);
  expect([open(profile).overview.encryption, open(profile).forMembers?.key]).toEqual(['off', null]);
});

it('other accounts cannot read the key', { tags: 'posix' }, async () => {
  const profile = temporaryFolder();
  await choose(open(profile), temporaryFolder());
  expect(statSync(path.join(profile, 'backups.json')).mode & 0o077).toBe(0);
});

it.each([true, false])(
  'a copied profile makes no backups until it has a new key (encrypted: %s)',
  async (isEncrypted) => {
    const profile = temporaryFolder();
    const folder = temporaryFolder();
    const oldKey = await choose(open(profile), folder, isEncrypted);
    open(profile).summaryChanged('member', { copiedAs: 'new' });
    const settings = open(profile);
    expect([settings.forMembers?.folder, settings.overview.encryption]).toEqual([null, 'inherited']);
    expect(settings.overview.hasKey).toBe(isEncrypted);

    const key = await choose(settings, folder);
    settings.summaryChanged('member', { copiedAs: 'new' });
    expect(key).not.toBe(oldKey);
    expect(settings.forMembers).toMatchObject({ folder, key });
  },
);

it('a copied profile gets a marker of its own with its new key, but never leaves it on another drive', async () => {
  const profile = temporaryFolder();
  const folder = temporaryFolder();
  await choose(open(profile), folder);
  const original = open(profile).forMembers!.marker;
  open(profile).summaryChanged('member', { copiedAs: 'new' });
  const settings = open(profile);

  const originalMarker = path.join(folder, `.raftpad-backups-${original}`);
  rmSync(originalMarker);
  expect([await settings.proposeNewKey(), readdirSync(folder)]).toEqual([null, []]);

  writeFileSync(originalMarker, '');
  settings.confirm(((await settings.proposeNewKey()) as BackupProposal).key.slice(-6));
  const { marker } = settings.forMembers!;
  expect(marker).not.toBe(original);
  expect(open(profile).forMembers?.marker).toBe(marker);
  expect(readdirSync(folder)).toContain(`.raftpad-backups-${marker}`);
});
