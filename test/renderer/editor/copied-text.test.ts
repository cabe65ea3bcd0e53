import { describe, expect, it } from 'vitest';
import { clipboardContentOf } from '../../../renderer/editor/copy/clipboard-content.ts';
import { copySelectedMarkdown } from '../../../renderer/editor/copy/selected-markdown.ts';
import { readPassage } from '../../../renderer/editor/paste/references/copied-passage.ts';
import { shiftedNumbers } from '../../../renderer/editor/suggesting/shifted-numbers.ts';
import { copiedFrom, selecting } from './support/copied.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const plainText = (text: string): string => copiedFrom(selecting(text)).text;
const picture = `attachments/${'0'.repeat(64)}.png`;

describe('the plain text on the clipboard', () => {
  it('has the numbers of an agenda with two inserted points', () => {
    const keys = Keyboard.at('1. Welcome‸\n2. Budget\n3. Dates\n4. Close');
    keys.press('Enter', '"Safety"', 'Enter', '"Tents"', 'Mod-a');
    expect(copiedFrom(keys).text).toBe('1. Welcome\n2. Safety\n3. Tents\n4. Budget\n5. Dates\n6. Close');
  });

  it('has a network path as it was typed', () => {
    const path = String.raw`\\shelf\camp\_drafts`;
    expect(copiedFrom(Keyboard.at('‸').press(`"${path}"`, 'Mod-a')).text).toBe(path);
  });

  it('counts suggested items, as the note does', () => {
    const keys = Keyboard.at('1. a\n‸2. b‸', shiftedNumbers.of(new Map([[5, 3]])));
    expect(copiedFrom(keys).text).toBe('3. b');
  });

  it('is not empty for a picture without a caption', () => {
    expect(plainText(`![](${picture})`)).toBe('[🖼]');
  });

  it("is the cursor's line if nothing is selected", () => {
    expect(clipboardContentOf(Keyboard.at('1. a\n1. **b‸**\n1. c').state, '').text).toBe('2. b');
  });

  const examples: Record<string, readonly [string, string][]> = {
    lists: [
      ['1. a\n1. b\n1. ‸c\n1. d‸', '3. c\n4. d'],
      ['9) a\n9) b\n   c', '9) a\n10) b\n    c'],
      ['1. a\n1. ‸b‸', 'b'],
      ['1. a‸b\n1. c\n1. ‸d', 'b\n2. c\n'],
      ['* a\n    + b\n\n      c\n* d', '• a\n  • b\n\n    c\n• d'],
      ['- a\n  - b\n    1. ‸c\n    1. d‸', '1. c\n2. d'],
      ['- a\n  - ‸b\n  - c\n- d‸', '  • b\n  • c\n• d'],
      ['- [ ] a\n- [x] b\n\n1. [ ] c', '☐ a\n☑ b\n\n1. ☐ c'],
    ],
    quotes: [
      ['> a\n>\n> > 1. b\n> > 1. c', 'a\n\n1. b\n2. c'],
      ['> [!warning] Ice\n> Stay **off**', 'Ice\nStay off'],
    ],
    marks: [
      [String.raw`k7\*Tent\*42 &amp; ==a== ~~b~~ <u>c</u>`, 'k7*Tent*42 & a b c'],
      ['a **b‸c** *d‸e*', 'c d'],
      ['# A #\n\nB\n===\n\n***\n\nc\\\nd\ne<br>f', 'A\n\nB\n\n———\n\nc\nd\ne\nf'],
      ['a   b\n  c\n\n\n\nd\n', 'a   b\n  c\n\n\n\nd\n'],
      ['<details>\n<summary>A</summary>\n\nb\n\n</details>', 'A\n\nb'],
      ['a ^x5i5de\n\n2 ^10', 'a\n\n2 ^10'],
      ['---\ntags: a\n---\n\nb', 'b'],
      ['---\n‸tags: a‸\n---\n\nb', 'tags: a'],
    ],
    links: [
      ['See [the **plan**](https://a.org/x_y "Title").', 'See the plan (https://a.org/x_y).'],
      ['[a.org](https://a.org/) <https://b.org> [c@d.org](mailto:c@d.org)', 'a.org https://b.org c@d.org'],
      ['‸[a][x]‸\n\n[x]: https://a.org', 'a (https://a.org)'],
      ['[a][x]\n\n[x]: https://a.org', 'a (https://a.org)'],
      ['[Bo]: https://a.org\n\nb', '[Bo]: https://a.org\n\nb'],
      ['[the ‸plan‸](https://a.org)', 'plan'],
      ['‸See [the‸ plan](https://a.org)', 'See the (https://a.org)'],
      ['[a](‸https://a.org‸)', 'https://a.org'],
      [`[[Plan|a]] [b](Plan.md) ![Map|300](${picture})`, 'a b Map'],
      ['a[^x] ‸b[^y] c^[d]‸\n\n[^x]: X\n[^y]: Y', 'b[2] c[d]'],
      ['a[^x]\n\n[^x]: X\n\n    Y', 'a[1]\n\n[1] X\n\nY'],
    ],
    code: [
      ['a\n\n```sh\nif *b*:\n\n    c \\* %%d%%\n```\ne', 'a\n\nif *b*:\n\n    c \\* %%d%%\ne'],
      ['> - a\n>   ```\n>   ‸b\n>     > c‸\n>   ```', 'b\n  > c'],
      ['1. a\n   ```\n   b\n     c\n   ```', '1. a\n   b\n     c'],
      ['a\n\n    b\n      c', 'a\n\nb\n  c'],
      ['`a\\_b` $x_1$\n\n$$\ny^2\n$$', 'a\\_b x_1\n\ny^2'],
      ['```mermaid\npie\n  %% secret\n  "a": 1\n```', 'pie\n  "a": 1'],
      ['```mermaid\npie %% secret\n  "a": 1\n```', 'pie\n  "a": 1'],
      ['‸a\n```mermaid\npie\n%% secret\n"b": 1‸\n```', 'a\npie\n"b": 1'],
    ],
    tables: [
      ['| a | **b** |\n|-|-|\n| c\\|d | |\n|| e<br>f |', 'a\tb\nc|d\t\n\te f'],
      ['| a | b |\n|-|-|\n| ‸c | d‸ |', 'c\td'],
      ['|‸a|‸b|\n|-|-|', 'a'],
      ['| ‸a<br>b‸ |\n|-|', 'a\nb'],
    ],
    remarks: [
      ['a %%secret%% b <!-- secret -->.', 'a b.'],
      ['a\n%%secret%%\nb', 'a\nb'],
      ['a\n\n%%\nsecret\n\nsecret\n%%\n\nb', 'a\n\nb'],
      ['a %%secret\nsecret%%\nb', 'a\nb'],
      ['a %%sec‸ret%% b‸', 'b'],
      ['‸a %%sec‸ret%% b', 'a '],
      ['a %%my ‸*own* words‸%% b', 'own words'],
      ['a {==b==}{>>Ana: secret<<} c', 'a b c'],
    ],
  };
  for (const [kind, rows] of Object.entries(examples))
    it.each(rows)(`shows ${kind} as the note does: %j`, (text, shown) => {
      expect(plainText(text)).toBe(shown);
    });
});

