import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { criticMarksOf } from '../../src/markdown/note-comments.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { acceptSuggestions } from '../../src/markdown/review/acceptance.ts';
import { threadsOf } from '../../src/text/comment-threads.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { rebaseOver } from '../../src/notes/text/rebase.ts';
import { differingWords, readRewording, suggestionsAmong, writeRewording } from '../../src/text/suggestions.ts';

const comment = (thread: string, text: string): string =>
  writeComment({ name: 'Bo', time: '2026-03-14T09:30:00Z', thread: thread.repeat(6) }, text);
const suggested = (before: string, after: string, passage = before, thread = 'a'): string =>
  `{==${passage}==}${comment(thread, writeRewording({ before, after }))}`;
const suggestionsIn = (text: string) => suggestionsAmong(threadsOf(criticMarksOf(ParsedNote.of(text))).threads, text);
const acceptance = (text: string): ChangeSet =>
  ChangeSet.of(acceptSuggestions(suggestionsIn(text), ParsedNote.of(text)), text.length);
const applied = (changes: ChangeSet, text: string): string => changes.apply(Text.of(text.split('\n'))).toString();
const accepted = (text: string): string => applied(acceptance(text), text);

it.each([
  ['nine', 'ten'],
  ['nine', 'nine sharp'],
  ['nine', 'about nine'],
  ['nine', ''],
  ['"a" → "b', 'c" →→ "d"'],
  ['😀😁', '😀😂'],
  ['周五出发', '周六早上出发'],
  ['one\n\ntwo', '`1` | [[2]]\n{3} &#10;'],
])('accepting a suggestion turns %j into %j', (before, after) => {
  expect(accepted(`At ${suggested(before, after)}.`)).toBe(`At ${after}.`);
});

it.each(['"nine"', '"a" → "b" → "c"', '"" → ""', '"a" → "a"', 'Say "a" → "b"', '"a" → "{>>Ana: yes<<}"'])(
  '%s is an ordinary comment',
  (text) => expect(readRewording({ text })).toBeNull(),
);

it('differences cover whole words, or single characters in Chinese', () => {
  expect(differingWords({ before: 'at nine sharp', after: 'at noon sharp' })).toEqual({
    from: 3,
    to: 7,
    insert: 'noon',
  });
  expect(differingWords({ before: '周五出发', after: '周六出发' })).toEqual({ from: 1, to: 2, insert: '六' });
});

it('a suggestion whose passage has changed is not applied', () => {
  const text = suggested('nine', 'ten', 'nineteen');
  expect(accepted(text)).toBe(text);
});

it('an insertion is not applied again if its words are already there', () => {
  for (const text of [`${suggested('nine', 'nine sharp')} sharp.`, `about ${suggested('nine', 'about nine')}`])
    expect(accepted(text)).toBe(text);
  expect(accepted(`${suggested('is', 'is an')} answer`)).toBe('is an answer');
});

it('a suggested space or comma does not cut a word that has grown since', () => {
  expect(accepted(`An ${suggested('o', 'o,')}ak tree`)).toBe('An oak, tree');
  expect(accepted(`An ${suggested('o', 'o ')}ak.`)).toBe('An oak .');
  expect(accepted(`I ${suggested('don', 'don,')}'t go`)).toBe("I don't, go");
});

it.each([
  ['oak \n\nRest', 'oak  zinc umbra\n\nRest', 'oak moss\n\nRest', 'oak moss zinc umbra\n\nRest'],
  ['tea cups', 'tea  or mint cups today', 'tea pots cups', 'tea pots  or mint cups today'],
])('a phrase that turns %j into %j stays in one piece if the passage becomes %j', (before, after, passage, wanted) => {
  expect(accepted(suggested(before, after, passage))).toBe(wanted);
});

it.each([
  ['tea cups', 'tea(green) or mint cups', 'tea(green) cups', 'tea(green) or mint cups'],
  ['Ana comes', 'Ana(lead) never comes', 'Ana left. Bo comes', 'Ana left(lead). Bo never comes'],
  ['的书', '我的朋友的书', '我的书', '我的朋友的书'],
  ['**Ana** comes', '**Ana Lee** and **Bo** comes', 'Ana comes', 'Ana Lee and **Bo** comes'],
])('the parts that turn %j into %j apply separately if the passage becomes %j', (before, after, passage, wanted) => {
  expect(accepted(suggested(before, after, passage))).toBe(wanted);
});

it('a suggested item gets one bullet if the item above has been emptied', () => {
  expect(accepted(`- ${suggested('Tea', 'Tea\n- Milk', '')}`)).toBe('- Milk');
});

it('a comment inside an accepted suggestion stays attached to its text', () => {
  const inner = (words: string): string => `{==${words}==}${comment('b', 'Why?')}`;
  expect(accepted(suggested('at nine', 'by nine', `at ${inner('nine')}`))).toBe(`by ${inner('nine')}`);
  expect(accepted(suggested('at nine', 'at ten', `at ${inner('nine')}`))).toBe(`at ${inner('ten')}`);
});

it('only the first of two competing suggestions is accepted', () => {
  const text = suggested('nine', 'ten', suggested('nine', 'noon', 'nine', 'b'));
  expect(accepted(accepted(text))).toBe(suggested('nine', 'noon', 'ten', 'b'));
});

it.each(['ten', 'nine sharp'])('%j is applied once if two people accept it and only one has seen a reply', (after) => {
  const text = suggested('nine', after);
  const reply = ChangeSet.of({ from: text.length, insert: comment('a', 'Yes') }, text.length);
  const answered = applied(reply, text);
  const edits = [acceptance(text), reply, acceptance(answered)].map((changes) => ({ changes, continues: false }));
  const late = edits.reduce((edit, earlier) => rebaseOver(edit, earlier));
  expect(applied(late.changes, accepted(answered))).toBe(after);
});

it.each([
  [`| Tea | ${suggested(' ', '4 ')}|`, false],
  [`| Tea | 5${suggested(' ', '4 ')}|`, true],
  [`| Tea | ${suggested(' ', '4 ')}5 |`, true],
  [`| Tea |${suggested(' ', ' 4 ')}${comment('a', 'Why? '.repeat(200))}5|`, true],
  [`| Tea |${suggested(' ', ' 4 ')}${comment('a', 'Why? '.repeat(2_000))}|`, false],
  [`| ${suggested(' |  ', 'Tea | 4 ')}5|`, true],
  [`| Tea | 5${suggested(' ', ' |\n| Oil | 6 ')}|`, false],
  [`\nHome | Page${suggested(' ', 's ')}| Help`, false],
  [`| Green${suggested(' ', '-')}tea | 5 |`, false],
])('text in a cell makes a suggestion outdated only if that fills the same cell (%#)', (row, isOutdated) => {
  const suggestions = suggestionsIn(`| Item | Count |\n| --- | --- |\n${row}`);
  expect(suggestions.map(({ changes }) => changes.length === 0)).toEqual([isOutdated]);
});
