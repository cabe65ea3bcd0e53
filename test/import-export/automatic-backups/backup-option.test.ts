import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import {
  BackupKeyNeededError,
  requireKeyChoice,
} from '../../../src/import-export/automatic-backups/automatic-backups.ts';
import { parseMemberCommand, readMemberCommand } from '../../../src/member/command-line.ts';
import { temporaryFolder } from '../../electron/temporary-folder.ts';
import { backupKey } from '../../support/backup-keys.ts';

const parse = (...args: string[]) => parseMemberCommand(['--data-dir', 'data', ...args]);

it.each([
  [[], undefined],
  [['--backup-dir', 'none'], null],
  [['--backup-dir', 'data-backups'], resolve('data-backups')],
])('the options %j choose the backup folder %s', (args, backupFolder) => {
  expect(parse(...args)).toMatchObject({ options: { backupFolder } });
});

it.each(['', 'data', join('data', 'backups')])('the backup folder "%s" is rejected', (folder) => {
  expect(() => parse('--backup-dir', folder)).toThrow('--backup-dir');
});

it('the backup key is read from a file by age-keygen, and is never quoted in an error', async () => {
  const file = join(temporaryFolder(), 'key.txt');
  writeFileSync(file, `# created: 2027-03-14\r\n# public key: age1abc\r\n${backupKey}\r\n`);
  const withKey = (given: string) =>
    readMemberCommand(['--data-dir', 'data', '--backup-dir', 'stick', '--backup-key', given]);
  expect(await withKey(file)).toMatchObject({ options: { backupKey } });
  expect(await withKey('none')).toMatchObject({ options: { backupKey: null } });
  expect(() => parse('--backup-key', file)).toThrow('needs --backup-dir');
  await expect(withKey(backupKey)).rejects.toThrow(/^--backup-key needs the path of a file, not the key itself\.$/);
  await expect(withKey(backupKey.slice(0, -1))).rejects.toThrow(/^The file after --backup-key cannot be read\.$/);
  writeFileSync(file, backupKey.slice(0, -1));
  await expect(withKey(file)).rejects.toThrow('needs a file with one key');
});

it('a new folder needs a choice of key, unless one is remembered', () => {
  expect(() => requireKeyChoice(undefined, '/stick', undefined)).toThrow(BackupKeyNeededError);
  expect(() => requireKeyChoice({ folder: '/stick' }, '/cloud', undefined)).toThrow(BackupKeyNeededError);
  const allowed: Parameters<typeof requireKeyChoice>[] = [
    [undefined, '/stick', null],
    [undefined, '/stick', backupKey],
    [undefined, undefined, undefined],
    [{ folder: '/stick' }, null, undefined],
    [{ folder: '/stick' }, '/stick', undefined],
    [{ folder: '/stick', key: backupKey }, '/cloud', undefined],
  ];
  for (const choice of allowed) expect(() => requireKeyChoice(...choice)).not.toThrow();
});
