import { Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fold, unfoldRange } from '../../src/text/fold.ts';
import { FoldedText } from '../../src/search/folded-text.ts';
import { SearchCache } from '../../src/search/search-cache.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';

/** Returns the part of `text` that a search for `word` matches, or null. */
function match(text: string, word: string): string | null {
  const from = fold(text).indexOf(fold(word));
  return from === -1 ? null : text.slice(...unfoldRange(text, [from, from + fold(word).length]));
}

it.each([
  ['case', 'The TENT', 'tent', 'TENT'],
  ['an accent', 'In Łódź, é', 'lodz', 'Łódź'],
  ['an accent in the query', 'a cafe', 'CAFÉ', 'cafe'],
  ['a combining accent, including it in the match', 'a Cafe\u0301 here', 'café', 'Cafe\u0301'],
  ['combining accents before the match', 'e\u0301e\u0301 boat', 'boat', 'boat'],
  ['a Turkish capital I', 'in İstanbul', 'istanbul', 'İstanbul'],
  ['a letter that folds to two', 'Große Zelte', 'zelte', 'Zelte'],
  ['half of a letter that folds to two', 'Große', 'gros', 'Groß'],
  ['both forms of lower-case sigma', 'ΟΔΟΣ', 'οδος', 'ΟΔΟΣ'],
  ['full-width letters', '房间 ＡＢＣ１２', 'abc12', 'ＡＢＣ１２'],
  ['decomposed Hangul', '\u1112\u1161\u11ab\u1100\u1173\u11af', '한글', '\u1112\u1161\u11ab\u1100\u1173\u11af'],
  ['text after surrogate pairs', '😀👍🏽 tent 𝐀', 'tent a', 'tent 𝐀'],
  ['Chinese without spaces', '今天读了第三章，关于领导者选举。', '领导者选举', '领导者选举'],
])('search matching handles %s', (_what, text, word, found) => {
  expect(match(text, word)).toBe(found);
});

it('vowel signs are not treated as accents', () => {
  expect(match('กิน', 'กน')).toBeNull();
  expect(match('की', 'कि')).toBeNull();
});

const anyText = fc.string({
  unit: fc.oneof(
    fc.constantFrom(...Array.from('aI e\u0301\u0307ßİΣς한ﷺＡ中ﬁ\u00ad')),
    fc.string({ unit: 'binary', minLength: 1, maxLength: 1 }),
  ),
  maxLength: 30,
});

it('every position in folded text maps back to the characters it came from', async () => {
  await fc.assert(
    fc.property(anyText, fc.nat(), fc.nat(), (text, a, b) => {
      const folded = fold(text);
      fc.pre(folded.length > 0);
      const from = a % folded.length;
      const to = from + 1 + (b % (folded.length - from));
      const range = unfoldRange(text, [from, to]);
      expect(fold(text.slice(...range))).toContain(folded.slice(from, to));
      // Without its first or last character, the range would be too short.
      const [first = ''] = Array.from(text.slice(...range));
      expect(fold(text.slice(0, range[0])).length).toBeLessThanOrEqual(from);
      expect(fold(text.slice(0, range[0]) + first).length).toBeGreaterThan(from);
      expect(fold(text.slice(0, range[1])).length).toBeGreaterThanOrEqual(to);
    }),
  );
});

it('maps a position in a long text that was folded in chunks', () => {
  const text = `${'😀 ße\u0301'.repeat(10_000)} umbrella`;
  const folded = runToCompletion(FoldedText.of(Text.of([text])));
  expect(folded.folded).toBe(fold(text));
  const from = folded.folded.indexOf('umbrella');
  expect(text.slice(...folded.unfold([from, from + 8]))).toBe('umbrella');
});

it('the cache tracks edits and stays within its limit', () => {
  const { sieves } = new SearchCache(10);
  const has = (note: string, text: string, word: string): boolean =>
    runToCompletion(sieves.get(note, Text.of([text]))).mayContain([word]);
  expect(has('a', 'Tent', 'tent')).toBe(true);
  expect(has('a', 'Boats', 'tent')).toBe(false);
  expect(sieves.length).toBe(5);
  expect(has('b', 'Umbrella', 'umbrella')).toBe(true);
  expect(sieves.length).toBe(5);
  sieves.retain(new Set(['b']));
  expect(sieves.length).toBe(0);

  const { texts } = new SearchCache(160);
  for (const text of ['Tent', 'Boats', 'Map']) runToCompletion(texts.get(text, Text.of([text])));
  expect(texts.length).toBe('BoatsMap'.length);
});
