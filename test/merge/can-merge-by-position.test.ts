import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { canMergeByPosition, type Closeness } from '../../src/merge/can-merge-by-position.ts';

/** Replaces the first `old` that follows `before`. */
type Change = readonly [before: string, insert: string, old?: string];

/** Returns the minimum `Closeness` at which the two changes can be merged by position, or `never`. */
function neededCloseness(base: string, theirs: Change, own: Change): Closeness | 'never' {
  const changesOf = ([before, insert, old = '']: Change): ChangeSet => {
    const from = base.indexOf(before + old) + before.length;
    return ChangeSet.of({ from, to: from + old.length, insert }, base.length, '\n');
  };
  const edit = { changes: changesOf(own), continues: false };
  const fits = (closeness: Closeness): boolean =>
    canMergeByPosition(Text.of(base.split('\n')), changesOf(theirs), edit, closeness);
  return (['apart', 'same-note', 'same-place'] as const).find(fits) ?? 'never';
}

it.each<[string, string, Change, Change, Closeness | 'never']>([
  ['two sentences', 'Go at six. Back at ten.', ['at ', 'two', 'six'], ['Back', '\nhome'], 'apart'],
  ['two Chinese sentences', '六点出发。周日回来。', ['', '七', '六'], ['周日', '晚上'], 'apart'],
  ['two rows', '| a | 1 |\n| - | - |\n| b | 2 |\n| c | 3 |', ['b | ', '7', '2'], ['c | ', '8', '3'], 'apart'],
  ['new words in one sentence', 'We go home', ['We', ' all'], ['home', ' now'], 'same-note'],
  ['Backspace in one sentence', 'We goq back home', ['We go', ' far', 'q'], ['home', ' now'], 'same-note'],
  ['letters in one word', 'We go', ['go', 'o'], ['go', 'ne'], 'same-place'],
  ['a replaced name in one sentence', 'Bo pays ten', ['', 'Eva', 'Bo'], ['ten', ' for lunch'], 'never'],
  ['a replaced digit in one sentence', 'Pay 120 to Bo', ['12', '5', '0'], ['Bo', ' today'], 'never'],
  ['marks in one sentence', 'one two three', ['', '`'], ['two', '{>>Why?<<}'], 'never'],
  ['ticking a task and adding words', '- [ ] Buy milk. Soon', ['[', 'x', ' '], ['Soon', ' or never'], 'never'],
  ['identical items', '- tea\n- rice\n- salt', ['tea', '\n- milk'], ['salt', '\n- milk'], 'never'],
])('%s', (_name, base, theirs, own, needed) => {
  expect(neededCloseness(base, theirs, own)).toBe(needed);
  expect(neededCloseness(base, own, theirs)).toBe(needed);
});

it('continued typing is not merged by position if a colleague inserted a whole line at the same place', () => {
  const base = Text.of(['Tent', '']);
  const insertion = (insert: string): ChangeSet => ChangeSet.of({ from: base.length, insert }, base.length, '\n');
  const own = { changes: insertion('Soap'), continues: true };
  expect(canMergeByPosition(base, insertion('Map'), own, 'same-place')).toBe(true);
  expect(canMergeByPosition(base, insertion('Map\n'), own, 'same-place')).toBe(false);
});
