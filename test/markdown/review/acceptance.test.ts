import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { criticMarksOf } from '../../../src/markdown/note-comments.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { acceptSuggestions } from '../../../src/markdown/review/acceptance.ts';
import { threadsOf, threadSplices } from '../../../src/text/comment-threads.ts';
import { rebaseOver } from '../../../src/notes/text/rebase.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { suggestionsAmong, writeRewording } from '../../../src/text/suggestions.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { Keyboard, freezeTime } from '../../renderer/editor/support/keyboard.ts';
import { seeds } from '../../support/seeded-random.ts';
import { comment, randomReport, applySplices, withThreads, wordsIn } from './support/reports.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

function acceptance(text: string): Splice[] {
  const note = ParsedNote.of(text);
  return acceptSuggestions(suggestionsAmong(threadsOf(criticMarksOf(note)).threads, note), note);
}

const accepted = (text: string): string => applySplices(text, acceptance(text));
const head = '| x | y | z |\n| - | - | - |\n';

it.each([
  ['| ⟦140 | 170¦⟧ | 990 |', '|  |  | 990 |'],
  ['| ⟦140 | 170¦310⟧ | 990 |', '| 310 |  | 990 |'],
  ['| ⟦140 | 170¦150 | 180⟧ | 990 |', '| 150 | 180 | 990 |'],
  ['| ⟦140 | 170 | 990¦140 | 990⟧ |', '| 140 |  | 990 |'],
  ['| ⟦a¦a|b⟧ | c | d |', '| a\\|b | c | d |'],
  ['| ⟦a¦a\nb⟧ | c | d |', '| a b | c | d |'],
  ['| a | b | ⟦c |\n| d¦⟧ | e | f |', '| a | b |  |\n|  | e | f |'],
  ['| ⟦a | b | c¦⟧ |\n| d | e | f |', '| d | e | f |'],
  ['| a | b | ⟦c¦c |\n| d | e | f⟧ |', '| a | b | c |\n| d | e | f |'],
  ['| a | b | ⟦c |\n\nOld¦⟧ text', '| a | b |  |\n\n text'],
  ['| a | b | c |\n| ⟦d | «e» | f¦⟧ |', '| a | b | c«» |'],
])('accepting a suggestion preserves the table columns: %j becomes %j', (marked, expected) => {
  expect(accepted(withThreads(head + marked))).toBe(withThreads(head + expected));
});

it.each([
  ['| ⟦a | b | c¦a | b | c\n| d | e | f |⟧ |', '| a | b | c |\n| d | e | f |'],
  ['| ⟦a | b | c¦a | b | c\nd | e | f⟧ |', '| a | b | c |\n| d | e | f |'],
  ['| ⟦a | b¦a | b\n| d | e | f |⟧ | «c» |', '| a | b | «c» |\n| d | e | f |'],
  ['| ⟦a | b¦a | b\nd | e⟧ | c |', '| a | b | c |\n| d | e | |'],
  ['| ⟦a | b¦a | b\n| d | e | f |⟧ |   |', '| a | b |   |\n| d | e | f |'],
  ['| ⟦a | b¦a | b | c\n| d | e | |⟧ | |', '| a | b | c |\n| d | e | |'],
  ['| a | b | ⟦c¦c\n| d | e | f | g |⟧ |', '| a | b | c |\n| d | e | f \\| g |'],
  ['| «a» | ⟦b¦| d | e | f |\nB⟧ | c |', '| d | e | f |\n| «a» | B | c |'],
  ['| a | ⟦b¦| a | b | c |\n| d | e | f |⟧ | c |', '| a | b | c |\n| d | e | f |'],
  ['| ⟦a¦A\n| d | e | f |⟧ | b | ⟦c¦C⟧ |', '| A | b | C |\n| d | e | f |'],
  ['| a | b | ⟦c |\n| d¦c |\n| d\ng | h⟧ | e | f |', '| a | b | c |\n| d | e | f |\n| g | h | |'],
  ['| a | b | ⟦c |\n| d¦c |\ng | h\n| d⟧ | e | f |', '| a | b | c |\n| g | h | |\n| d | e | f |'],
  ['⟦a¦a\nd | e | f⟧ | b | c', 'a | b | c\n| d | e | f |'],
])('a suggested row leaves the adjacent rows intact: %j becomes %j', (marked, expected) => {
  expect(accepted(withThreads(head + marked))).toBe(withThreads(head + expected));
});

it.each([
  ['| ⟦x | y¦x | y\na | b⟧ |\n| - | - |', '| x | y |\n| - | - |\n| a | b |'],
  ['| ⟦x |\n| - |\n| a¦x | y |\n| - | - |\n| a | b\nc | d |⟧ |', '| x | y |\n| - | - |\n| a | b |\n| c | d |'],
  ['> | x |\n> | - |\n> | ⟦a¦a\n| b |⟧ |', '> | x |\n> | - |\n> | a |\n> | b |'],
])('a suggested row is inserted into the table body: %j becomes %j', (marked, expected) => {
  expect(accepted(withThreads(marked))).toBe(expected);
});

