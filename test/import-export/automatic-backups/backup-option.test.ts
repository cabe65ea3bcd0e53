import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { parseMemberCommand } from '../../../src/member/command-line.ts';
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

it('the backup key is read from a file by age-keygen, and is never quoted in an error', () => {
  const file = join(temporaryFolder(), 'key.txt');
  writeFileSync(file, `# created: 2027-03-14\r\n# public key: age1abc\r\n${backupKey}\r\n`);
  const withKey = (given: string) => parse('--backup-dir', 'stick', '--backup-key', given);
  expect([file, 'none'].map(withKey)).toMatchObject([{ options: { backupKey } }, { options: { backupKey: null } }]);
  expect(() => parse('--backup-key', file)).toThrow('needs --backup-dir');
  expect(() => withKey(backupKey)).toThrow(/^--backup-key needs the path of a file, not the key itself\.$/);
  expect(() => withKey(backupKey.slice(0, -1))).toThrow(/^The file after --backup-key cannot be read\.$/);
  writeFileSync(file, backupKey.slice(0, -1));
  expect(() => withKey(file)).toThrow('needs a file with one key');
});
