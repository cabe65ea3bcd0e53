import { StateEffect, Transaction } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { editorKeys } from '../../../renderer/editor/marks/editor-keys.ts';
import { insertBlock, quote } from '../../../renderer/editor/commands/formatting.ts';
import { linkTo } from '../../../renderer/editor/commands/link-commands.ts';
import { beginComposition } from '../../../renderer/editor/marks/composition.ts';
import { progressOf, receive, synchronization } from '../../../renderer/editor/synchronization.ts';
import { completeAddress } from '../../../src/markdown/addresses.ts';
import { hasLostCell } from '../../../renderer/editor/tables/lost-cell.ts';
import { runTableCommand, tableCommandsAt } from '../../../renderer/editor/tables/table-commands.ts';
import { Keyboard, stopTheClock } from './support/keyboard.ts';

stopTheClock();

type Case = readonly [claim: string, before: string, keys: string, after: string];

/** The keys are separated by spaces. */
function check(cases: readonly Case[]): void {
  it.each(cases)('%s', (_claim, before, keys, after) => {
    expect(Keyboard.at(before).press(...keys.match(/"[^"]*"|\S+/g)!).text).toBe(after);
  });
}

describe('Enter', () => {
  check([
    ['continues a list', '- one‸', 'Enter', '- one\n- ‸'],
    ['continues a task without its tick', '- [x] one‸', 'Enter', '- [x] one\n- [ ] ‸'],
    ['continues a quote', '> one‸', 'Enter', '> one\n> ‸'],
    ['counts on in a numbered list and leaves the later numbers alone', '1. a‸\n2. b', 'Enter', '1. a\n2. ‸\n2. b'],
    ['inserts one line in a list with empty lines', '- one‸\n\n- two', 'Enter', '- one\n- ‸\n\n- two'],
    ['leaves a list in an empty item', '- one\n- ‸', 'Enter', '- one\n\n‸'],
    ['leaves a list above later items', '1. a\n2. ‸\n3. b', 'Enter "x"', '1. a\n\nx‸\n\n3. b'],
    ['goes to the outer list in an empty inner item', '1. a\n   - b\n   - ‸', 'Enter', '1. a\n   - b\n2. ‸'],
    ['leaves a quote in an empty line', '> one\n> ‸', 'Enter', '> one\n\n‸'],
    ['leaves a list within a quote', '> - one\n> - ‸', 'Enter', '> - one\n>\n> ‸'],
    ['is an ordinary line break in code', '```\n  - one‸\n```', 'Enter', '```\n  - one\n  ‸\n```'],
    ['stays in code within a quote', '> ```\n> a‸\n> ```', 'Enter', '> ```\n> a\n> ‸\n> ```'],
    [
      'continues a quote at the end of a note',
      `${'word '.repeat(60)}\n\n> # a‸`,
      'Enter Enter',
      `${'word '.repeat(60)}\n\n> # a\n\n‸`,
    ],
    ['leaves the language of code whole', '```j‸s\na\n```', 'Enter', '```js\n‸\na\n```'],
    ['replaces a selection by a new item', '- a‸ and ‸b', 'Enter', '- a\n- ‸b'],
    ['leaves the sub-items with their item', '- a‸\n  - b', 'Enter', '- a\n  - ‸\n  - b'],
    ['leaves a tick with its text', '- [x] ‸done', 'Enter', '- [ ] \n- [x] ‸done'],
    ['keeps a callout without a title', '> [!tip] ‸', 'Enter', '> [!tip] \n> ‸'],
    ['moves a whole heading down', '## ‸Plan', 'Enter', '\n## ‸Plan'],
    ['with Shift stays in the item', '- a‸', 'Shift-Enter "b" Enter', '- a\n  b\n- ‸'],
    ['ends bold text', '- ‸', 'Mod-b "Decision" Enter "next"', '- **Decision**\n- next‸'],
    ['splits nested pairs', '> **a *b‸ c* d**', 'Enter', '> **a *b***\n> ***‸c* d**'],
    ['splits a link and code', '[a `b‸c`](x.org)', 'Enter', '[a `b`](x.org)\n[`‸c`](x.org)'],
    ['goes behind a link to a note', '[[Pl‸an]] b', 'Enter', '[[Plan]]\n‸b'],
  ]);
});

describe('typing', () => {
  check([
    ['keeps bold text whole at a space', 'a ‸', 'Mod-b "b "', 'a **b** ‸'],
    ['continues bold text behind a space', '***a‸***', '" b"', '***a b‸***'],
    ['keeps bold text whole behind punctuation', '**Note:**‸', '"x"', '**Note:x‸**'],
    ['leaves marks that a person types alone', '‸', '"_a_b **c*" Backspace "**"', '_a_b **c**‸'],
    ['goes behind the marks of a line', '‸> - [ ] a', '"x"', '> - [ ] x‸a'],
    ['changes the level of a heading', '‸# a', '"#"', '#‸# a'],
    ['repeats no marker', '- [ ] a‸', 'Enter "- [ ] b" Enter "- c"', '- [ ] a\n- [ ] b\n- c‸'],
    ['repeats no number', '1. a‸', 'Enter "2. b"', '1. a\n2. b‸'],
    ['makes no heading above a rule', 'a\n‸\n---', '"b"', 'a\nb‸\n\n---'],
    [
      'between sub-items keeps the next number',
      '1. a\n   - b\n\n‸\n     - c\n   - d\n2. e',
      '"x"',
      '1. a\n   - b\n\nx‸\n- c\n   - d\n\n2. e',
    ],
    ['makes no code of a paragraph', '   ‸a', '" "', '   ‸a'],
    ['below a rule gives its style to the text only', '> ***‸', 'Mod-b "a"', '> ***\n> **a‸**'],
    ['leaves a fence whole', '```\na\n```‸', '"b"', '```\na\n```\nb‸'],
    ['can write a fence', '‸', '"```js" Enter "a" Enter "```" Enter "b"', '```js\na\n```\nb‸'],
    ['can write a table', '‸', '"| a | b |" Enter "| - | -- |" Enter "| c | d |"', '| a | b |\n| - | -- |\n| c | d |‸'],
    ['leaves front matter at the start', '‸---\na: b\n---', '"x"', '---\na: b\n---\nx‸'],
    ['over a selection keeps the marks that it cuts', '**a ‸b** c [d‸ e](x.org)', '"x"', '**a x‸**[ e](x.org)'],
    ['over a whole item keeps the next one', '‸- a\n‸- b', '"x"', '- x‸\n- b'],
  ]);

  it.each([
    ['a ‸', ['Mod-b'], 'a **‸**'],
    ['**a‸**', ['" "'], '**a ‸**'],
    ['**a‸b** c‸d', [], '**a‸**d'],
    ['| a |\n| - |\n‸', [], '| a |\n| - |\n\n‸'],
  ])('with an input method begins in the right place: %j', (before, keys, after) => {
    const keyboard = Keyboard.at(before).press(...keys);
    beginComposition(keyboard.view);
    expect(keyboard.text).toBe(after);
  });
});

describe('deleting', () => {
  check([
    ['keeps the marks that a selection cuts', 'a **b ‸c** and [d ‸e](x.org)', 'Backspace', 'a **b** ‸[e](x.org)'],
    ['takes the letter behind a mark', '**ab**‸', 'Backspace', '**a‸**'],
    ['takes the marks with the last letter', 'a ***b***‸', 'Backspace', 'a ‸'],
    ['one mark takes its partner', '[‸a](x.org)', 'Backspace', '‸a'],
    ['edits an address', '[a](x.org‸)', 'Backspace', '[a](x.or‸)'],
    ['joins equal neighbours', '**a** ‸**b**', 'Backspace', '**a‸b**'],
    ['removes the mark of a task', '- [ ] ‸one', 'Backspace', '‸one'],
    ['removes the mark of a heading', '## ‸one', 'Word-Backspace', '‸one'],
    ['keeps the sub-items of a removed marker', '- ‸a\n    - b', 'Backspace', '‸a\n- b'],
    ['keeps the formula of a removed item', 'a‸\n- b\n  - c‸\n    $$\n    d\n    $$', 'Delete', 'a‸\n$$\nd\n$$'],
    [
      'keeps a later table of a removed item',
      '- a‸\n  - b‸\n    c\n\n      | d |\n      | - |',
      'Delete',
      '- a‸\n    c\n\n    | d |\n    | - |',
    ],
    [
      'keeps all rows of a table that comes below an item',
      '- a‸\n\nb‸\n\n  | c |\n  | - |\n| d |',
      'Delete',
      '- a‸\n\n| c |\n| - |\n| d |',
    ],
    ['makes no code of a paragraph', '  \n‸  a', 'Backspace', '  ‸ a'],
    [
      'keeps the item below a table that loses its own',
      '|a‸b|c|\n|-|-|\n\n1. d\n\n   |e|f|g|h‸i|\n   |-|-|-|-|\n2. j',
      'Delete',
      '|a‸||\n|-|-|\n\n   ||||i|\n   |-|-|-|-|\n\n2. j',
    ],
    ['keeps the neighbour of a pair that ends', '__*a*__==b==\n‸c', 'Backspace', '__*a*b‸c__'],
    ['joins items without the second marker', '- a‸\n- [ ] b', 'Delete', '- a‸b'],
    ['keeps a heading below an empty line', '‸\n# a', 'Delete', '# ‸a'],
    ['removes whole items', '- [x] ‸a\n- [ ] ‸b', 'Delete', '- [ ] ‸b'],
    ['keeps a fence', 'a‸b\n```\nc‸d\n```', 'Delete', 'a‸\n```\nd\n```'],
    ['enters code from below', '```\nab\n```\n‸c', 'Backspace Backspace', '```\na‸\n```\nc'],
    ['removes empty code', '```\n‸\n```', 'Backspace', '‸'],
    ['removes a rule', '---\n‸a', 'Backspace', '\n‸a'],
  ]);
});

describe('an underlined heading', () => {
  check([
    ['keeps its underline whole', 'a\n===‸', '"b"', 'a\n===\nb‸'],
    ['can be typed', '‸', '"a" Enter "---" Enter "b"', 'a\n---\nb‸'],
    ['loses its underline as a whole', 'a‸\n===', 'Delete', 'a‸\n'],
    ['takes its underline along with the last letter', 'a‸\n===\nb', 'Backspace', '‸\nb'],
    ['leaves the box of a task that it joins', '- [ ] a‸\n\n  b‸c\n  ===', 'Delete', '- [ ] a‸c'],
    ['does not take in the text above', '‸\nb\n===', '"a"', 'a‸\n\nb\n==='],
    ['does not take in a table', '| a |\n| - |\n‸\nb‸c\n===', 'Delete', '| a |\n| - |\n\n‸c\n==='],
    ['leaves no underline below a table', '| a‸ |\n| - |\n\nb‸\n===', '"x"', '| ax‸ |\n| - |'],
    ['keeps its underline at Enter', 'a\n‸===', 'Enter', 'a\n===\n‸'],
    ['takes no other line along', '```\na‸\n```\n b\n ---\n‸ c', 'Delete', '```\na\n```\n‸ c'],
    ['moves past a list', '- a\n\nb‸\n===', 'Alt-ArrowUp', 'b‸\n===\n\n- a'],
    ['stays apart from the text above when it moves', 'a\nb\n\nc‸\n===', 'Alt-ArrowUp', 'a\n\nc‸\n===\n\nb'],
  ]);
});

describe('a reference', () => {
  const definitions = '\n\n[hut]: x.org\n\n[^1]: a\n\n[hu]: y.org\n\n[^map]: b';
  const cases: readonly Case[] = [
    ['keeps its address when its text changes', '[hu‸t]', 'Delete "b"', '[hub‸][hut]'],
    ['keeps its address with empty brackets too', '[hut‸][]', '"s"', '[huts‸][hut]'],
    ['stays apart from the next one', '[hut] ‸[hut]', 'Backspace', '[hut][hut]‸[hut]'],
    ['to a footnote takes no letters into its number', '[^1‸]', '"a"', '[^1]a‸'],
    ['to a footnote goes as a whole', 'a[^map]‸', 'Backspace', 'a‸'],
    ['gets its label selected instead of broken', '[a][h‸ut]', 'Delete Backspace', '[a][‸hut‸]'],
    ['takes another label', '[a][hut‸]', 'Word-Backspace "hu"', '[a][hu‸]'],
    ['loses a letter of its label if the rest is defined', '[a][hut‸]', 'Backspace', '[a][hu‸]'],
  ];
  check(cases.map(([claim, before, keys, after]): Case => [claim, before + definitions, keys, after + definitions]));
});

describe('a comment between percent signs', () => {
  check([
    ['stays a comment in both lines after Enter', '# a %%b‸c%%', 'Enter', '# a %%b%%\n%%‸c%%'],
    ['loses its letters before its marks', 'a %%bc%%‸', 'Backspace', 'a %%b‸%%'],
    ['keeps its marks when a selection cuts it', '‸a %%b‸c%%', 'Delete', '‸%%c%%'],
    ['of several lines takes a new line', '- %%a‸\n\n  b%%', 'Enter "c"', '- %%a\n  c‸\n\n  b%%'],
    ['of several lines stays at the start of its line', '‸%%a\n\nb%%', '"c"', 'c‸\n%%a\n\nb%%'],
    ['of several lines is left with Enter', '%%\na\n%%‸', 'Enter "b"', '%%\na\n%%\nb‸'],
    ['can be typed', '‸', '"%%" Enter "a" Enter "%%" Enter "b %%c%% d"', '%%\na\n%%\nb %%c%% d‸'],
  ]);
});

describe('rare marks', () => {
  check([
    ['the backslash of a line break goes with the next line', 'a\\\n‸b', 'Delete', 'a\n‸'],
    ['that backslash does not move to the end of a paragraph', 'a‸\\\nb', 'Alt-ArrowDown', 'b\na‸'],
    ['a typed backslash stays', 'C:‸\nb', '"\\a"', 'C:\\a‸\nb'],
    ['angle brackets go when their text is no address', '<https://a.‸org>', '" "', 'https://a. ‸org'],
    ['an embedded note stays apart from a word', '‸![[Plan]]', '"ab"', 'ab‸ ![[Plan]]'],
    ['a bare address takes in no formula', 'www.a.org‸ $b$', 'Delete', 'www.a.org‸ $b$'],
    ['the name of a footnote can be edited', '[^1‸]: a', '"2" Delete', '[^12]: ‸a'],
  ]);
});

describe('Home', () => {
  check([
    ...['- ', '- [ ] ', '1. ', '> ', '## ', '> 1. [x] '].map((mark): Case => [
      `stops behind “${mark}”`,
      `${mark}a‸`,
      'Home Home',
      `${mark}‸a`,
    ]),
    ['with Shift selects the text only', '- [ ] a‸', 'Shift-Home', '- [ ] ‸a‸'],
    ['and the arrow keys pass a marker', '- a\n- [ ] b‸', 'Home ArrowLeft "c" ArrowRight', '- ac\n- [ ] ‸b'],
  ]);
});

describe('cut and paste', () => {
  check([
    ['carry whole marks', '**a ‸b** c‸ d', 'Cut End Paste', '**a**  d**b** c‸'],
    ['carry a word without the marks around it', '`‸a‸` ', 'Copy End Paste', '`a` a‸'],
    ['move a task with its tick', '- [x] ‸a\n- [ ] ‸b', 'Cut End Enter Paste', '- [ ] b\n- [x] a‸'],
  ]);

  it.each([
    ['repeat no marker', '- [ ] ‸', '- a', '- [ ] a‸'],
    ['put items beside the item', '- a\n  - b‸', '- c\n  - d', '- a\n  - b\n  - c\n    - d‸'],
    ['keep lines in their quote', '> a‸', 'b\nc', '> ab\n> c‸'],
    ['split bold text for lines', '**a‸b**', 'c\nd', '**a**c\nd**‸b**'],
    [
      'lose no letter of nested pairs',
      '**<sub>*do‸*ne</sub>**',
      'a\n     b',
      '**<sub>*do*</sub>a**\n     **b<sub>‸ne</sub>**',
    ],
    ['put bold text into bold text', '**a‸**', '**b**', '**ab‸**'],
    ['keep lines and bars in one cell', '| a‸ |\n| - |', 'b|\nc', '| ab\\| c‸ |\n| - |'],
  ])('%s', (_claim, before, clipboard, after) => {
    expect(Object.assign(Keyboard.at(before), { clipboard }).press('Paste').text).toBe(after);
  });
});

describe('Tab', () => {
  check([
    ['puts an item below the one before', '- one\n- two‸', 'Tab', '- one\n  - two‸'],
    ['puts an item below a numbered one', '1. one\n2. two‸', 'Tab', '1. one\n   1. two‸'],
    ['keeps the number of an item that joins a sub-list', '1. a\n   1. b\n2. c‸', 'Tab', '1. a\n   1. b\n   2. c‸'],
    ['renumbers only the first moved item', '9. a\n10. ‸b\n11. c‸\n12. d', 'Tab', '9. a\n   1. ‸b\n   11. c‸\n12. d'],
    ['moves sub-items along', '- a\n- b‸\n  - c\n\n    d\n- e', 'Tab', '- a\n  - b‸\n    - c\n\n      d\n- e'],
    ['moves selected sub-items once', '- a\n- ‸b\n  - c\n  - d‸', 'Tab', '- a\n  - ‸b\n    - c\n    - d‸'],
    ['moves items within a quote', '> - a\n> - b‸\n>   - c', 'Tab', '> - a\n>   - b‸\n>     - c'],
    ['indents selected text, but makes no code of it', 'o‸ne\ntw‸o', 'Tab Tab', '  o‸ne\n  tw‸o'],
    ['indents selected code', '```\n‸a\nb‸\n```', 'Tab Tab', '```\n    ‸a\n    b‸\n```'],
    ['leaves the first item where it is', '- one‸', 'Tab', '- one‸'],
    ['inserts spaces in other text', 'one‸', 'Tab', 'one  ‸'],
    ['with Shift takes an item out of the outer one', '- a\n  - b‸\n    - c', 'Shift-Tab', '- a\n- b‸\n  - c'],
    ['with Shift counts on in the outer list', '9. a\n   1. b‸\n      - c', 'Shift-Tab', '9. a\n10. b‸\n    - c'],
    ['with Shift keeps a sub-list that starts at 2', '- a\n  1. b‸\n     2. c', 'Shift-Tab', '- a\n- b‸\n   1. c'],
    ['with Shift outdents selected text', '  o‸ne\n  tw‸o', 'Shift-Tab', 'o‸ne\ntw‸o'],
  ]);
});

describe('Alt and an arrow key', () => {
  check([
    ['move an item with its sub-items', '- a\n- b‸\n  - c', 'Alt-ArrowUp', '- b‸\n  - c\n- a'],
    ['pass the sub-items of the neighbour', '> - a‸\n> - b\n>   - c', 'Alt-ArrowDown', '> - b\n>   - c\n> - a‸'],
    ['keep an item below its parent', '- a\n  - b‸', 'Alt-ArrowUp', '- a\n  - b‸'],
    ['keep the start of a numbered list', '1. a\n2. b‸', 'Alt-ArrowUp', '1. b‸\n2. a'],
    ['move a line past a whole block', 'a‸\n```\nb\n```', 'Alt-ArrowDown', '```\nb\n```\na‸'],
    ['move lines that share a pair together', 'a\n**b\nc‸**', 'Alt-ArrowUp', '**b\nc‸**\na'],
    ['keep a numbered list apart from text', '- a\n\n2. ‸b\n\nc‸', 'Alt-ArrowUp', '2. ‸b\n\nc‸\n\n- a'],
    ['keep two tables apart', '|‸a|\n|-|\n\n‸|b|\n|-|', 'Alt-ArrowDown', '|b|\n|-|\n\n|‸a|\n|-|\n‸'],
    ['keep a row below the head', '|a|\n|-|\n|b|\n|c‸|', 'Alt-ArrowUp Alt-ArrowUp', '|a|\n|-|\n|c‸|\n|b|'],
  ]);
});

describe('formatting', () => {
  check([
    ['marks the selection as bold', 'a ‸word‸ b', 'Mod-b', 'a **‸word‸** b'],
    ['marks the word at the cursor', 'a wo‸rd b', 'Mod-b', 'a **wo‸rd** b'],
    ['removes marks that are there', 'a **‸word‸** b', 'Mod-b', 'a ‸word‸ b'],
    ['changes only the selected part of bold text', '**a ‸b‸ c**', 'Mod-b', '**a** ‸b‸ **c**'],
    ['leaves punctuation out where Markdown demands it', 'a‸(b)‸c', 'Mod-b', 'a‸(**b**)‸c'],
    ['changes a part of a word', '__a‸b‸c__', 'Mod-b', '**a**‸b‸**c**'],
    ['leaves an entity of the neighbour whole', '**&eacute;**_‸ab_', 'Mod-i', '&eacute;‸ab'],
    ['extends bold text', '**a ‸b** c‸', 'Mod-b', '**a ‸b c‸**'],
    ['crosses no other marks', '[a ‸b](x.org) c‸', 'Mod-b', '[a **‸b**](x.org) **c‸**'],
    ['ends bold text', 'a ‸', 'Mod-b "hello world" Mod-b', 'a **hello world**‸'],
    ['ends bold text before a typed space', 'a ‸', 'Mod-b "hello " Mod-b "b"', 'a **hello** b‸'],
    ['ends bold and italic text', 'a ‸', 'Mod-b Mod-i "b" Mod-b Mod-i " c"', 'a ***b*** c‸'],
    ['begins bold text behind Chinese text', '今天‸', 'Mod-b "开会"', '今天**开会‸**'],
    ['leaves no marks without text', 'a ‸', 'Mod-b Enter', 'a \n‸'],
    ['takes a mark back at the end of a word', 'word‸', 'Mod-b Mod-i Mod-i', '**word‸**'],
    ['removes bold from an italic word', '***‸word‸***', 'Mod-b', '*‸word‸*'],
    ['removes the marks around the cursor', '**one t‸wo three**', 'Mod-b', 'one t‸wo three'],
    ['removes selected marks', 'a ‸**word** ‸b', 'Mod-b', 'a ‸word‸ b'],
    ['leaves the box of a task outside the marks', '‸- [ ] tea‸', 'Mod-b', '- [ ] **‸tea‸**'],
    ['marks each selected line', '‸# a\n\n> 1. b\n- **c**‸', 'Mod-b', '# **‸a**\n\n> 1. **b**\n- **c**‸'],
    ['marks each selected cell', '|‸a|b|\n|-|-|\n|c‸|d|', 'Mod-b', '|**‸a**|**b**|\n|-|-|\n|**c‸**|d|'],
    ['makes a task of a line in a quote', '> buy food‸', 'Mod-Shift-9', '> - [ ] buy food‸'],
    ['makes plain text of a task', '- [x] buy food‸', 'Mod-Shift-9', 'buy food‸'],
    ['replaces one mark by another', '- buy food‸', 'Mod-Alt-2', '## buy food‸'],
    ['ticks a task', '- [ ] food‸', 'Mod-Enter', '- [x] food‸'],
    ['unticks a task', '1. [x] food‸', 'Mod-Enter', '1. [ ] food‸'],
    ['makes a task of a list item', '- ‸', 'Mod-Enter', '- [ ] ‸'],
  ]);

  it.each([
    ['keeps a rule away from the text above', 'a\n‸', insertBlock('---\n', 4), 'a\n\n---\n‸'],
    ['keeps a block away from the text below', '‸\nb', insertBlock('block', 0), '‸block\n\nb'],
    ['splits a line for a block', 'a‸b', insertBlock('block', 0), 'a\n\n‸block\n\nb'],
    ['adds no second blank line to a block', 'a\n\n‸\n\nb', insertBlock('block', 0), 'a\n\n‸block\n\nb'],
    ['keeps a block in its quote', '> ‸', insertBlock('```\n\n```', 4), '> ```\n> ‸\n> ```'],
    ['puts a list into a quote', '‸- a\n- b‸', quote, '> ‸- a\n> - b‸'],
  ])('%s', (_claim, before, command, after) => {
    const keyboard = Keyboard.at(before);
    command(keyboard.view);
    expect(keyboard.text).toBe(after);
  });
});

describe("a link's URL", () => {
  it.each([
    ['goes behind the selected text, which stays selected', 'the ‸shop‸', 'the [‸shop‸](https://example.org)'],
    ['makes a link of the word at the cursor', 'the sh‸op', 'the [shop](https://example.org)‸'],
    ['is the text of the link where no text is', 'see ‸', 'see https://example.org‸'],
    ['stays in the line', 'the ‸shop\n\nEnd‸', 'the [‸shop‸](https://example.org)\n\nEnd'],
    ['replaces the one that is there', 'the [sh‸op](a.b)', 'the [sh‸op](https://example.org)'],
  ])('%s', (_claim, before, after) => {
    const keyboard = Keyboard.at(before);
    linkTo(keyboard.view, 'https://example.org');
    expect(keyboard.text).toBe(after);
  });

  it.each([
    ['example.com/a b', 'https://example.com/a b'],
    ['localhost:3000', 'https://localhost:3000'],
    ['http://example.com', 'http://example.com'],
    ['ana@example.com', 'mailto:ana@example.com'],
    ['javascript:alert(1)', 'javascript:alert(1)'],
    ['#place', '#place'],
    ['storage.md#x', 'storage.md#x'],
    ['notes/storage.md', 'notes/storage.md'],
    ['example.com/README.md', 'https://example.com/README.md'],
    ['report.pdf#page=2', 'report.pdf#page=2'],
    ['files/Budget.XLSX', 'files/Budget.XLSX'],
    ['example.com/report.pdf', 'https://example.com/report.pdf'],
    ['www.example.md', 'https://www.example.md'],
    ['', ''],
  ])('“%s” becomes “%s”', (typed, expected) => {
    expect(completeAddress(typed)).toBe(expected);
  });
});

describe('in a table', () => {
  const head = '| What | Price |\n| --- | --- |\n';
  const rows: readonly Case[] = [
    ['Enter goes down', '| Tea‸ | 2 |\n| Milk | 1 |', 'Enter', '| Tea | 2 |\n| Milk‸ | 1 |'],
    ['Enter in the last column begins the next row', '| a | 2‸ |\n| b | 1 |', 'Enter', '| a | 2 |\n| b‸ | 1 |'],
    ['Enter in the last cell begins a new row', '| Tea | 2‸ |', 'Enter', '| Tea | 2 |\n| ‸ |  |'],
    ['Enter in an empty last row leaves the table', '| Tea | 2 |\n| ‸ |  |', 'Enter', '| Tea | 2 |\n\n‸'],
    ['Shift+Enter begins a line in the cell', '| a‸ | 2 |', 'Shift-Enter', '| a<br>‸ | 2 |'],
    ['Ctrl+Enter leaves the table', '| T‸ea | 2 |\n\nEnd', 'Mod-Enter', '| Tea | 2 |\n\n‸\n\nEnd'],
    ['the arrow key leaves a table at the end of the text', '| Tea | 2‸ |', 'ArrowDown', '| Tea | 2 |\n\n‸'],
    ['one arrow key passes a bar', '| a‸ | b |', 'ArrowRight', '| a | ‸b |'],
    ['Backspace does not make a row of the text below', '| Tea | 2 |\n\n‸End', 'Backspace', '| Tea | 2‸ |\n\nEnd'],
    ['Backspace in an empty line below returns to the last cell', '| Tea | 2 |\n‸', 'Backspace', '| Tea | 2‸ |'],
    ['Backspace keeps the bar', '| a | ‸b |', 'Backspace Word-Backspace', '| a | ‸b |'],
    ['Backspace deletes a typed space', '|a‸|b|', '" " Backspace', '|a‸|b|'],
    ['Delete keeps the bar', '| a‸ | b |', 'Delete Word-Delete', '| a‸ | b |'],
    ['Ctrl+Backspace deletes up to the bar', '|a|??‸|', 'Word-Backspace', '|a|‸|'],
    ['Shift+Home and Shift+End stay in the cell', '| a | b‸c |', 'Shift-Home Delete Shift-End', '| a | ‸c‸ |'],
    [
      'a selection empties cells and removes whole rows',
      '| a | b‸c |\n| d | e |\n| f‸g | h |',
      'Delete',
      '| a | b‸ |\n| g | h |',
    ],
    ['text over whole rows stays in the first one', '| ‸a | b |\n| c | d |‸', '"x"', '| x‸ |  |'],
    ['a typed bar is text', '| a‸ | b |', '"|"', '| a\\|‸ | b |'],
    ['typing in the line directly behind begins a paragraph', '| Tea | 2 |\n‸', '"Sum"', '| Tea | 2 |\n\nSum‸'],
    ['the cursor never goes behind the last bar', '| Te‸a | 2 |', 'Mod-End', '| Tea | 2‸ |'],
  ];
  check([
    ...rows.map(([claim, before, keys, after]): Case => [claim, head + before, keys, head + after]),
    ['the arrow key leaves a table at the start of the text', '| a‸ |\n| - |', 'ArrowUp', '‸\n\n| a |\n| - |'],
    ['a new row stays in the quote', '> | a‸ |\n> | - |', 'Tab "b"', '> | a |\n> | - |\n> | b‸ |'],
  ]);

  const table = '| a | b |\n| - | - |\n| c | d |';
  const at = (letter: string): string => table.replace(letter, `${letter}‸`);
  it.each([
    ['addRow', at('a'), '| a | b |\n| - | - |\n| ‸ |  |\n| c | d |'],
    ['addRowAbove', at('d'), '| a | b |\n| - | - |\n| ‸ |  |\n| c | d |'],
    ['removeRow', at('d'), '| a | b‸ |\n| - | - |'],
    ['addColumn', at('c'), '| a | ‸ | b |\n| - | --- | - |\n| c |  | d |'],
    ['addColumn', 'a | b‸\n--- | -', 'a | b | ‸ |\n--- | - | --- |'],
    ['addColumnBefore', 'a‸ | b\n--- | -', '| ‸ | a | b\n| --- | --- | -'],
    ['removeColumn', at('c'), '| b |\n| - |\n| d‸ |'],
    ['removeColumn', at('d'), '| a |\n| - |\n| c‸ |'],
    ['removeTable', at('d'), '‸'],
  ] as const)('%s changes %j', (name, before, after) => {
    const keyboard = Keyboard.at(before);
    runTableCommand(keyboard.view, name);
    expect(keyboard.text).toBe(after);
  });

  it.each([
    ['removeRow', '| c‸ | d |\n'],
    ['removeColumn', ' c‸ |'],
  ] as const)(
    '%s leaves the adjacent cell alone if a colleague has just removed the current one',
    (command, removed) => {
      const before = '| a | b |\n| - | - |\n| c‸ | d |\n| e | f |';
      const ana = new Keyboard(before.replace('‸', ''), before.indexOf('‸'), undefined, hasLostCell);
      const from = before.indexOf(removed);
      const changes = { from, to: from + removed.length - '‸'.length };
      ana.dispatch({ changes, annotations: Transaction.remote.of(true), filter: false });
      expect(runTableCommand(ana.view, command)).toBe(false);
      expect(runTableCommand(ana.press('"x"').view, command)).toBe(true);
    },
  );

  it('typing after a tag that a colleague added at the cursor starts a new line', () => {
    const ana = Keyboard.at('Plan\n\n#one‸');
    ana.dispatch({ effects: StateEffect.appendConfig.of(synchronization(0)) });
    const bo = new Keyboard('Plan\n\n#one', 0, 0, synchronization(0));
    bo.dispatch({ changes: { from: bo.state.doc.length, insert: ' #new\n' }, filter: false });
    ana.dispatch(receive(ana.state, progressOf(bo.state).unconfirmed[0]!));
    expect(ana.press('"ab"').text).toBe('Plan\n\n#one #new\nab‸\n');
  });

  it('the header row and the only column cannot be removed', () => {
    const commands = tableCommandsAt(Keyboard.at('| a‸ |\n| - |').state);
    expect(commands).toEqual(['addRow', 'addColumnBefore', 'addColumn', 'removeTable']);
  });

  it.each([
    ['| c ‸ | d |', 'a', '| c ‸ |  | d |'],
    ['| c‸ | d |', 'a', '| c‸ |  | d |'],
    ['|c‸|d|', 'a', '|c‸|  |d|'],
    ['|c|‸d|', 'a', '|c|  |‸d|'],
    ['| c | d‸', 'b', '| c | d‸ |  |'],
  ])("a colleague's new column leaves the cursor in %j", (row, column, after) => {
    const bo = Keyboard.at(`| a | b |\n| - | - |\n${row}`);
    bo.dispatch({ effects: StateEffect.appendConfig.of(synchronization(0)) });
    const ana = new Keyboard(bo.state.doc.toString(), bo.text.indexOf(column));
    ana.dispatch({ effects: StateEffect.appendConfig.of(synchronization(0)) });
    runTableCommand(ana.view, 'addColumn');
    bo.dispatch(receive(bo.state, progressOf(ana.state).unconfirmed[0]!));
    expect(bo.text.split('\n')[2]).toBe(after);
  });
});

describe('code editor shortcuts', () => {
  it.each(['Alt-u', 'Shift-Alt-ArrowDown', 'Mod-]', 'Mod-Shift-k', 'Mod-Enter', 'Ctrl-t'])(
    '%s leaves the text alone',
    (key) => {
      expect(Keyboard.at('‸').press('"Important"', key).text).toBe('Important‸');
    },
  );

  it('undo and redo work as the shortcut list says', () => {
    const keyboard = Keyboard.at('a‸').press('"b"', editorKeys.undo);
    expect([keyboard.text, keyboard.press(editorKeys.redo).text]).toEqual(['a‸', 'ab‸']);
  });
});
