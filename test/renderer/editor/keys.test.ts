import { StateEffect, Transaction } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { editorKeys } from '../../../renderer/editor/marks/editor-keys.ts';
import { insertBlock, quote } from '../../../renderer/editor/commands/formatting.ts';
import { linkTo } from '../../../renderer/editor/commands/link-commands.ts';
import { beginComposition } from '../../../renderer/editor/marks/composition.ts';
import { syncProgressOf, receive, synchronization } from '../../../renderer/editor/synchronization.ts';
import { addUrlScheme } from '../../../src/markdown/addresses.ts';
import { hasLostCell } from '../../../renderer/editor/tables/lost-cell.ts';
import { runTableCommand, tableCommandsAt } from '../../../renderer/editor/tables/table-commands.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

type Case = readonly [claim: string, before: string, keys: string, after: string];

/** Defines a test for each case. A case's keys are separated by spaces. */
function check(cases: readonly Case[]): void {
  it.each(cases)('%s', (_claim, before, keys, after) => {
    expect(Keyboard.at(before).press(...keys.match(/"[^"]*"|\S+/g)!).text).toBe(after);
  });
}

describe('Enter', () => {
  check([
    ['continues a list', '- one‸', 'Enter', '- one\n- ‸'],
    ['starts an unticked task after a ticked one', '- [x] one‸', 'Enter', '- [x] one\n- [ ] ‸'],
    ['continues a quote', '> one‸', 'Enter', '> one\n> ‸'],
    ['continues the numbering, and leaves later numbers alone', '1. a‸\n2. b', 'Enter', '1. a\n2. ‸\n2. b'],
    ['inserts a single line in a loose list', '- one‸\n\n- two', 'Enter', '- one\n- ‸\n\n- two'],
    ['exits the list from an empty item', '- one\n- ‸', 'Enter', '- one\n\n‸'],
    ['exits the list even if more items follow', '1. a\n2. ‸\n3. b', 'Enter "x"', '1. a\n\nx‸\n\n3. b'],
    ['outdents an empty nested item', '1. a\n   - b\n   - ‸', 'Enter', '1. a\n   - b\n2. ‸'],
    ['exits the quote from an empty line', '> one\n> ‸', 'Enter', '> one\n\n‸'],
    ['exits a list within a quote', '> - one\n> - ‸', 'Enter', '> - one\n>\n> ‸'],
    ['is an ordinary line break in code', '```\n  - one‸\n```', 'Enter', '```\n  - one\n  ‸\n```'],
    ['stays in code within a quote', '> ```\n> a‸\n> ```', 'Enter', '> ```\n> a\n> ‸\n> ```'],
    [
      'continues a quote at the end of a note',
      `${'word '.repeat(60)}\n\n> # a‸`,
      'Enter Enter',
      `${'word '.repeat(60)}\n\n> # a\n\n‸`,
    ],
    ["does not split a code block's language", '```j‸s\na\n```', 'Enter', '```js\n‸\na\n```'],
    ['replaces a selection with a new item', '- a‸ and ‸b', 'Enter', '- a\n- ‸b'],
    ['keeps sub-items under their parent', '- a‸\n  - b', 'Enter', '- a\n  - ‸\n  - b'],
    ['keeps a tick with its text', '- [x] ‸done', 'Enter', '- [ ] \n- [x] ‸done'],
    ['keeps a callout without a title', '> [!tip] ‸', 'Enter', '> [!tip] \n> ‸'],
    ['moves a whole heading down', '## ‸Plan', 'Enter', '\n## ‸Plan'],
    ['with Shift stays in the item', '- a‸', 'Shift-Enter "b" Enter', '- a\n  b\n- ‸'],
    ['ends bold text', '- ‸', 'Mod-b "Decision" Enter "next"', '- **Decision**\n- next‸'],
    ['splits nested formatting', '> **a *b‸ c* d**', 'Enter', '> **a *b***\n> ***‸c* d**'],
    ['splits a link and code', '[a `b‸c`](x.org)', 'Enter', '[a `b`](x.org)\n[`‸c`](x.org)'],
    ['breaks the line after a note link, not inside it', '[[Pl‸an]] b', 'Enter', '[[Plan]]\n‸b'],
  ]);
});

describe('typing', () => {
  check([
    ['puts a trailing space outside bold text', 'a ‸', 'Mod-b "b "', 'a **b** ‸'],
    ['continues bold text after a space', '***a‸***', '" b"', '***a b‸***'],
    ['keeps bold text intact after punctuation', '**Note:**‸', '"x"', '**Note:x‸**'],
    ['leaves manually typed marks alone', '‸', '"_a_b **c*" Backspace "**"', '_a_b **c**‸'],
    ["inserts after a line's leading markers", '‸> - [ ] a', '"x"', '> - [ ] x‸a'],
    ['changes the level of a heading', '‸# a', '"#"', '#‸# a'],
    ['does not duplicate a list marker', '- [ ] a‸', 'Enter "- [ ] b" Enter "- c"', '- [ ] a\n- [ ] b\n- c‸'],
    ['does not duplicate a list number', '1. a‸', 'Enter "2. b"', '1. a\n2. b‸'],
    ['above a horizontal rule does not create a heading', 'a\n‸\n---', '"b"', 'a\nb‸\n\n---'],
    [
      'between sub-items keeps the next number',
      '1. a\n   - b\n\n‸\n     - c\n   - d\n2. e',
      '"x"',
      '1. a\n   - b\n\nx‸\n- c\n   - d\n\n2. e',
    ],
    ['does not indent a paragraph into a code block', '   ‸a', '" "', '   ‸a'],
    ['after a horizontal rule formats only the new text', '> ***‸', 'Mod-b "a"', '> ***\n> **a‸**'],
    ['keeps a code fence intact', '```\na\n```‸', '"b"', '```\na\n```\nb‸'],
    ['can create a code block', '‸', '"```js" Enter "a" Enter "```" Enter "b"', '```js\na\n```\nb‸'],
    [
      'can create a table',
      '‸',
      '"| a | b |" Enter "| - | -- |" Enter "| c | d |"',
      '| a | b |\n| - | -- |\n| c | d |‸',
    ],
    ['keeps front matter at the start of the note', '‸---\na: b\n---', '"x"', '---\na: b\n---\nx‸'],
    ['over a selection keeps partly selected formatting', '**a ‸b** c [d‸ e](x.org)', '"x"', '**a x‸**[ e](x.org)'],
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
    ['keeps partly selected formatting', 'a **b ‸c** and [d ‸e](x.org)', 'Backspace', 'a **b** ‸[e](x.org)'],
    ['skips a closing mark and removes the character before it', '**ab**‸', 'Backspace', '**a‸**'],
    ['removes the marks along with the last character', 'a ***b***‸', 'Backspace', 'a ‸'],
    ['one mark also removes its counterpart', '[‸a](x.org)', 'Backspace', '‸a'],
    ['can edit a URL', '[a](x.org‸)', 'Backspace', '[a](x.or‸)'],
    ['joins adjacent spans with the same formatting', '**a** ‸**b**', 'Backspace', '**a‸b**'],
    ['removes a task marker', '- [ ] ‸one', 'Backspace', '‸one'],
    ['removes a heading marker', '## ‸one', 'Word-Backspace', '‸one'],
    ["keeps the sub-items when their parent's marker is removed", '- ‸a\n    - b', 'Backspace', '‸a\n- b'],
    ['keeps the formula of a removed item', 'a‸\n- b\n  - c‸\n    $$\n    d\n    $$', 'Delete', 'a‸\n$$\nd\n$$'],
    [
      'keeps a later table of a removed item',
      '- a‸\n  - b‸\n    c\n\n      | d |\n      | - |',
      'Delete',
      '- a‸\n    c\n\n    | d |\n    | - |',
    ],
    [
      'keeps all rows of a table that ends up below an item',
      '- a‸\n\nb‸\n\n  | c |\n  | - |\n| d |',
      'Delete',
      '- a‸\n\n| c |\n| - |\n| d |',
    ],
    ['does not indent a paragraph into a code block', '  \n‸  a', 'Backspace', '  ‸ a'],
    [
      'keeps the next item when the item containing a table is removed',
      '|a‸b|c|\n|-|-|\n\n1. d\n\n   |e|f|g|h‸i|\n   |-|-|-|-|\n2. j',
      'Delete',
      '|a‸||\n|-|-|\n\n   ||||i|\n   |-|-|-|-|\n\n2. j',
    ],
    ['keeps adjacent formatting when a pair of marks is removed', '__*a*__==b==\n‸c', 'Backspace', '__*a*b‸c__'],
    ['joins items without the second marker', '- a‸\n- [ ] b', 'Delete', '- a‸b'],
    ['keeps a heading below an empty line', '‸\n# a', 'Delete', '# ‸a'],
    ['removes whole items', '- [x] ‸a\n- [ ] ‸b', 'Delete', '- [ ] ‸b'],
    ['keeps a fence', 'a‸b\n```\nc‸d\n```', 'Delete', 'a‸\n```\nd\n```'],
    ['enters a code block from below', '```\nab\n```\n‸c', 'Backspace Backspace', '```\na‸\n```\nc'],
    ['removes an empty code block', '```\n‸\n```', 'Backspace', '‸'],
    ['removes a horizontal rule', '---\n‸a', 'Backspace', '\n‸a'],
  ]);
});

describe('an underlined heading', () => {
  check([
    ['keeps its underline intact', 'a\n===‸', '"b"', 'a\n===\nb‸'],
    ['is not made by typing a rule below text', '‸', '"a" Enter "---" Enter "b"', 'a\n\n---\nb‸'],
    ['has its whole underline deleted at once', 'a‸\n===', 'Delete', 'a‸\n'],
    ['loses its underline along with its last character', 'a‸\n===\nb', 'Backspace', '‸\nb'],
    ['keeps the checkbox of a task that it is joined to', '- [ ] a‸\n\n  b‸c\n  ===', 'Delete', '- [ ] a‸c'],
    ['does not absorb the text above', '‸\nb\n===', '"a"', 'a‸\n\nb\n==='],
    ['does not absorb a table', '| a |\n| - |\n‸\nb‸c\n===', 'Delete', '| a |\n| - |\n\n‸c\n==='],
    ['leaves no underline below a table', '| a‸ |\n| - |\n\nb‸\n===', '"x"', '| ax‸ |\n| - |'],
    ['keeps its underline on Enter', 'a\n‸===', 'Enter', 'a\n===\n‸'],
    ['can be deleted without affecting other lines', '```\na‸\n```\n b\n ---\n‸ c', 'Delete', '```\na\n```\n‸ c'],
    ['moves past a list', '- a\n\nb‸\n===', 'Alt-ArrowUp', 'b‸\n===\n\n- a'],
    ['stays separate from the text above when it moves', 'a\nb\n\nc‸\n===', 'Alt-ArrowUp', 'a\n\nc‸\n===\n\nb'],
  ]);
});

describe('a reference', () => {
  const definitions = '\n\n[hut]: x.org\n\n[^1]: a\n\n[hu]: y.org\n\n[^map]: b';
  const cases: readonly Case[] = [
    ['keeps its target when its text changes', '[hu‸t]', 'Delete "b"', '[hub‸][hut]'],
    ['keeps its target in the collapsed form too', '[hut‸][]', '"s"', '[huts‸][hut]'],
    ['stays separate from an adjacent one', '[hut] ‸[hut]', 'Backspace', '[hut][hut]‸[hut]'],
    ['to a footnote keeps typed text out of its label', '[^1‸]', '"a"', '[^1]a‸'],
    ['to a footnote is deleted as a whole', 'a[^map]‸', 'Backspace', 'a‸'],
    ['has its label selected if a deletion would break it', '[a][h‸ut]', 'Delete Backspace', '[a][‸hut‸]'],
    ['can be given another label', '[a][hut‸]', 'Word-Backspace "hu"', '[a][hu‸]'],
    ['can have its label shortened if the result is defined', '[a][hut‸]', 'Backspace', '[a][hu‸]'],
  ];
  check(cases.map(([claim, before, keys, after]): Case => [claim, before + definitions, keys, after + definitions]));
});

describe('a comment between percent signs', () => {
  check([
    ['survives Backspace after its opening mark', 'ab %%‸c%% d', 'Backspace Backspace', 'a‸%%c%% d'],
    ['survives Backspace inside its opening mark', 'a <!-‸-b--> c', 'Backspace', 'a‸<!--b--> c'],
    ['survives Backspace inside its closing mark', 'a %%bc%‸% d', 'Backspace', 'a %%b‸%% d'],
    ['survives Backspace at the start of an item', '- %%‸a%%', 'Backspace', '‸%%a%%'],
    ['survives Backspace at the start of the note', '%%‸a%%', 'Backspace', '‸%%a%%'],
    ['survives deleting the word before it', 'a b %%‸c%%', 'Word-Backspace', 'a ‸%%c%%'],
    ['survives Delete before its closing mark', 'a %%b‸%% c', 'Delete', 'a %%b%%‸c'],
    ['loses both marks if one is selected and deleted', 'a ‸%%‸b%%', 'Backspace', 'a ‸b'],
    ['is removed by Backspace if it is empty', 'a %%‸%% b', 'Backspace', 'a ‸ b'],
    ['stays a comment in both lines after Enter', '# a %%b‸c%%', 'Enter', '# a %%b%%\n%%‸c%%'],
    ['has its text deleted before its marks', 'a %%bc%%‸', 'Backspace', 'a %%b‸%%'],
    ['keeps its marks when partly deleted', '‸a %%b‸c%%', 'Delete', '‸%%c%%'],
    ['spanning several lines accepts a new line', '- %%a‸\n\n  b%%', 'Enter "c"', '- %%a\n  c‸\n\n  b%%'],
    ['spanning several lines stays at the start of its line', '‸%%a\n\nb%%', '"c"', 'c‸\n%%a\n\nb%%'],
    ['spanning several lines can be exited with Enter', '%%\na\n%%‸', 'Enter "b"', '%%\na\n%%\nb‸'],
    ['can be typed', '‸', '"%%" Enter "a" Enter "%%" Enter "b %%c%% d"', '%%\na\n%%\nb %%c%% d‸'],
  ]);
});

describe('uncommon Markdown syntax', () => {
  check([
    ["a hard break's backslash is removed when the next line is emptied", 'a\\\n‸b', 'Delete', 'a\n‸'],
    ["a hard break's backslash does not move to the end of a paragraph", 'a‸\\\nb', 'Alt-ArrowDown', 'b\na‸'],
    ['a typed backslash is kept', 'C:‸\nb', '"\\a"', 'C:\\a‸\nb'],
    ['angle brackets are removed when their text is no longer a URL', '<https://a.‸org>', '" "', 'https://a. ‸org'],
    ['an embedded note stays separate from a word', '‸![[Plan]]', '"ab"', 'ab‸ ![[Plan]]'],
    ['a bare URL does not absorb a formula', 'www.a.org‸ $b$', 'Delete', 'www.a.org‸ $b$'],
    ["a footnote's label can be edited", '[^1‸]: a', '"2" Delete', '[^12]: ‸a'],
  ]);
});

describe('Home', () => {
  check([
    ...['- ', '- [ ] ', '1. ', '> ', '## ', '> 1. [x] '].map((mark): Case => [
      `stops after “${mark}”`,
      `${mark}a‸`,
      'Home Home',
      `${mark}‸a`,
    ]),
    ['with Shift selects the text only', '- [ ] a‸', 'Shift-Home', '- [ ] ‸a‸'],
    ['and the arrow keys skip over list markers', '- a\n- [ ] b‸', 'Home ArrowLeft "c" ArrowRight', '- ac\n- [ ] ‸b'],
  ]);
});

describe('cut and paste', () => {
  check([
    ['keep partly selected formatting balanced', '**a ‸b** c‸ d', 'Cut End Paste', '**a**  d**b** c‸'],
    ['copy a word without its surrounding marks', '`‸a‸` ', 'Copy End Paste', '`a` a‸'],
    ['move a task with its tick', '- [x] ‸a\n- [ ] ‸b', 'Cut End Enter Paste', '- [ ] b\n- [x] a‸'],
  ]);

  it.each([
    ['do not duplicate a list marker', '- [ ] ‸', '- a', '- [ ] a‸'],
    ["insert items at the current item's level", '- a\n  - b‸', '- c\n  - d', '- a\n  - b\n  - c\n    - d‸'],
    ['keep lines in their quote', '> a‸', 'b\nc', '> ab\n> c‸'],
    ['split bold text around multi-line text', '**a‸b**', 'c\nd', '**a**c\nd**‸b**'],
    [
      'lose no characters in nested formatting',
      '**<sub>*do‸*ne</sub>**',
      'a\n     b',
      '**<sub>*do*</sub>a**\n     **b<sub>‸ne</sub>**',
    ],
    ['put bold text into bold text', '**a‸**', '**b**', '**ab‸**'],
    ['keep line breaks and pipes within one cell', '| a‸ |\n| - |', 'b|\nc', '| ab\\| c‸ |\n| - |'],
  ])('%s', (_claim, before, clipboard, after) => {
    expect(Object.assign(Keyboard.at(before), { clipboard }).press('Paste').text).toBe(after);
  });
});

describe('Tab', () => {
  check([
    ['nests an item under the previous one', '- one\n- two‸', 'Tab', '- one\n  - two‸'],
    ['nests an item under a numbered one', '1. one\n2. two‸', 'Tab', '1. one\n   1. two‸'],
    ['keeps the number of an item that joins a sub-list', '1. a\n   1. b\n2. c‸', 'Tab', '1. a\n   1. b\n   2. c‸'],
    ['renumbers only the first moved item', '9. a\n10. ‸b\n11. c‸\n12. d', 'Tab', '9. a\n   1. ‸b\n   11. c‸\n12. d'],
    [
      'indents sub-items with their parent',
      '- a\n- b‸\n  - c\n\n    d\n- e',
      'Tab',
      '- a\n  - b‸\n    - c\n\n      d\n- e',
    ],
    ['indents selected sub-items only once', '- a\n- ‸b\n  - c\n  - d‸', 'Tab', '- a\n  - ‸b\n    - c\n    - d‸'],
    ['indents items within a quote', '> - a\n> - b‸\n>   - c', 'Tab', '> - a\n>   - b‸\n>     - c'],
    ['indents selected text without turning it into code', 'o‸ne\ntw‸o', 'Tab Tab', '  o‸ne\n  tw‸o'],
    ['indents selected code', '```\n‸a\nb‸\n```', 'Tab Tab', '```\n    ‸a\n    b‸\n```'],
    ['leaves the first item where it is', '- one‸', 'Tab', '- one‸'],
    ['inserts spaces in other text', 'one‸', 'Tab', 'one  ‸'],
    ['with Shift outdents a nested item', '- a\n  - b‸\n    - c', 'Shift-Tab', '- a\n- b‸\n  - c'],
    [
      "with Shift continues the outer list's numbering",
      '9. a\n   1. b‸\n      - c',
      'Shift-Tab',
      '9. a\n10. b‸\n    - c',
    ],
    ['with Shift keeps a sub-list that starts at 2', '- a\n  1. b‸\n     2. c', 'Shift-Tab', '- a\n- b‸\n   1. c'],
    ['with Shift outdents selected text', '  o‸ne\n  tw‸o', 'Shift-Tab', 'o‸ne\ntw‸o'],
  ]);
});

describe('Alt and an arrow key', () => {
  check([
    ['move an item with its sub-items', '- a\n- b‸\n  - c', 'Alt-ArrowUp', '- b‸\n  - c\n- a'],
    ["skip over the adjacent item's sub-items", '> - a‸\n> - b\n>   - c', 'Alt-ArrowDown', '> - b\n>   - c\n> - a‸'],
    ['keep an item below its parent', '- a\n  - b‸', 'Alt-ArrowUp', '- a\n  - b‸'],
    ["keep a numbered list's starting number", '1. a\n2. b‸', 'Alt-ArrowUp', '1. b‸\n2. a'],
    ['move a line past a whole block', 'a‸\n```\nb\n```', 'Alt-ArrowDown', '```\nb\n```\na‸'],
    ['move lines together if formatting spans them', 'a\n**b\nc‸**', 'Alt-ArrowUp', '**b\nc‸**\na'],
    ['keep a numbered list apart from text', '- a\n\n2. ‸b\n\nc‸', 'Alt-ArrowUp', '2. ‸b\n\nc‸\n\n- a'],
    ['keep two tables apart', '|‸a|\n|-|\n\n‸|b|\n|-|', 'Alt-ArrowDown', '|b|\n|-|\n\n|‸a|\n|-|\n‸'],
    ['keep a table row below the header', '|a|\n|-|\n|b|\n|c‸|', 'Alt-ArrowUp Alt-ArrowUp', '|a|\n|-|\n|c‸|\n|b|'],
  ]);
});

describe('formatting', () => {
  check([
    ['marks the selection as bold', 'a ‸word‸ b', 'Mod-b', 'a **‸word‸** b'],
    ['marks the word at the cursor', 'a wo‸rd b', 'Mod-b', 'a **wo‸rd** b'],
    ['removes existing marks', 'a **‸word‸** b', 'Mod-b', 'a ‸word‸ b'],
    ['changes only the selected part of bold text', '**a ‸b‸ c**', 'Mod-b', '**a** ‸b‸ **c**'],
    ['excludes punctuation where Markdown requires it', 'a‸(b)‸c', 'Mod-b', 'a‸(**b**)‸c'],
    ['changes a part of a word', '__a‸b‸c__', 'Mod-b', '**a**‸b‸**c**'],
    ['keeps an adjacent HTML entity intact', '**&eacute;**_‸ab_', 'Mod-i', '&eacute;‸ab'],
    ['extends bold text', '**a ‸b** c‸', 'Mod-b', '**a ‸b c‸**'],
    ['never overlaps other marks', '[a ‸b](x.org) c‸', 'Mod-b', '[a **‸b**](x.org) **c‸**'],
    ['ends bold text', 'a ‸', 'Mod-b "hello world" Mod-b', 'a **hello world**‸'],
    ['ends bold text before a typed space', 'a ‸', 'Mod-b "hello " Mod-b "b"', 'a **hello** b‸'],
    ['ends bold and italic text', 'a ‸', 'Mod-b Mod-i "b" Mod-b Mod-i " c"', 'a ***b*** c‸'],
    ['starts bold text after Chinese text', '今天‸', 'Mod-b "开会"', '今天**开会‸**'],
    ['leaves no empty pair of marks', 'a ‸', 'Mod-b Enter', 'a \n‸'],
    ['toggles a format off at the end of a word', 'word‸', 'Mod-b Mod-i Mod-i', '**word‸**'],
    ['removes bold from an italic word', '***‸word‸***', 'Mod-b', '*‸word‸*'],
    ['removes the marks around the cursor', '**one t‸wo three**', 'Mod-b', 'one t‸wo three'],
    ['removes selected marks', 'a ‸**word** ‸b', 'Mod-b', 'a ‸word‸ b'],
    ["leaves a task's checkbox outside the marks", '‸- [ ] tea‸', 'Mod-b', '- [ ] **‸tea‸**'],
    ['marks each selected line', '‸# a\n\n> 1. b\n- **c**‸', 'Mod-b', '# **‸a**\n\n> 1. **b**\n- **c**‸'],
    ['marks each selected cell', '|‸a|b|\n|-|-|\n|c‸|d|', 'Mod-b', '|**‸a**|**b**|\n|-|-|\n|**c‸**|d|'],
    ['turns a quoted line into a task', '> buy food‸', 'Mod-Shift-9', '> - [ ] buy food‸'],
    ['turns a task into plain text', '- [x] buy food‸', 'Mod-Shift-9', 'buy food‸'],
    ['replaces one line marker with another', '- buy food‸', 'Mod-Alt-2', '## buy food‸'],
    ['ticks a task', '- [ ] food‸', 'Mod-Enter', '- [x] food‸'],
    ['unticks a task', '1. [x] food‸', 'Mod-Enter', '1. [ ] food‸'],
    ['turns a list item into a task', '- ‸', 'Mod-Enter', '- [ ] ‸'],
  ]);

  it.each([
    ['separates a horizontal rule from the text above', 'a\n‸', insertBlock('---\n', 4), 'a\n\n---\n‸'],
    ['separates a block from the text below', '‸\nb', insertBlock('block', 0), '‸block\n\nb'],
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
    ['is inserted after the selected text, which stays selected', 'the ‸shop‸', 'the [‸shop‸](https://example.org)'],
    ['turns the word at the cursor into a link', 'the sh‸op', 'the [shop](https://example.org)‸'],
    ['is inserted on its own if there is no text to link', 'see ‸', 'see https://example.org‸'],
    [
      'applies only to the first line of the selection',
      'the ‸shop\n\nEnd‸',
      'the [‸shop‸](https://example.org)\n\nEnd',
    ],
    ['replaces an existing URL', 'the [sh‸op](a.b)', 'the [sh‸op](https://example.org)'],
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
    ['example.museum', 'https://example.museum'],
    ['Plan', 'Plan'],
    ['v1.2/Plan.md', 'v1.2/Plan.md'],
    ['', ''],
  ])('“%s” becomes “%s”', (typed, expected) => {
    expect(addUrlScheme(typed)).toBe(expected);
  });
});

describe('in a table', () => {
  const head = '| What | Price |\n| --- | --- |\n';
  const rows: readonly Case[] = [
    ['Enter moves to the cell below', '| Tea‸ | 2 |\n| Milk | 1 |', 'Enter', '| Tea | 2 |\n| Milk‸ | 1 |'],
    [
      'Enter in the last column moves to the start of the next row',
      '| a | 2‸ |\n| b | 1 |',
      'Enter',
      '| a | 2 |\n| b‸ | 1 |',
    ],
    ['Enter in the last cell begins a new row', '| Tea | 2‸ |', 'Enter', '| Tea | 2 |\n| ‸ |  |'],
    ['Enter in an empty last row leaves the table', '| Tea | 2 |\n| ‸ |  |', 'Enter', '| Tea | 2 |\n\n‸'],
    ['Shift+Enter inserts a line break in the cell', '| a‸ | 2 |', 'Shift-Enter', '| a<br>‸ | 2 |'],
    ['Ctrl+Enter leaves the table', '| T‸ea | 2 |\n\nEnd', 'Mod-Enter', '| Tea | 2 |\n\n‸\n\nEnd'],
    ['the arrow key leaves a table at the end of the text', '| Tea | 2‸ |', 'ArrowDown', '| Tea | 2 |\n\n‸'],
    ['one arrow key press moves to the next cell', '| a‸ | b |', 'ArrowRight', '| a | ‸b |'],
    ['Backspace does not turn the text below into a row', '| Tea | 2 |\n\n‸End', 'Backspace', '| Tea | 2‸ |\n\nEnd'],
    ['Backspace in an empty line below returns to the last cell', '| Tea | 2 |\n‸', 'Backspace', '| Tea | 2‸ |'],
    ['Backspace keeps the cell delimiter', '| a | ‸b |', 'Backspace Word-Backspace', '| a | ‸b |'],
    ['Backspace deletes a typed space', '|a‸|b|', '" " Backspace', '|a‸|b|'],
    ['Delete keeps the cell delimiter', '| a‸ | b |', 'Delete Word-Delete', '| a‸ | b |'],
    ['Ctrl+Backspace deletes up to the cell delimiter', '|a|??‸|', 'Word-Backspace', '|a|‸|'],
    ['Shift+Home and Shift+End stay in the cell', '| a | b‸c |', 'Shift-Home Delete Shift-End', '| a | ‸c‸ |'],
    [
      'deleting a selection empties cells and removes whole rows',
      '| a | b‸c |\n| d | e |\n| f‸g | h |',
      'Delete',
      '| a | b‸ |\n| g | h |',
    ],
    ['text typed over whole rows goes into the first one', '| ‸a | b |\n| c | d |‸', '"x"', '| x‸ |  |'],
    ['a typed pipe is escaped', '| a‸ | b |', '"|"', '| a\\|‸ | b |'],
    ['typing on the line directly below starts a paragraph', '| Tea | 2 |\n‸', '"Sum"', '| Tea | 2 |\n\nSum‸'],
    ['the cursor never moves past the last pipe', '| Te‸a | 2 |', 'Mod-End', '| Tea | 2‸ |'],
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
    ana.dispatch(receive(ana.state, syncProgressOf(bo.state).unconfirmed[0]!));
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
    bo.dispatch(receive(bo.state, syncProgressOf(ana.state).unconfirmed[0]!));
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
