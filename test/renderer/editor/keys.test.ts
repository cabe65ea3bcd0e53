import { deleteCharBackward, deleteCharForward, deleteGroupBackward, deleteGroupForward } from '@codemirror/commands';
import { EditorSelection, EditorState } from '@codemirror/state';
import type { Transaction, TransactionSpec } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import type { EditorView, KeyBinding } from '@codemirror/view';
import { describe, expect, it } from 'vitest';
import { completeAddress } from '../../../renderer/editor/addresses.ts';
import { bold, insertBlock, italic, task, toggleBlock } from '../../../renderer/editor/formatting.ts';
import { linkTo } from '../../../renderer/editor/link-commands.ts';
import { listKeys } from '../../../renderer/editor/list-keys.ts';
import { noteLanguage } from '../../../renderer/editor/markdown-language.ts';
import { cellAt } from '../../../renderer/editor/table-cells.ts';
import { addColumn, addRow, removeColumn, removeRow } from '../../../renderer/editor/table-commands.ts';
import { tableEditing } from '../../../renderer/editor/table-keys.ts';

/**
 * Makes a state from text in which `|` is the cursor, or two of them are the ends of a selection. The bars of tables are written
 * as `¦`.
 */
function stateOf(text: string): EditorState {
  const [before = '', selected = '', after] = text.split('|');
  const anchor = before.length;
  return EditorState.create({
    doc: text.replaceAll('|', '').replaceAll('¦', '|'),
    selection: EditorSelection.single(anchor, after === undefined ? anchor : anchor + selected.length),
    extensions: [tableEditing, keymap.of(listKeys), noteLanguage()],
  });
}

/** Runs a command and returns the text with `|` at the cursor. */
function after(text: string, command: NonNullable<KeyBinding['run']>): string {
  let state = stateOf(text);
  // The commands use nothing else of a view.
  const view = {
    get state() {
      return state;
    },
    moveVertically: () => state.selection.main,
    coordsAtPos: () => null,
    dispatch: (change: Transaction | TransactionSpec) => {
      state = 'state' in change ? change.state : state.update(change).state;
    },
  } as unknown as EditorView;
  if (!command(view)) return 'not handled';
  const { doc, selection } = state;
  const shown = doc.toString().replaceAll('|', '¦');
  return `${shown.slice(0, selection.main.head)}|${shown.slice(selection.main.head)}`;
}

/** The commands of a key, in their order in the editor. */
const key =
  (name: string, shift = false): NonNullable<KeyBinding['run']> =>
  (view) =>
    view.state
      .facet(keymap)
      .flat()
      .some((each) => each.key === name && (shift ? each.shift : each.run)?.(view));

/** Types text at the cursor. */
const type =
  (insert: string): NonNullable<KeyBinding['run']> =>
  (view) => {
    view.dispatch(view.state.update(view.state.replaceSelection(insert), { userEvent: 'input.type' }));
    return true;
  };

/** Runs commands one after the other. */
const all =
  (...commands: readonly NonNullable<KeyBinding['run']>[]): NonNullable<KeyBinding['run']> =>
  (view) =>
    commands.every((command) => command(view));

describe('Enter', () => {
  it.each([
    ['continues a list', '- one|', '- one\n- |'],
    ['continues a task without its tick', '- [x] one|', '- [x] one\n- [ ] |'],
    ['continues a quote', '> one|', '> one\n> |'],
    ['counts on in a numbered list and leaves the later numbers alone', '1. a|\n2. b', '1. a\n2. |\n2. b'],
    ['inserts one line in a list with empty lines', '- one|\n\n- two', '- one\n- |\n\n- two'],
    ['leaves a list in an empty item', '- one\n- |', '- one\n\n|'],
    ['leaves a list above later items', '1. a\n2. |\n3. b', '1. a\n\n|\n\n3. b'],
    ['goes to the outer list in an empty inner item', '1. a\n   - b\n   - |', '1. a\n   - b\n2. |'],
    ['leaves a quote in an empty line', '> one\n> |', '> one\n\n|'],
    ['leaves a list within a quote', '> - one\n> - |', '> - one\n>\n> |'],
    ['is an ordinary line break elsewhere', 'one|', 'not handled'],
    ['is an ordinary line break in code', '```\n- one|\n```', 'not handled'],
  ])('%s', (_claim, before, expected) => {
    expect(after(before, key('Enter'))).toBe(expected);
  });
});

