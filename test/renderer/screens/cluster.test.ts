import { describe, expect, test } from 'vitest';
import { writeBlockerOf, spareVoters } from '../../../renderer/client/quorum.ts';
import { shortenName } from '../../../renderer/lab/names.ts';
import { en } from '../../../renderer/i18n/en/index.ts';
import { logSentence } from '../../../renderer/screens/raft/log-sentence.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { describeEdit } from '../../../src/text/describe.ts';

describe('the number of voters that may fail', () => {
  const members = (voters: number, connected: number): Parameters<typeof spareVoters>[0] =>
    Array.from({ length: voters }, (_, at) => ({ vote: true, self: at === 0, connected: at < connected }));

  test('is the number of connected voters beyond a majority', () => {
    expect([spareVoters(members(3, 3)), spareVoters(members(3, 2)), spareVoters(members(3, 1))]).toEqual([1, 0, -1]);
    expect([spareVoters(members(1, 1)), spareVoters(members(5, 5)), spareVoters(members(4, 4))]).toEqual([0, 2, 1]);
  });

  test('excludes learners', () => {
    expect(spareVoters([...members(3, 2), { vote: false, self: false, connected: true }])).toBe(0);
  });
});

test('blocked writes are blamed on an unknown or unreachable leader first, and on full disks otherwise', () => {
  const members = [
    { member: 'ana', self: true, connected: false },
    { member: 'bo', self: false, connected: true },
    { member: 'chen', self: false, connected: false },
  ];
  const reason = (leader: string | null, writable = false): unknown => writeBlockerOf({ writable, leader, members });
  expect([null, 'ana', 'bo', 'chen'].map((leader) => reason(leader))).toEqual([
    'no-leader',
    'no-room',
    'no-room',
    'leader-unreachable',
  ]);
  expect(reason('bo', true)).toBe(null);
});

test('the log describes an edit in one line', () => {
  const what = { type: 'edit-note', note: 'a', title: 'List', inserted: 'tea\nbread', deletedLength: 1 } as const;
  expect(logSentence(en, { what, term: 1 })).toBe('List: “tea⏎bread”, 1 character deleted');
});

const comment = (text: string): string =>
  writeComment({ name: 'Ana', time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);

test.each([
  [
    'a comment',
    ['{==', `==}${comment('Which kind of tea shall we bring along?')}`],
    'Which kind of tea shall we bring along?',
  ],
  [
    'a suggestion',
    ['{==', `==}${comment('"tea |" → "tea |\n| **rice** | two large bags |"')}`],
    'tea → tea rice · two large bags',
  ],
  ['commented text', [`Buy {==tea==}${comment('Why?')} today`], 'Buy tea today'],
])('the log shows %s without markup', (_what, insertions, shown) => {
  const edit = describeEdit(insertions.flatMap((text) => [3, [0, text] as const]));
  const what = { type: 'edit-note', note: 'a', title: 'List', ...edit } as const;
  expect(logSentence(en, { what, term: 1 })).toBe(`List: “${shown}”`);
});

test('names are truncated by display width', () => {
  expect(['Dana’s laptop', 'Dana’s Framework 13', '张伟的第二台笔记本电脑'].map(shortenName)).toEqual([
    'Dana’s laptop',
    'Dana’s Frame…',
    '张伟的第二台笔…',
  ]);
});
