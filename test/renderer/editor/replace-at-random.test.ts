/** Replace all takes shortcuts, which must give the same text as typing each replacement into the whole note. */
import { SearchQuery } from '@codemirror/search';
import { expect, it } from 'vitest';
import { findMatches } from '../../../renderer/editor/find/matches.ts';
import { replacementOf, substitutionsFor } from '../../../renderer/editor/find/replacement.ts';
import type { Splice } from '../../../src/notes/text/splices.ts';
import { seededRandom, seeds } from '../../support/seeded-random.ts';
import { freezeTime, Keyboard } from './support/keyboard.ts';
import { RandomNoteGenerator } from './support/random-note-generator.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

const patterns = [
  'tea',
  'tea ?',
  ' ?map',
  'Ana',
  'a',
  'o',
  '会议',
  'done\\.',
  '\\w+',
  '^\\S+ ?',
  '\\S+$',
  ' ',
  '^',
  '$',
];
const inserts = [
  '',
  '',
  '',
  'milk',
  'milk ',
  ' ',
  '好',
  '5',
  '(so)',
  ': ',
  '|',
  '\\',
  '*',
  '**so**',
  '- ',
  '1. ',
  '\n',
];

/** Returns lines that are long or numerous enough to be cut. */
function longBlock(notes: RandomNoteGenerator): string {
  const words = [
    'tea',
    'map',
    'Ana',
    'rope',
    'and then',
    '会议',
    '**tea**',
    '*map* too',
    '`tea`',
    '[tea](x.org)',
    'C:\\tea',
  ];
  const comment = (): string => `{==${notes.pick(words)}==}{>>Bo · 2027-01-04T10:00:00Z · a1b2c3: Why?<<}`;
  const some = (count: number, make: () => string): string[] => Array.from({ length: count }, make);
  const text = (count = notes.pick([1, 1, 2, 3])): string => some(count, () => notes.pick(words)).join(' ');
  const lines = (start: string, end = ''): string => some(7, () => start + text() + end).join('\n');
  return notes.pick([
    () => notes.pick(['', '- ', '> ', '# ']) + text(70),
    () => `~~so ${text(70)}~~`,
    () => `==so ${lines('')}==`,
    () => `%%\n${lines('')}\n\n${lines('')}\n%%`,
    () => `10. ${text()}\n${lines('    - [ ] ')}\n\n${lines('    ')}`,
    () => `> - ${text()}\n${lines('>   - ')}`,
    () => `| a | b |\n| - | - |\n${lines('| o | ', ' |')}`,
    () => `a | b\n-|-\n${lines('tea | ')}`,
    () => `- a\n\n  \`\`\`\n${lines('  ')}\n  \`\`\``,
    () => `<details>\n<summary>${text()}</summary>\n\n${lines('')}\n\n</details>`,
    () => some(5, () => `- ${comment()} ${text()}`).join('\n'),
  ])();
}

function typeOneByOne(text: string, splices: readonly Splice[]): string {
  const keys = new Keyboard(text);
  for (const { from, to, insert } of splices.toReversed()) {
    const anchor = keys.changes.mapPos(from, from < to ? 1 : -1);
    keys.dispatch({ selection: { anchor, head: Math.max(anchor, keys.changes.mapPos(to, -1)) }, filter: false });
    keys.dispatch(keys.state.replaceSelection(insert), { userEvent: 'input' });
  }
  return keys.state.doc.toString();
}

function expectSameAsTyping(text: string, search: string, replace: string): void {
  const { state } = new Keyboard(text);
  const query = new SearchQuery({ search, replace, regexp: true });
  const matches = [...findMatches(state, query)];
  const replaced = replacementOf(state, query, matches).apply(state.doc).toString();
  const typed = typeOneByOne(text, substitutionsFor(state, query, matches));
  expect(replaced, JSON.stringify({ search, replace, text })).toBe(typed);
}

it.each([
  ['a replacement ends an item above its last paragraph', '0. aan\nea\n    m', 'a', '\n'],
  ['the first line of an item is emptied', '- a\n  b\nc\n\n    d', 'a', ''],
  ['a space follows a block remark', '%%\no%%', '$', ' '],
])('replaces as typing does when %s', (_name, text, search, replace) => {
  expectSameAsTyping(text, search, replace);
});

const wordPlaces = [
  'X a',
  'a X b',
  'X X X X X a',
  'X 1. a',
  '- a\n\nX b',
  '- X a\n- b',
  '- X a\n  - b',
  '- X a\n\n  b',
  '- [ ] X a\n  - b',
  '- a\n  X b\n  - c',
  '> X a\n> b',
  '# X a',
  '   X a',
  '~~a X b~~',
  '*a* X b',
  'a\\\nX b',
  'a {==X==}{>>Why?<<} b',
  '| X a | b |\n| - | - |\n| `X` | X |\n|X a|b|',
  'X a | b\n-|-\nc | X',
];

it.for(wordPlaces)('deletes a word, or puts a pipe in it, as typing does in %j', (place) => {
  for (const word of ['tea', '**tea**'])
    for (const replace of ['', 'b|c', '|']) expectSameAsTyping(place.replaceAll('X', word), 'tea', replace);
});

it.for(seeds(sampleSize(350)))('replaces as typing does, with seed %i', (seed) => {
  const notes = new RandomNoteGenerator(seededRandom(seed));
  const text = `${longBlock(notes)}\n\n${notes.note()}`;
  expectSameAsTyping(text, notes.pick(patterns), notes.pick(inserts));
});