it.each([
  ['- a\n- ⟦b¦⟧\n- c', '- a\n- c'],
  ['- a\n- [ ] ⟦b¦⟧', '- a'],
  ['- a\n- ⟦b\n- c¦⟧\n- d', '- a\n- d'],
  ['- ⟦a ¦⟧⟦b¦⟧\n- c', '- c'],
  ['- ⟦a¦⟧\n- ⟦b¦⟧\n- ⟦c¦d⟧', '- d'],
  ['- **⟦a¦⟧**\n- b', '- b'],
  ['- ⟦a¦⟧\n  b', '- b'],
  ['- ⟦a¦⟧\n    - b', '- b'],
  ['- ⟦a\n- b\n- c¦a\n- \n- c⟧', '- a\n- c'],
  ['- ⟦a\n- \n- c¦b\n- \n- d⟧', '- b\n- \n- d'],
  ['a\n\n## ⟦Plan¦⟧\n\nb', 'a\n\nb'],
  ['a\n\n## ⟦Plan\n\n- b¦⟧\n\n## Next', 'a\n\n## Next'],
  ['⟦Plan¦⟧\n===\n\nb', '\n\nb'],
  ['a\n\n> ⟦b¦⟧\n\nc', 'a\n\nc'],
  ['- ⟦a «b»¦⟧\n- c', '- «»c'],
])('accepting a deletion leaves no empty bullet or heading: %j becomes %j', (marked, expected) => {
  expect(accepted(withThreads(marked))).toBe(withThreads(expected));
});

it.each([
  ['**a ⟦b** c¦d⟧', '**a d**'],
  ['**a ⟦b** c¦x** d⟧', '**a x** d'],
  ['⟦**a** b **c**¦**a b c**⟧', '**a b c**'],
  ['**a ⟦b¦⟧** c', '**a**  c'],
  ['**⟦a b¦a\n\nb⟧**', '**a**\n\n**b**'],
  ['⟦[map](a.org)¦[map](b.org)⟧', '[map](b.org)'],
  ['- ⟦a¦a\n- b⟧', '- a\n- b'],
  ['- ⟦a\n- [ ] b¦a\n- [x] b⟧', '- a\n- [x] b'],
  ['⟦a¦# a⟧', '# a'],
])('existing formatting stays intact, and suggested Markdown takes effect: %j becomes %j', (marked, expected) => {
  expect(accepted(withThreads(marked))).toBe(expected);
});

it('accepting a plain replacement makes the same edit as release 0.6, so that the two are deduplicated', () => {
  const text = withThreads('⟦3.50¦3.75⟧');
  expect(acceptance(text)).toEqual([
    { from: 0, to: 3, insert: '' },
    { from: 5, to: 6, insert: '75' },
    { from: 6, to: text.length, insert: '' },
  ]);
});

it.each([
  `${head}| ⟦140 | 170¦310⟧ | 990 |`,
  `${head}| ⟦a¦A\n| d | e | f |⟧ | b | c |`,
  `${head}| a | ⟦b¦| d | e | f |\nb⟧ | c |`,
  '- a\n- ⟦b¦⟧\n- c',
  '**a ⟦b** c¦d⟧',
  '**⟦a b¦a\n\nb⟧**',
])('the suggestion %j is applied only once if two people accept it concurrently', (marked) => {
  const text = withThreads(marked);
  const edit = { changes: ChangeSet.of(acceptance(text), text.length), continues: false };
  const once = edit.changes.apply(Text.of(text.split('\n')));
  expect(rebaseOver(edit, edit).changes.apply(once).toString()).toBe(once.toString());
});

const emptyBlock = /^(?:- (?:\[ \] )?|1\. |#+ ) *$/;
const emptyRow = /^\|[ |]+$/;

it.each(seeds(sampleSize(100)))(
  'accepting a suggestion has the same result as typing it in the editor (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const text = randomReport(random);
    const words = wordsIn(text);
    for (let turn = 0; turn < 15; turn += 1) {
      const first = random.below(words.length);
      const last = Math.min(words.length - 1, first + Math.floor(random.mostlySmall(0, 40)));
      const from = words[first]!.from;
      const to = words[last]!.to;
      const after = random.pick(['', '', 'new words', '新词']);
      const before = text.slice(from, to);
      const marked = applySplices(
        text,
        threadSplices(from, before, '00000a', comment('a', writeRewording({ before, after }))),
      );
      const keys = new Keyboard(text, from, to).press(after === '' ? 'Backspace' : `Paste:"${after}"`);
      const typed = keys.state.doc.toJSON();
      const result = accepted(marked).split('\n');
      if (typed.some((line) => emptyBlock.test(line) || emptyRow.test(line))) {
        const hasText = (line: string): boolean => line !== '' && !emptyBlock.test(line) && !emptyRow.test(line);
        expect(result.filter(hasText), marked).toEqual(typed.filter(hasText));
        expect(
          result.filter((line) => emptyBlock.test(line)),
          marked,
        ).toEqual([]);
      } else expect(result, marked).toEqual(typed);
      for (const row of result.filter((line) => line.includes('|'))) expect(row.split('|'), marked).toHaveLength(5);
    }
  },
);