describe('pasting into a note', () => {
  const pasted = (entries: Readonly<Record<string, string>>) => readPassage({ getData: (type) => entries[type] ?? '' });

  it('gets the exact Markdown', () => {
    const text = String.raw`1. **a** \\\\b %%c%%`;
    expect(pasted(copiedFrom(selecting(text)).entries())?.text).toBe(text);
  });

  it.each([
    ['1. a\n2. b\n2. ‸c\n3. d‸', '3. c\n4. d'],
    ['1. a\n1. ‸{==b==}{>>private<<}\n   1. c\n   1. d\n1. e‸', '2. b\n   1. c\n   1. d\n3. e'],
    ['> 9. a\n> 1. ‸b\n>    - c‸', '> 10. b\n>     - c'],
    ['1. **a‸b**\n1. c‸', '**b**\n2. c'],
    ['‸1. a\n1. b‸', '1. a\n1. b'],
  ])('gets the numbers that the note shows if %j lacks the start of its list', (text, markdown) => {
    expect(pasted(copiedFrom(selecting(text)).entries())?.text).toBe(markdown);
  });

  it('does not take the same words from another app for the passage', () => {
    expect(pasted({ 'text/plain': copiedFrom(selecting('a %%secret%%')).text })).toBeNull();
  });

  it('does not take a piece of code for Markdown', () => {
    expect(copiedFrom(selecting('`‸a*b*‸`')).passage).toBeNull();
  });
});

it.each([
  ['1. a\n1. b\n1. ‸**c**\n1. d‸', '3. **c**\n4. d'],
  ['9. a\n‸1. b\n   - c‸', '10. b\n    - c'],
  ['- a\n    - ‸b\n        - c‸', '- b\n    - c'],
  ['**a ‸b** c[^1]{>>private<<}‸\n\n[^1]: D', '**b** c[^1]\n\n[^1]: D'],
])('Copy as Markdown makes %j stand on its own', (text, markdown) => {
  expect(copySelectedMarkdown(selecting(text).state)).toBe(markdown);
});
