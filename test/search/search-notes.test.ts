import { Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../src/markdown/visible-text.ts';
import { fold } from '../../src/text/fold.ts';
import { parseQuery } from '../../src/search/query.ts';
import { SearchCache } from '../../src/search/search-cache.ts';
import { prefilterTerms, WordPrefilter } from '../../src/search/word-prefilter.ts';
import { searchNotes } from '../../src/search/search-notes.ts';
import { SearchedText } from '../../src/search/searched-text.ts';
import { excerptAround, searchWords, wordRanges } from '../../src/search/words.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { randomLine } from '../markdown/support/random-notes.ts';
import { sampleSize } from '../support/thorough.ts';

const filler = 'Nothing of interest here. '.repeat(20);

/** Searches notes, which are given newest first. Returns each result's title and highlighted text. */
function search(query: string, notes: Readonly<Record<string, string>>, limit = 20): string[] {
  const searchable = Object.entries(notes).map(([title, text]) => ({
    note: title,
    title,
    text: Text.of(text.split('\n')),
  }));
  const found = runToCompletion(searchNotes(searchable, parseQuery(query), limit, new SearchCache(1_000_000)));
  return found.map(({ title, text, match }) =>
    match === null ? title : `${title}: ${text.sliceString(...match.place)}`,
  );
}

it('titles rank above body text, early matches above later ones, and new notes above old ones', () => {
  const notes = {
    'far down': `${filler}raft`,
    'near the top': 'A raft',
    'also near the top': 'Another raft',
    'Build a raft': '',
    'Raft and boat': '',
    Raft: '',
  };
  const ranked = [
    'Raft',
    'Raft and boat',
    'Build a raft',
    'near the top: raft',
    'also near the top: raft',
    'far down: raft',
  ];
  expect(search('RAFT', notes)).toEqual(ranked);
  expect(search('RAFT', notes, 4)).toEqual(ranked.slice(0, 4));
});

it('all words must occur, in the title or in the text', () => {
  const notes = {
    'Trip to Lisbon': `${filler}\nthe budget is small`,
    Budget: 'for Porto',
    Plans: 'The budget for Lisbon',
    'Other plans': 'Lisbon: small budget, Lisbon budget',
  };
  expect(search('lisbon budget', notes)).toEqual([
    'Plans: Lisbon',
    'Other plans: Lisbon budget',
    'Trip to Lisbon: budget',
  ]);
});

it.each([
  ['"red boat"', '**red**\nboat', 'red**\nboat'],
  ['“boat red”', 'The red boat', null],
  ['"the red b', 'The red boat', 'The red b'],
  ['5"', 'a 5" nail', '5"'],
  ["don't", 'We don’t', 'don’t'],
  ['会议纪要', '请看会议**纪要**', '会议**纪要'],
  ['会议纪要', '[[计划|会议]][纪](https://example.org)要', '会议]][纪](https://example.org)要'],
  ['café', 'Caf&eacute; au lait', 'Caf&eacute;'],
  ['2024', `![harbour](attachments/${'ab'.repeat(30)}2024.png)`, null],
  ['48213', '[ticket](https://example.org/48213)', '48213'],
  ['2026', '{==Go==}{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: Why?<<}', null],
  ['## Decisions', '## Decisions', '## Decisions'],
  ['abababab', `![harbour](attachments/${'ab'.repeat(32)}.png)`, 'abababab'],
  ['example', '`[map](https://example.org)`', 'example'],
  ['example.org', '[map](https://example.org)', 'example.org'],
  ['"tents ropes"', '- tents\n+ ropes', 'tents\n+ ropes'],
  ['[[plan]]', 'See [[Plan]]', '[[Plan]]'],
])('searching for %s in %j finds %j', (query, text, found) => {
  expect(search(query, { A: text })).toEqual(found === null ? [] : [`A: ${found}`]);
});

it('a match in a URL or in markup ranks below matches in visible text', () => {
  const notes = { Link: '[map](https://example.org/harbour)', Far: `${filler}harbour`, Near: 'The harbour' };
  expect(search('harbour', notes)).toEqual(['Near: harbour', 'Far: harbour', 'Link: harbour']);
  expect(search('harbour', notes, 2)).toEqual(['Near: harbour', 'Far: harbour']);
});

it('a hyphen excludes a word or phrase in the title or visible text, unless it is quoted', () => {
  const notes = { 'Red boat': 'tent', Blue: 'tent r**e**d', Green: 'tent [map](red) -red', Plain: 'tent [a](red)' };
  expect(search('tent -red', notes)).toEqual(['Plain: tent']);
  expect(search('tent -red', notes, 1)).toEqual(['Plain: tent']);
  expect(search('-"red boat"', notes)).toEqual(['Blue', 'Green', 'Plain']);
  expect(search('"-red"', notes)).toEqual(['Green: -red']);
});

it.each([
  ['tag:Trip/Spain -tag:#done boat', { tags: ['trip/spain'], excludedTags: ['done'], words: ['boat'] }],
  ['tag：旅行 tag:"new york" tag:', { tags: ['旅行', 'new-york'], words: [] }],
  ['IS:task', { hasOpenTask: true, words: [] }],
  ['-is:task', { hasOpenTask: false }],
  ['"tag:a is:task" “-b”', { tags: [], hasOpenTask: null, excludedWords: [], words: ['tag:a is:task', '-b'] }],
  ['e-mail --force - -> 5" is:good', { excludedWords: [], words: ['e-mail', '--force', '-', '->', '5"', 'is:good'] }],
])('the query %s means %j', (text, meaning) => {
  expect(parseQuery(text)).toMatchObject(meaning);
});

it('the search prefilter accepts every visible word, even one with markup inside it', async () => {
  await fc.assert(
    fc.property(randomLine, ({ source }) => {
      const text = `${source.replaceAll(' ', '')}\n\n[site]: /a\n[picture]: /b\n[^1]: c`;
      const shown = fold(new VisibleText(ParsedNote.of(text)).text);
      const sieve = new WordPrefilter(fold(text));
      expect(prefilterTerms([shown]).filter((word) => !sieve.mayContain([word]))).toEqual([]);
    }),
    { numRuns: sampleSize(1_000) },
  );
});

it('the plain-text fast path finds everything that the parser does', async () => {
  await fc.assert(
    fc.property(randomLine, ({ source }) => {
      const shown = fold(new VisibleText(ParsedNote.of(source)).text)
        .split(/\s+/)
        .join(' ')
        .trim();
      const searched = runToCompletion(SearchedText.of(Text.of(source.split('\n'))));
      expect(searched.find([shown])).not.toBeNull();
    }),
    { numRuns: sampleSize(1_000) },
  );
});

it('an excerpt shows the match in its line, without splitting words or characters', () => {
  const text = Text.of(['one', `${filler}and the umbrella is red`, 'three']);
  const place = text.toString().indexOf('umbrella');
  expect(excerptAround(text, [place, place + 8])).toBe('…of interest here. and the umbrella is red');
  expect(excerptAround(text, [0, 3])).toBe('one');
  const emoji = '😀'.repeat(10);
  expect(excerptAround(Text.of([`${emoji}y${emoji}tent`]), [41, 45])).toBe(`…😀😀😀😀y${emoji}tent`);
});

it('highlights every word, merging overlapping matches', () => {
  expect(wordRanges('Große Boote, großes Boot', searchWords('gros große boot'))).toEqual([
    [0, 5],
    [6, 10],
    [13, 18],
    [20, 24],
  ]);
});
