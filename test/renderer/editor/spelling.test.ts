import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { readWordLists } from '../../../build/bundles/word-lists.ts';
import { Dictionary } from '../../../renderer/editor/spelling/dictionary.ts';
import { misspellingsIn } from '../../../renderer/editor/spelling/misspellings.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';

const dictionary = new Dictionary(await readWordLists());

/** Returns the source of each underlined word. */
function underlined(text: string, range = { from: 0, to: text.length }): string[] {
  const words = misspellingsIn(ParsedNote.of(text), range, (word) => dictionary.knows(word));
  return words.map(({ from, to }) => text.slice(from, to));
}

describe('the spell checker', () => {
  // Freeze the clock, so that the search for suggestions does not time out on a busy machine.
  beforeAll(() => void vi.useFakeTimers({ toFake: ['Date', 'performance'] }));
  afterAll(() => void vi.useRealTimers());

  it.each([
    ['a sentence', 'We recieve teh boats in london.', ['recieve', 'teh', 'london']],
    ['headings, items and quotes', '# Agnda\n\n- [ ] tentz\n\n> [!tldrr] Waether', ['Agnda', 'tentz', 'Waether']],
    ['cells', '| Nmae |\n| - |\n|boatt|', ['Nmae', 'boatt']],
    ['the text of a link', '[our shopp](https://exmple.org/shopp)', ['shopp']],
    ['a word with marks in it', '**rec**ieve and **rec**eive', ['rec**ieve']],
    ['a commented word, but not the comment', '{==teh==}{>>Bo: wrnog<<} end', ['teh']],
    ['English words within Chinese text', '我们用shedule和calendar。', ['shedule']],
    ['both parts of a compound', 'well-knwon and/orr', ['knwon', 'orr']],
  ])('finds mistakes in %s', (_what, text, words) => {
    expect(underlined(text)).toEqual(words);
  });

  it.each([
    ['American and British words', "The colour and color of a café: we’ve organised it, and don't travel."],
    ['code', '`teh` and `teh`s\n\n```\nteh\n```\n\n    teh\n\n```mermaid\nflowchart teh\n```'],
    ['formulas and properties', '---\ntitel: teh\n---\n\n$teh$\n\n$$\nteh\n$$'],
    ['addresses', 'https://exmple.org/teh www.exmple.org <https://teh.org> bo@exmple.org exmple.org/teh'],
    ['paths and code identifiers', '/usr/teh ~/teh src/teh/abcx teh.txt teh_x getTeh TEH teh2 --teh <divv>'],
    ['tags and the targets of links', '#tehh [[Tehh]] fact[^tehh] ^tehh\n\n[^tehh]: Source\n\n[tehh]: https://a.org'],
    ['attachments', `![scrn](attachments/${'a'.repeat(64)}.png) [Tlak notez.pdf](attachments/${'a'.repeat(64)}.pdf)`],
    ['other scripts', '我们九点在港口见面。 Мы встречаемся в порту. こんにちは'],
    ['a paragraph in another language', 'Wir treffen uns morgen früh am Hafen und nehmen beide Boote mit.'],
  ])('accepts %s', (_what, text) => {
    expect(underlined(text)).toEqual([]);
  });

  it('checks only the visible range, without splitting words at its edges', () => {
    expect(underlined('teh harbour wrnog lighthouse teh', { from: 7, to: 22 })).toEqual(['wrnog']);
  });

  it.each([
    ['teh', 'the'],
    ['Recieve', 'Receive'],
    ['mesage', 'message'],
    ['definately', 'definitely'],
    ['dont', "don't"],
    ['london', 'London'],
    ['wouldd’ve', 'would’ve'],
  ])('corrects “%s” to “%s” as its first suggestion', (word, first) => {
    expect(dictionary.suggestionsFor(word)[0]).toBe(first);
  });
});
