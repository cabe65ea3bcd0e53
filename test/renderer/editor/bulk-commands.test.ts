/** A command on a whole note does work in proportion to its length. `bench features` times these commands in a window. */
import { ChangeDesc, EditorState } from '@codemirror/state';
import { EditorView, type DecorationSet } from '@codemirror/view';
import { TreeCursor } from '@lezer/common';
import { describe, expect, it, vi } from 'vitest';
import { queryOf } from '../../../renderer/editor/find/find-commands.ts';
import {
  countMatches,
  ensureFullyParsed,
  findMatches,
  findMatchesNear,
} from '../../../renderer/editor/find/matches.ts';
import { onRefusedFormat } from '../../../renderer/editor/marks/refusal.ts';
import { synchronization } from '../../../renderer/editor/synchronization.ts';
import { runTableCommand } from '../../../renderer/editor/tables/table-commands.ts';
import { pendingInEditor, type Range } from '../../../renderer/session/editor-positions.ts';
import { pendingRanges, showPending } from '../../../renderer/session/pending-ranges.ts';
import { SectionedParser } from '../../../src/markdown/grammar/sectioned-parser.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { freezeTime, Keyboard } from './support/keyboard.ts';
import { SuggestingEditor } from './support/suggesting.ts';

freezeTime();

const comment = (number: number): string => `{>>Bo · 2027-01-04T10:00:00Z · ${100_000 + number}: Why?<<}`;

/** Each is a single block, with a start and a way to add one more piece of text. */
const blocks: Record<string, readonly [string, (text: string, number: number) => string]> = {
  list: ['- Plan\n', (text) => `- ${text}\n`],
  'nested tasks': ['- Plan\n', (text, number) => `${number % 2 === 0 ? '  ' : '    '}- [ ] ${text}\n`],
  quote: ['> Plan\n', (text) => `> ${text}\n`],
  line: ['Plan. ', (text) => `${text}. `],
  table: ['| What | Cost |\n| - | - |\n', (text, number) => `| ${text} | ${number} |\n`],
  'commented list': ['- Plan\n', (text, number) => `- ${text} {==soon==}${comment(number)}\n`],
};

/** Prepares a command, and returns the step to measure, which returns the resulting text. */
type Command = (text: string) => () => string;

function pressing(...keys: readonly string[]): Command {
  return (text) => {
    const keyboard = new Keyboard(text, 0, text.length).press(...keys.slice(0, -1));
    return () => keyboard.press(...keys.slice(-1)).state.doc.toString();
  };
}