describe('Tab', () => {
  it.each([
    ['puts an item below the one before', '- one\n- two|', '- one\n  - two|'],
    ['puts an item below a numbered one', '1. one\n2. two|', '1. one\n   1. two|'],
    ['keeps the number of an item that joins a sub-list', '1. a\n   1. b\n2. c|', '1. a\n   1. b\n   2. c|'],
    ['renumbers only the first moved item', '9. a\n10. |b\n11. c|\n12. d', '9. a\n   1. b\n   11. c|\n12. d'],
    ['moves sub-items along', '- a\n- b|\n  - c\n\n    d\n- e', '- a\n  - b|\n    - c\n\n      d\n- e'],
    ['moves selected sub-items once', '- a\n- |b\n  - c\n  - d|', '- a\n  - b\n    - c\n    - d|'],
    ['moves items within a quote', '> - a\n> - b|\n>   - c', '> - a\n>   - b|\n>     - c'],
    ['indents selected text', 'o|ne\ntw|o', '  one\n  tw|o'],
    ['indents selected code', '```\n|a\nb|\n```', '```\n  a\n  b|\n```'],
    ['leaves the first item where it is', '- one|', '- one|'],
    ['inserts spaces in other text', 'one|', 'one  |'],
  ])('%s', (_claim, before, expected) => {
    expect(after(before, key('Tab'))).toBe(expected);
  });

  it.each([
    ['takes an item out of the outer one', '- one\n  - two|', '- one\n- two|'],
    ['moves sub-items along', '- a\n  - b|\n    - c', '- a\n- b|\n  - c'],
    ['counts on in the outer list', '9. a\n   1. b|\n      - c', '9. a\n10. b|\n    - c'],
    ['outdents selected text', '  o|ne\n  tw|o', 'one\ntw|o'],
  ])('with Shift %s', (_claim, before, expected) => {
    expect(after(before, key('Tab', true))).toBe(expected);
  });
});

it('Backspace after the mark of a task removes the mark', () => {
  expect(after('- [ ] |one', key('Backspace'))).toBe('|one');
  expect(after('- [ ] o|ne', key('Backspace'))).toBe('not handled');
});

describe('the address of a link', () => {
  it.each([
    ['goes behind the selected text, which stays selected', 'the |shop|', 'the [shop|](https://example.org)'],
    ['makes a link of the word at the cursor', 'the sh|op', 'the [shop](https://example.org)|'],
    ['is the text of the link where no text is', 'see |', 'see https://example.org|'],
    ['stays in the line', 'the |shop\n\nEnd|', 'the [shop|](https://example.org)\n\nEnd'],
    ['replaces the one that is there', 'the [sh|op](a.b)', 'the [sh|op](https://example.org)'],
  ])('%s', (_claim, before, expected) => {
    const command = (view: EditorView): boolean => {
      linkTo(view, 'https://example.org');
      return true;
    };
    expect(after(before, command)).toBe(expected);
  });

  it.each([
    ['example.com/a b', 'https://example.com/a b'],
    ['localhost:3000', 'https://localhost:3000'],
    ['http://example.com', 'http://example.com'],
    ['ana@example.com', 'mailto:ana@example.com'],
    ['javascript:alert(1)', 'javascript:alert(1)'],
    ['#place', '#place'],
    ['', ''],
  ])('“%s” becomes “%s”', (typed, expected) => {
    expect(completeAddress(typed)).toBe(expected);
  });
});

