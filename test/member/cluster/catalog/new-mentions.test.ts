import { expect, it } from 'vitest';
import { newMentions } from '../../../../src/member/cluster/catalog/new-mentions.ts';

const [milk, room] = ['@Ana buys milk', '@Ana books the room'];

it.each([
  ['a further line', [milk], [milk, room], [room]],
  ['a line in the place of another', [milk], [room], [room]],
  ['a line in the place of two', [milk, '@Ana calls Bo'], [room], [room]],
  ['a replaced line beside an edited one', [milk, '@Ana calls Bo'], [`${milk} today`, room], [room]],
  ['a replaced line in Chinese', ['@Ana 去买牛奶'], ['@Ana 预订会议室'], ['@Ana 预订会议室']],
  ['more words', [milk], [`${milk} and tea for the whole team`], []],
  ['a corrected word', ['@Ana buys mlik'], [milk], []],
  ['another order', [milk, room], [room, milk], []],
  ['an edit of one of two equal lines', [milk, milk], [milk, `${milk} today`], []],
])('finds the new mentions after %s', (_, before, after, expected) => {
  const mentions = (lines: readonly string[]) => lines.map((words) => ({ words }));
  expect(newMentions(mentions(before), mentions(after), new Set(before))).toEqual(mentions(expected));
});