function workOf(step: () => unknown): Record<string, number> {
  const spies = [
    vi.spyOn(SectionedParser.prototype, 'createParse'),
    vi.spyOn(ChangeDesc.prototype, 'mapPos'),
    vi.spyOn(TreeCursor.prototype, 'nextSibling'),
  ] as const;
  try {
    step();
    const [parses, mappings, steps] = spies;
    const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
    return {
      parsedCharacters: sum(parses.mock.calls.map(([input]) => input.length)),
      scannedChanges: sum(mappings.mock.contexts.map((changes) => (changes as ChangeDesc).toJSON().length)),
      visitedNodes: steps.mock.calls.length,
    };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** Four times the text would take sixteen times the work if the command were quadratic. */
function expectLinear(block: string, command: Command, result: RegExp, label = 'TODO '): void {
  const [start, piece] = blocks[block]!;
  const [short, long] = [20, 80].map((count) => {
    const pieces = Array.from({ length: count }, (_, number) =>
      piece(`${label}order *paper* for room ${number}`, number),
    );
    const step = command(start + pieces.join(''));
    return workOf(() => expect(step()).toMatch(result));
  });
  for (const [name, amount] of Object.entries(long!)) expect(amount, name).toBeLessThanOrEqual(6 * short![name]!);
}

const withoutLabel = /^(?![^]*(?:TODO|\*\*))/;

describe.for(Object.keys(blocks))('a long %s takes linear work', (block) => {
  it('to remove the first word of each piece', () =>
    expectLinear(block, pressing('Find:"TODO "', 'ReplaceAll:""'), withoutLabel));

  it('to remove a bold word with its marks', () =>
    expectLinear(block, pressing('Find:"TODO"', 'ReplaceAll:""'), withoutLabel, '**TODO** '));

  it('to become bold', () => expectLinear(block, pressing('Mod-b'), /\*\*.*room 19/));

  it('to lose its bold', () => expectLinear(block, pressing('Mod-b', 'Mod-b'), /^(?![^]*\*\*)/));

  it('to become code', () => expectLinear(block, pressing('Mod-e'), /\*`paper`\*/));

  it('to undo a format', () => expectLinear(block, pressing('Mod-b', 'Mod-z'), /^(?![^]*\*\*)/));

  it('to be cut and pasted', () => {
    const cutAndPaste: Command = (text) => () => pressing('Cut', 'Paste')(text)();
    expectLinear(block, cutAndPaste, /room 19/);
  });

  it('to suggest removing a word from each piece, and to accept that', () => {
    const suggest: Command = (text) => {
      const editor = new SuggestingEditor(`‸${text}`);
      return () => editor.press('Find:"TODO"', 'ReplaceAll:""').textAfter('accept');
    };
    expectLinear(block, suggest, withoutLabel, '**TODO** ');
  });
});

it('indents and outdents a long list with linear work', () => {
  expectLinear('list', pressing('Tab'), /^ {2}- TODO/m);
  expectLinear('nested tasks', pressing('Shift-Tab'), /^- \[ \] TODO/m);
});

it('adds a column to a long table with linear work', () => {
  const addColumn: Command = (text) => {
    const keyboard = new Keyboard(text, 3);
    return () => (runTableCommand(keyboard.view, 'addColumn') ? keyboard.text : '');
  };
  expectLinear('table', addColumn, /room 19 \| {2}\| 19/);
});

it('shows which text is still pending with linear work', () => {
  const findPending: Command = (text) => {
    const { state } = new Keyboard(text, 0, text.length, synchronization(0)).press('Mod-b');
    const pending = Array.from(text.matchAll(/paper/g), ({ index }): Range => [index, index + 'paper'.length]);
    return () =>
      pendingInEditor(state, pending, text.length)
        .map((range) => state.sliceDoc(...range))
        .join(' ');
  };
  expectLinear('list', findPending, /^(?:paper )+(?:\*\* ?)+$/);
});

it('keeps the underlines of pending text in place with linear work', () => {
  const underlineAndChange: Command = (doc) => {
    const words = Array.from(doc.matchAll(/paper/g), ({ index }): Range => [index, index + 'paper'.length]);
    const start = EditorState.create({ doc, extensions: pendingRanges(() => '') }).update(showPending(words)).state;
    return () => {
      const { state } = start.update({ changes: words.map(([from]) => ({ from, insert: 'news' })) });
      const underlined: string[] = [];
      const marks = state.facet(EditorView.decorations)[0] as DecorationSet;
      marks.between(0, state.doc.length, (from, to) => void underlined.push(state.sliceDoc(from, to)));
      return underlined.join(' ');
    };
  };
  expectLinear('list', underlineAndChange, /^(?:newspaper ?){20,}$/);
});

it('refuses a format that would cost a very long paragraph the styles that it has', () => {
  const text = 'we ~~agreed~~ on *this*\n'.repeat(1_000);
  const refused = vi.fn();
  const { state } = new Keyboard(text, 0, text.length, onRefusedFormat.of(refused)).press('Mod-b');
  expect(state.doc.toString()).toBe(text);
  expect(refused).toHaveBeenCalledOnce();
});

it.each([
  ['Mod-u', 'a<u>**(b)**</u>c', '\n\n'],
  ['Mod-u', 'a<u>**(b)**</u>c', ' '],
  ['Mod-e', '`a`**`(b)`**', '\n'],
])('%s repairs the last of many styles like the first: %j', (key, piece, gap) => {
  const withoutFormat = (text: string): string =>
    new Keyboard(text, 0, text.length)
      .press(key)
      .state.doc.toString()
      .replace(/<\/?u>/g, '');
  const one = withoutFormat(piece);
  expect(one).toMatch(/^a\(\*\*b\)?\*\*/);
  expect(withoutFormat(Array(30).fill(piece).join(gap))).toBe(Array(30).fill(one).join(gap));
});

it.each(Object.entries(blocks))(
  'the highlights in a long %s only read the text near the screen',
  (_name, [start, piece]) => {
    const text = start + Array.from({ length: 1_500 }, (_, number) => piece('order pa**per** today', number)).join('');
    const state = ensureFullyParsed(new Keyboard(text).press('Find:"paper"').state);
    const screen = { from: 20_005, to: 21_000 };
    const slices = vi.spyOn(ParsedNote.prototype, 'slice');
    const near = findMatchesNear(state, queryOf(state), screen);
    const read = slices.mock.calls.reduce((total, [from, to]) => total + to - from, 0);
    slices.mockRestore();
    const onScreen = (hits: Iterable<TextRange>): number[][] =>
      [...hits].filter(({ from, to }) => to > screen.from && from < screen.to).map(({ from, to }) => [from, to]);
    expect(onScreen(near).length).toBeGreaterThan(10);
    expect(onScreen(near)).toEqual(onScreen(findMatches(state, queryOf(state))));
    expect(read).toBeGreaterThan(0);
    expect(read).toBeLessThan(12_000);
  },
);

it('a long remark takes linear work to find each space', () => {
  const [short, long] = [100, 400].map((count) => {
    const { state } = new Keyboard(`%%\n${'order paper for this room today\n'.repeat(count)}%%`).press('Find:" "');
    const slices = vi.spyOn(ParsedNote.prototype, 'slice');
    try {
      expect(countMatches(state, queryOf(state)).total).toBe(5 * count);
      return slices.mock.calls.reduce((total, [from, to]) => total + to - from, 0);
    } finally {
      slices.mockRestore();
    }
  });
  expect(long).toBeLessThanOrEqual(6 * short!);
});
