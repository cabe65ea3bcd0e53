import { expect, it } from 'vitest';
import { sideWithLaterEdits } from '../../src/text/side-with-later-edits.ts';

const own = 'Start on Monday at 06:30 sharp, so bring a flas';
const theirs = 'Start on Tuesday at 07:00';
const merged = 'Start on Tuesday at 07:00 sharp, so bring a flas';

const choose = (text: string, chosen: string | null, other: string | null): string | null =>
  sideWithLaterEdits({ text, isAsMerged: false, sides: [{ text: chosen }, { text: other }] }, 0);

it.each([
  ['a finished sentence', `${merged}k of tea.`, `${own}k of tea.`],
  ['the space before the next word', `${merged}k `, `${own}k `],
  ['a word inside the passage', merged.replace('bring', 'please bring'), own.replace('bring', 'please bring')],
  ['a word that the passage has elsewhere', `${merged} on`, `${own} on`],
  ['a word after the disputed one', merged.replace('day', 'day morning'), own.replace('day', 'day morning')],
  ['a word before the disputed one', merged.replace('Tue', 'next Tue'), own.replace('Mon', 'next Mon')],
  ['a replacement of words that both sides had', merged.replace('Start', 'Meet'), own.replace('Start', 'Meet')],
  ['a deletion of words that both sides had', merged.replace('Start on ', ''), own.replace('Start on ', '')],
  ['a third wording of the disputed word', merged.replace('07:00', '08:15'), own.replace('06:30', '08:15')],
  ['a new line', merged.replace(' sharp', '\nBoots too\n sharp'), own.replace(' sharp', '\nBoots too\n sharp')],
])('choosing a side keeps %s', (_name, present, expected) => {
  expect(choose(present, own, theirs)).toBe(expected);
});

it.each([
  ['a word spelled from the disputed ones', 'We will not go north on Friday.', 'We will not go north on Monday.'],
  ['a comma', 'We will, go north on Friday.', 'We will, go north on Monday.'],
  [
    'only words that the sides have too',
    'We will go north on Friday. We will go on',
    'We will go north on Monday. We will go on',
  ],
])('choosing a side keeps a later edit that is %s', (_name, present, expected) => {
  expect(choose(present, 'We will go north on Monday.', 'We will go south on Friday.')).toBe(expected);
});

it('a word that the other side has moved does not count as deleted', () => {
  expect(choose('pegs and rope too', 'rope and pegs', 'tent and stove, pegs and rope')).toBe('rope and pegs too');
});

it('choosing a side keeps a doubled Chinese character at the end', () => {
  expect(choose('周二去北京看看', '周一去北京看', '周二去上海')).toBe('周一去北京看看');
});

it('choosing a side keeps later Chinese text', () => {
  expect(choose('周二出发，带上帐篷和水壶。', '周一出发，带上帐', '周二出发')).toBe('周一出发，带上帐篷和水壶。');
});

it('removing a passage keeps the words that were added to it', () => {
  expect(choose('- stove and gas', null, '- stove')).toBe('and gas');
});

it.each([
  ['combined', 'The gate may not be kept shut.', 'The gate may be kept shut.', 'The gate may not be opened.'],
  ['blended', 'We meet on ThursdayFriday.', 'We meet on Thursday.', 'We meet on Friday.'],
  ['doubled', 'A very very long rope', 'A very long rope', 'A very long cord'],
  ['kept twice', '- buy green tea\n- buy some green tea', '- buy green tea', '- buy some green tea'],
  ['renumbered', '3. Pack', '2. Pack', null],
  ['commented on', 'The {==inn==}{>>Why?<<} costs 95.', 'The inn costs 80.', 'The inn costs 95.'],
])('choosing a side restores it exactly if the passage was only %s', (_name, present, chosen, other) => {
  expect([choose(present, chosen, other), choose(present, other, chosen)]).toEqual([chosen, other]);
});

it('choosing a side restores it exactly if the passage is known to be as the merge left it', () => {
  const sides = [{ text: '- tent, rope and pegs' }, { text: '- rope and pegs' }] as const;
  const text = '- tent, rope and pegs, rope and pegs #gear';
  expect(sideWithLaterEdits({ text, isAsMerged: true, sides }, 0)).toBe('- tent, rope and pegs');
});
