import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { BackupSettings } from '../../electron/files/backup-settings.ts';
import { temporaryFolder } from './temporary-folder.ts';

const open = (profile: string): BackupSettings => new BackupSettings(profile, () => undefined);

it('backups are offered only while notes have no other copy, and never again after a decision', () => {
  const profile = temporaryFolder();
  const first = open(profile);
  first.summaryChanged('member', { isOnlyCopy: false });
  expect(first.overview).toEqual({ folder: null, groups: {}, unprotectedSinceMs: null });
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

it('the chosen folder is remembered, unless it would be lost with the profile', () => {
  const [profile, folder] = [temporaryFolder(), temporaryFolder()];
  mkdirSync(path.join(profile, 'backups'));
  expect(open(profile).choose(folder)).toBe('chosen');
  expect(open(profile).choose(path.join(profile, 'backups'))).toBe('in-data-folder');
  expect(open(profile).folder).toBe(folder);
});

it('a chosen folder gets the marker that the members look for, which is the same after a restart', () => {
  const [profile, folder] = [temporaryFolder(), temporaryFolder()];
  open(profile).choose(folder);
  expect(readdirSync(folder)).toEqual([`.raftpad-backups-${open(profile).forMembers!.marker}`]);
});

it('a folder from release 0.9 gets no marker from the app, because another drive may have its path now', () => {
  const [profile, folder] = [temporaryFolder(), temporaryFolder()];
  writeFileSync(path.join(profile, 'backups.json'), JSON.stringify({ folder }));
  expect(open(profile).forMembers).toEqual({ ...open(profile).forMembers, folder });
  expect(readdirSync(folder)).toEqual([]);
});

it('a damaged file does not stop the backups, because the members remember their folder', () => {
  const profile = temporaryFolder();
  writeFileSync(path.join(profile, 'backups.json'), '{"fol');
  const settings = open(profile);
  expect(settings.folder).toBeUndefined();
  const automaticBackups = { folder: '/stick', savedAtMs: 5, failure: null };
  settings.summaryChanged('member', { automaticBackups });
  expect(settings.overview).toMatchObject({ folder: '/stick', groups: { member: automaticBackups } });
  expect(open(profile).folder).toBe('/stick');
});