describe('the menu of a table', () => {
  const table = '¦ a ¦ b ¦\n¦ - ¦ - ¦\n¦ c ¦ d ¦';
  const at = (letter: string): string => table.replace(letter, `${letter}|`);
  it.each([
    ['adds a row below the head', at('a'), addRow, '¦ a ¦ b ¦\n¦ - ¦ - ¦\n¦ | ¦  ¦\n¦ c ¦ d ¦'],
    ['removes a row', at('d'), removeRow, '¦ a| ¦ b ¦\n¦ - ¦ - ¦'],
    ['adds a column', at('c'), addColumn, '¦ a ¦ | ¦ b ¦\n¦ - ¦ --- ¦ - ¦\n¦ c ¦  ¦ d ¦'],
    ['adds a column without outer bars', 'a ¦ b|\n--- ¦ -', addColumn, 'a ¦ b ¦ | ¦\n--- ¦ - ¦ --- ¦'],
    ['removes the first column', at('c'), removeColumn, '¦ b ¦\n¦ - ¦\n¦ |d ¦'],
    ['removes the last column', at('d'), removeColumn, '¦ a ¦\n¦ - ¦\n¦ c| ¦'],
  ])('%s', (_name, text, command, expected) => {
    expect(after(text, (view) => command(view, cellAt(view.state, view.state.selection.main.head)!))).toBe(expected);
  });
});

describe('formatting', () => {
  it.each([
    ['marks the selection as bold', 'a |word| b', bold, 'a **word|** b'],
    ['marks the word at the cursor', 'a wo|rd b', bold, 'a **wo|rd** b'],
    ['removes marks that are there', 'a **|word|** b', bold, 'a word| b'],
    ['ends bold text', 'a |', all(bold, type('hello world'), bold), 'a **hello world**|'],
    ['ends bold text before a typed space', 'a |', all(bold, type('hello '), bold), 'a **hello** |'],
    ['ends bold and italic text', 'a |', all(bold, italic, type('b'), bold, italic), 'a ***b***|'],
    ['removes marks without text', 'a |', all(bold, italic, italic, bold), 'a |'],
    ['removes italic from a bold word', 'wo|rd', all(bold, italic, italic), '**wo|rd**'],
    ['takes a mark back at the end of a word', 'word|', all(bold, italic, italic), '**word|**'],
    ['removes bold from an italic word', '***|word|***', bold, '*word|*'],
    ['removes the marks around several words', '**one t|wo three**', bold, 'one t|wo three'],
    ['removes selected marks', 'a |**word** |b', bold, 'a word |b'],
    ['leaves spaces outside the marks', 'a| word |b', bold, 'a **word|** b'],
    ['leaves the box of a task outside the marks', '|- [ ] tea|', bold, '- [ ] **tea|**'],
    ['marks each selected line', '|# a\n\n> 1. b\n- **c**|', bold, '# **a**\n\n> 1. **b**\n- **c**|'],
    ['removes the marks of several lines', '|- a\n- b|', all(italic, italic), '- a\n- b|'],
    ['marks each selected cell', '¦|a¦b¦\n¦-¦-¦\n¦c|¦d¦', bold, '¦**a**¦**b**¦\n¦-¦-¦\n¦**c|**¦d¦'],
    ['keeps a rule away from the text above', 'a\n|', insertBlock('---\n', 4), 'a\n\n---\n|'],
    ['keeps a block away from the text below', '|\nb', insertBlock('block', 0), '|block\n\nb'],
    ['splits a line for a block', 'a|b', insertBlock('block', 0), 'a\n\n|block\n\nb'],
    ['adds no second blank line to a block', 'a\n\n|\n\nb', insertBlock('block', 0), 'a\n\n|block\n\nb'],
    ['makes a task of a line', 'buy food|', task, '- [ ] buy food|'],
    ['makes plain text of a task', '- [ ] buy food|', task, 'buy food|'],
    ['replaces one mark by another', '- buy food|', toggleBlock('## '), '## buy food|'],
  ])('%s', (_claim, before, command, expected) => {
    expect(after(before, command)).toBe(expected);
  });
});

it('each position in a table belongs to one cell', () => {
  const text = '/ What / Who /\n/ --- / --- /\n/ Tent / Ana /'.replaceAll('/', '¦');
  const state = EditorState.create({ doc: text.replaceAll('¦', '|'), extensions: noteLanguage() });
  const cellText = (position: number): string => {
    const place = cellAt(state, position);
    return place === null ? 'none' : state.sliceDoc(place.cell.from, place.cell.to);
  };
  expect([2, 6, 9, 12].map(cellText)).toEqual(['What', 'What', 'Who', 'Who']);
  expect(cellText(text.indexOf('Ana') + 1)).toBe('Ana');
});

