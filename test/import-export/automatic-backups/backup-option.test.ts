import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { parseMemberCommand } from '../../../src/member/command-line.ts';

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
