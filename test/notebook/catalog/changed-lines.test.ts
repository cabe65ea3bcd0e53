import { expect, it } from 'vitest';
import { changedLines, type ComparedLine } from '../../../src/notebook/catalog/changed-lines.ts';

const milk = '@Ana buys milk';
const room = '@Ana books the room';
const many = Array.from({ length: 80 }, (_, n) => `${milk} for table ${n}`);

const linesOf = (lines: readonly string[], signature = ''): ComparedLine[] =>
  lines.map((words) => ({ key: signature + words, words, signature }));
const mentionsIn = (words: string): number => words.split('@Ana').length - 1;

it.each([
  ['adding a line', [milk], [milk, room], [room]],
  ['adding a line next to an edited one', [milk], [room, `${milk} today`], [room]],
  ['replacing a line', [milk], [room], [room]],
  ['replacing two lines with one', [milk, '@Ana calls Bo'], [room], [room]],
  ['replacing a line next to an edited one', [milk, '@Ana calls Bo'], [`${milk} today`, room], [room]],
  ['replacing a line in Chinese', ['@Ana 去买牛奶'], ['@Ana 预订会议室'], ['@Ana 预订会议室']],
  ['adding a second mention to a line', [milk], [`${milk}. ${room}`], [`${milk}. ${room}`]],
  ['extending a line', [milk], [`${milk} and tea for the whole team`], []],
  ['fixing a typo', ['@Ana buys mlik'], [milk], []],
  ['reordering lines', [milk, room], [room, milk], []],
  ['replacing a word throughout the note', many, many.map((line) => line.replace('for', 'at')), []],
])('determines which lines are new after %s', (_, before, after, expected) => {
  expect(changedLines(linesOf(before), linesOf(after), mentionsIn).added).toEqual(linesOf(expected));
});

it('pairs a reworded line with its original, but never pairs different comments', () => {
  const before = linesOf([room, milk]);
  const after = linesOf([`${milk} today`]);
  expect(changedLines(before, after, mentionsIn)).toEqual({
    added: [],
    reworded: [[before[1], after[0]]],
    lost: [before[0]],
  });
  expect(changedLines(linesOf([milk], 'Bo'), linesOf([milk], 'Chen'), mentionsIn).added).toHaveLength(1);
});