describe('in a table', () => {
  const head = '¦ What ¦ Price ¦\n¦ --- ¦ --- ¦\n';

  it.each([
    ['Enter goes down', 'Enter', '¦ Tea| ¦ 2 ¦\n¦ Milk ¦ 1 ¦', '¦ Tea ¦ 2 ¦\n¦ Milk| ¦ 1 ¦'],
    [
      'Enter in the last column begins the next row',
      'Enter',
      '¦ Tea ¦ 2| ¦\n¦ Milk ¦ 1 ¦',
      '¦ Tea ¦ 2 ¦\n¦ Milk| ¦ 1 ¦',
    ],
    ['Enter in the last cell begins a new row', 'Enter', '¦ Tea ¦ 2| ¦', '¦ Tea ¦ 2 ¦\n¦ | ¦  ¦'],
    ['Enter in an empty last row leaves the table', 'Enter', '¦ Tea ¦ 2 ¦\n¦ | ¦  ¦', '¦ Tea ¦ 2 ¦\n\n|'],
    ['Ctrl+Enter leaves the table', 'Mod-Enter', '¦ T|ea ¦ 2 ¦\n\nEnd', '¦ Tea ¦ 2 ¦\n\n|\n\nEnd'],
    ['the arrow key leaves a table at the end of the text', 'ArrowDown', '¦ Tea ¦ 2| ¦', '¦ Tea ¦ 2 ¦\n\n|'],
    ['Backspace does not make a row of the text below', 'Backspace', '¦ Tea ¦ 2 ¦\n\n|End', '¦ Tea ¦ 2| ¦\n\nEnd'],
    ['Backspace in an empty line below returns to the last cell', 'Backspace', '¦ Tea ¦ 2 ¦\n|', '¦ Tea ¦ 2| ¦'],
  ])('%s', (_claim, name, before, expected) => {
    expect(after(head + before, key(name))).toBe(head + expected);
  });

  it('the arrow key leaves a table at the start of the text', () => {
    expect(after('¦ a| ¦\n¦ - ¦', key('ArrowUp'))).toBe('|\n\n¦ a ¦\n¦ - ¦');
  });

  it.each([
    ['Backspace keeps the bar', deleteCharBackward, '¦ a ¦ |b ¦', '¦ a ¦ |b ¦'],
    ['Backspace deletes a typed space', deleteCharBackward, '¦ a | ¦ b ¦', '¦ a| ¦ b ¦'],
    ['Delete keeps the bar', deleteCharForward, '¦ a| ¦ b ¦', '¦ a| ¦ b ¦'],
    ['Ctrl+Backspace keeps the bar', deleteGroupBackward, '¦ a ¦ |b ¦', '¦ a ¦ |b ¦'],
    ['Ctrl+Delete keeps the bar', deleteGroupForward, '¦ a| ¦ b ¦', '¦ a| ¦ b ¦'],
    ['Ctrl+Backspace deletes up to the bar', deleteGroupBackward, '¦a¦??|¦', '¦a¦|¦'],
  ])('%s', (_claim, command, before, expected) => {
    expect(after(head + before, command)).toBe(head + expected);
  });

  it('typing in the line directly behind begins a paragraph', () => {
    expect(after(`${head}¦ Tea ¦ 2 ¦\n|`, type('Sum'))).toBe(`${head}¦ Tea ¦ 2 ¦\n\nSum|`);
    expect(after(`${head}¦ Tea ¦ 2 ¦\n|`, type('|'))).toBe(`${head}¦ Tea ¦ 2 ¦\n¦|`);
  });

  it('the cursor never goes behind the last bar', () => {
    const toEnd: NonNullable<KeyBinding['run']> = (view) => {
      view.dispatch({ selection: { anchor: view.state.doc.length }, userEvent: 'select' });
      return true;
    };
    expect(after(`${head}¦ Te|a ¦ 2 ¦`, toEnd)).toBe(`${head}¦ Tea ¦ 2| ¦`);
  });
});

describe('Ctrl+Enter', () => {
  it.each([
    ['ticks a task', '- [ ] food|', '- [x] food|'],
    ['unticks a task', '1. [x] food|', '1. [ ] food|'],
    ['makes a task of a list item', '- |', '- [ ] |'],
    ['does nothing of this in other text', 'food|', 'not handled'],
  ])('%s', (_claim, before, expected) => {
    expect(after(before, key('Mod-Enter'))).toBe(expected);
  });
});
