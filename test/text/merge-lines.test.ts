import { ChangeSet, Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { mergeLines } from '../../src/text/merge-lines.ts';
import { keepVersion, conflictAt } from '../../src/text/second-version.ts';
import { sampleSize } from '../support/thorough.ts';

const heading = '> **Ana · 2026-03-14 09:30**';
/** `|` separates lines. */
const text = (lines: string): Text => Text.of(lines.split('|'));
const merged = (base: string, theirs: string, own: string): string =>
  mergeLines(text(base), text(theirs), text(own), { name: 'Ana', time: '2026-03-14 09:30' }).text.toJSON().join('|');

it.each([
  ['neighbouring lines', 'a|b', 'A|b', 'a|B', 'A|B'],
  ['the same change', 'a|b', 'A|b|c', 'A|b|c', 'A|b|c'],
  ['new lines at the same place', 'a', 'a|milk', 'a|eggs', 'a|milk|eggs'],
  ['the same new line, and one more', 'a|b', 'a|milk|b', 'a|milk|eggs|b', 'a|milk|eggs|b'],
  ['the same new paragraph below a changed line', 'a||b', 'A||new||b', 'a||new||b', 'A||new||b'],
  ['the first words of a note', '', 'milk', 'eggs', 'milk|eggs'],
  ['a changed line among deleted ones', 'a|b|c|d', 'd', 'a|B|c|d', 'B|d'],
  ['deletions of everything', 'a|b', 'a', 'b', ''],
  ['the same line', 'a|nine|b', 'a|ten|b', 'a|eight|b', `a|ten|${heading}|> eight||b`],
  ['one of several changed lines', 'a|b|c', 'a|b?|c', 'a!|b!|c!', `a!|b?|${heading}|> b!||c!`],
  ['a paragraph below a new one', 'one||two', 'one?||two', 'new||one!||two', `new||one?|${heading}|> one!|||two`],
  ['a line that became two', 'a', 'x|y', 'z', `x|y|${heading} (↑2)|> z|`],
])('a line merge handles %s', (_name, base, theirs, own, expected) => {
  expect(merged(base, theirs, own)).toBe(expected);
});

it('a large reordering does not conflict with edits to lines that stayed in place', () => {
  const section = (name: string): string[] => Array.from({ length: 600 }, (_, i) => `${i} ${name} ${i}`);
  const note = (order: (lines: string[]) => string[]): string =>
    [order(section('first')), section('middle'), order(section('last'))].flat().join('|');
  const base = note((lines) => lines);
  const reordered = note((lines) => lines.reverse());
  const edit = (lines: string): string => lines.replace('middle 300', 'middle 300!');
  expect(merged(base, edit(base), reordered)).toBe(edit(reordered));
});

it('every line that either side added or changed appears exactly once in the result', async () => {
  const action = fc.constantFrom('$', '$', '$@', '@', '$|@', '|$', '', null);
  await fc.assert(
    fc.property(fc.array(fc.tuple(action, action), { minLength: 1, maxLength: 12 }), (actions) => {
      const base = actions.map((_, i) => `line ${i}`).join('|');
      const [theirs = '', own = ''] = [0, 1].map((side) =>
        actions
          .flatMap((each, i) => each[side]?.replace('$', `line ${i}`).replace('@', `<${side}.${i}>`) ?? [])
          .join('|'),
      );
      const words = (lines: string): string[] => [...(lines.match(/<.*?>/g) ?? [])].sort();
      expect(words(merged(base, theirs, own))).toEqual(words(theirs + own));
      expect([merged(base, base, own), merged(base, own, base), merged(base, own, own)]).toEqual([own, own, own]);
    }),
    { numRuns: sampleSize(2_500) },
  );
});

it.each([
  ['first', 'a|x|y|> b'],
  ['second', 'a|> z||w|> b'],
  ['both', 'a|x|y|> z||w|> b'],
] as const)('resolving a conflict with "%s" removes all its quote markup', (choice, expected) => {
  const both = text(merged('a|old|> b', 'a|x|y|> b', 'a|> z||w|> b'));
  const change = keepVersion(conflictAt(both, both.line(4))!, choice);
  expect(ChangeSet.of(change, both.length).apply(both).toJSON().join('|')).toBe(expected);
});
