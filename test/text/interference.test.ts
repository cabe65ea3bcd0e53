import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { strandsText } from '../../src/text/interference.ts';
import { rebaseOver } from '../../src/notes/text/rebase.ts';

const base = '- long red rope\n- [ ] maps today\n\nBring tents.';
const text = Text.of(base.split('\n'));
const words = [...base.matchAll(/\w+/g)].map(({ 0: word, index }) => ({ word, from: index, to: index + word.length }));
const known = new Set([...words.map(({ word }) => word), 'new', 'other']);
const boundaries = words.flatMap(({ from, to }) => [from, to]);

const editOf = (from: number, to: number, insert: string) => ({
  changes: ChangeSet.of({ from, to, insert }, base.length),
  continues: false,
});
const tornWordsIn = (result: Text) => (result.toString().match(/\w+/g) ?? []).filter((word) => !known.has(word));

const additions = words.flatMap(({ from, to }) => [editOf(to, to, ' new'), editOf(from, from, 'new ')]);
const replacements = words.map(({ from, to }) => editOf(from, to, 'new'));
const deletions = boundaries
  .flatMap((from) => boundaries.filter((to) => from < to).map((to) => editOf(from, to, '')))
  .filter(({ changes }) => tornWordsIn(changes.apply(text)).length === 0);

// Two replacements of the same single word are left to the rebase, as live co-editing.
const rewrites = words.flatMap(({ from }, i) => words.slice(i + 1).map(({ to }) => editOf(from, to, 'other')));

it('a new word is only rebased over a deletion or rewrite if all words stay whole', () => {
  const torn: string[] = [];
  for (const typing of [...additions, ...replacements])
    for (const deletion of [...deletions, ...rewrites])
      for (const [first, second] of [
        [typing, deletion],
        [deletion, typing],
      ] as const) {
        if (strandsText(first.changes, second, text)) continue;
        const result = rebaseOver(second, first).changes.apply(first.changes.apply(text));
        if (tornWordsIn(result).length > 0) torn.push(JSON.stringify([first.changes, second.changes, result]));
      }
  expect(torn).toEqual([]);
});

it('a new word and a deletion in another line are always rebased', () => {
  const lineOf = ({ changes }: { changes: ChangeSet }) =>
    [...text.iterLines()].findIndex((line) => !changes.apply(text).toString().includes(line));
  const inOneLine = deletions.filter(({ changes }) => changes.apply(text).lines === text.lines);
  for (const typing of additions)
    for (const deletion of inOneLine.filter((each) => lineOf(each) !== lineOf(typing)))
      expect(strandsText(deletion.changes, typing, text)).toBe(false);
});

it('replacing a word crosses the acceptance of its suggestion, even in text without spaces', () => {
  const source = '周五{==tents==}{>>"tents" → "tents rope"<<}出发';
  const edit = (from: number, to: number, insert: string) => ChangeSet.of({ from, to, insert }, source.length);
  const acceptance = edit(2, source.length - 2, 'tents rope');
  expect(strandsText(acceptance, { changes: edit(5, 10, 'maps'), continues: false }, Text.of([source]))).toBe(true);
});
