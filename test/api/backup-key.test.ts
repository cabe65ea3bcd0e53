import { expect, it } from 'vitest';
import { findBackupKey, groupsOfKey, isEndingOf } from '../../src/api/import-export/backup-key.ts';
import { backupKey, otherBackupKey } from '../support/backup-keys.ts';

const key = `AGE-SECRET-KEY-1${'Q0L8'.repeat(13)}X0L8ZZ`;

it.each([
  ['as printed', groupsOfKey(key).join(' ')],
  ['in lower case, on several lines', groupsOfKey(key).join('\n').toLowerCase()],
  ['without its prefix', groupsOfKey(key).slice(1).join('-')],
  ['with the letters that resemble its digits', key.replaceAll('0', 'O').replaceAll('8', 'B').replaceAll('L', '1')],
  ['with a Chinese input method', key.replace(/./g, (each) => String.fromCharCode(each.charCodeAt(0) + 0xfee0))],
])('a key can be typed %s', (_how, typed) => {
  expect(findBackupKey(typed)).toBe(key);
});

it.each(['', key.slice(0, -1), `${key}Q`, `${backupKey}\n${otherBackupKey}`])(
  'text number %# is not one key',
  (text) => {
    expect(findBackupKey(text)).toBeNull();
  },
);

it('only all of the last six characters confirm a key', () => {
  expect(['xol8 zz', 'X0L8ZZ', '0L8ZZ', '', 'X0L8ZQ'].map((typed) => isEndingOf(key, typed))).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});
