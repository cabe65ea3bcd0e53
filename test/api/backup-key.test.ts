import { describe, expect, it } from 'vitest';
import { backupKeysEn } from '../../renderer/i18n/en/backup-keys.ts';
import { backupKeysZhCN } from '../../renderer/i18n/zh-CN/backup-keys.ts';
import { findBackupKeyInFile } from '../../src/api/import-export/backup-key-file.ts';
import { backupKeyPattern, findBackupKey, groupsOfKey, isEndingOf } from '../../src/api/import-export/backup-key.ts';
import { backupKey, otherBackupKey, postQuantumBackupKey } from '../support/backup-keys.ts';

describe.each([backupKey, postQuantumBackupKey])('key number %#', (key) => {
  const printed = groupsOfKey(key).join(' ');
  const page = ({ title, made, use, secret, withoutRaftpad }: typeof backupKeysEn.sheet): string =>
    [title, printed, made('14 March 2027', '/stick'), use, secret, withoutRaftpad].join('\n');

  it.each([
    ['as printed', printed],
    ['in lower case, on several lines', groupsOfKey(key).join('\n').toLowerCase()],
    ['without its prefix', groupsOfKey(key).slice(1).join('-')],
    ['without its prefix, among other words', `Key 2027: ${key.slice(-58)} and so on`],
    ['with the letters that resemble its digits', key.replaceAll('0', 'O').replaceAll('8', 'B').replaceAll('L', '1')],
    ['with a Chinese input method', key.replace(/./g, (each) => String.fromCharCode(each.charCodeAt(0) + 0xfee0))],
    ['on the printed page', page(backupKeysEn.sheet)],
    ['on the printed page in Chinese', page(backupKeysZhCN.sheet)],
    ['quoted in an email', `> ${key.slice(0, 40)}\r\n> ${key.slice(40)}`],
    ['in a heading', `# Backup key: \`${key}\``],
    ['in a long export', `${'name,password\n'.repeat(10_000)}Raftpad,${key}\n${'name,password\n'.repeat(10_000)}`],
    [
      'on numbered lines',
      groupsOfKey(key)
        .map((group, line) => `${line + 1}. ${group}`)
        .join('\n'),
    ],
    ['twice', `${key}\n${printed}`],
    ['beside a mistyped one', `${otherBackupKey.replace('XLMQ', 'XLMP')}\n${key}`],
    ['beside an earlier one in a comment', `# ${otherBackupKey}\n# public key: age1pq1${'q'.repeat(1_950)}\n${key}\n`],
  ])('is found %s', (_how, text) => {
    expect(findBackupKey(text)).toBe(key);
  });

  it('is valid in settings, and not found after any typing mistake', () => {
    expect(key).toMatch(backupKeyPattern);
    for (let at = key.length - 58; at < key.length; at += 1) {
      const mistyped = key.slice(0, at) + (key[at] === 'Q' ? 'P' : 'Q') + key.slice(at + 1);
      expect(findBackupKey(mistyped), `character ${at}`).toBeNull();
    }
  });
});

it.each([
  '',
  backupKey.slice(0, -1),
  `${backupKey}\n${otherBackupKey}`,
  `# Current key: ${backupKey}\n\nOld key: ${otherBackupKey}`,
  `${backupKey}\n${'name,password\n'.repeat(10_000)}${otherBackupKey}`,
])('text number %# is not one key', (text) => {
  expect(findBackupKey(text)).toBeNull();
});

it('a key file is read in the encoding that its byte order mark declares', async () => {
  const text = `\ufeff# ${otherBackupKey}\r\n# 备份密钥\r\n${backupKey}\r\n`;
  for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()])
    expect(await findBackupKeyInFile(bytes)).toBe(backupKey);
});

it('only all of the last six characters confirm a key', () => {
  const typed = ['aoy 1yo', 'A0YLY0', '0YLY0', '', 'A0YLYQ'];
  expect(typed.map((ending) => isEndingOf(backupKey, ending))).toEqual([true, true, false, false, false]);
});
