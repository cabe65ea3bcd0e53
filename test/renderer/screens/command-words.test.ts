import { expect, test } from 'vitest';
import { matchesWordPrefixes, isName } from '../../../renderer/screens/frame/search/command-words.ts';

test.each([
  ['sett', 'Settings', true],
  ['ALL exp', 'Export all notes…', true],
  ['笔记 导出', '导出全部笔记…', true],
  ['port', 'Export all notes…', false],
  ['settings of the tent', 'Settings', false],
  ['记笔', '导出全部笔记…', false],
  ['...', 'Export all notes…', false],
])('“%s” matches word prefixes in “%s”: %s', (query, name, expected) => {
  expect(matchesWordPrefixes(query, name)).toBe(expected);
});

test('an exact match for a command needs all its words, but not the ellipsis', () => {
  expect(isName(' export ALL notes', 'Export all notes…')).toBe(true);
  expect(isName('export all', 'Export all notes…')).toBe(false);
});
