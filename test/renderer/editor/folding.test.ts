import { foldedRanges } from '@codemirror/language';
import { EditorState, Transaction, type TransactionSpec } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { folding, toggleFold } from '../../../renderer/editor/outline/folding.ts';
import { cursorInText } from '../../../renderer/editor/marks/cursor.ts';
import { headingsOf } from '../../../renderer/editor/outline/sections.ts';
import { fullSyntaxTree } from '../../../renderer/editor/syntax/full-syntax-tree.ts';
import { noteLanguage } from '../../../renderer/editor/syntax/markdown-language.ts';

/** Folds at the cursor, which is written as `|`. */
function folded(text: string): EditorState {
  let state = EditorState.create({
    doc: text.replace('|', ''),
    selection: { anchor: text.indexOf('|') },
    extensions: [noteLanguage(), folding, cursorInText],
  });
  toggleFold({ state, dispatch: (transaction) => (state = transaction.state) });
  return state;
}

function shown(state: EditorState): string {
  let text = '';
  let position = 0;
  foldedRanges(state).between(0, state.doc.length, (from, to) => {
    text += `${state.sliceDoc(position, from)}…`;
    position = to;
  });
  return text + state.sliceDoc(position);
}

describe('the outline', () => {
  it('lists the headings of a long note, except those in front matter, code or quotes', () => {
    const text = `|---\na: b\n---\n# One\n\`\`\`\n# code\n\`\`\`\n> # quote\n\n${'Text\n\n'.repeat(5_000)}Two\n---`;
    const state = folded(text);
    const headings = [...headingsOf(fullSyntaxTree(state))];
    expect(headings.map(({ level, from }) => [level, state.doc.lineAt(from).text])).toEqual([
      [1, '# One'],
      [2, 'Two'],
    ]);
  });
});

describe('a fold', () => {
  it.each([
    ['# A|\na\n## B\nb\n# C\nc', '# A…\n# C\nc'],
    ['# A\na\n## B\nb|\n# C\nc', '# A\na\n## B…\n# C\nc'],
    ['A|\n===\na', 'A\n===…'],
    ['- a\n  - b|\n  - c\n- d', '- a…\n- d'],
    ['# A|\n\n# B', '# A\n\n# B'],
  ])('at the cursor of %j shows %j', (text, expected) => {
    expect(shown(folded(text))).toBe(expected);
  });

  const note = 'x\n# Aa|\nbb\ncc\n# D';
  const remote = Transaction.remote.of(true);
  it.each<[string, TransactionSpec, string]>([
    ['stays closed while its heading is extended', { changes: { from: 6, insert: '!' } }, 'x\n# Aa!…\n# D'],
    ['stays closed while the line above changes', { changes: { from: 1, insert: '\ny' } }, 'x\ny\n# Aa…\n# D'],
    [
      'stays closed while others write in it',
      { changes: { from: 8, insert: '\n!' }, annotations: remote },
      'x\n# Aa…\n# D',
    ],
    [
      'stays closed while others write at its end',
      { changes: { from: 12, insert: '!' }, annotations: remote },
      'x\n# Aa…\n# D',
    ],
    ['opens when Enter is pressed in its heading', { changes: { from: 6, insert: '\n' } }, 'x\n# Aa\n\nbb\ncc\n# D'],
    ['opens when an undo changes it', { changes: { from: 7, to: 8 } }, 'x\n# Aa\nb\ncc\n# D'],
    ['opens when the next line joins it', { changes: { from: 12, to: 13 } }, 'x\n# Aa\nbb\ncc# D'],
    ['opens when others delete its heading', { changes: { from: 2, to: 6 }, annotations: remote }, 'x\n\nbb\ncc\n# D'],
    ['opens for a search match at its end', { selection: { anchor: 10, head: 12 } }, 'x\n# Aa\nbb\ncc\n# D'],
  ])('%s', (_claim, change, expected) => {
    expect(shown(folded(note).update(change).state)).toBe(expected);
  });

  it('keeps the cursor out of its last hidden line', () => {
    const cursorAfter = (userEvent: string): number =>
      folded(note).update({ selection: { anchor: 12 }, userEvent }).state.selection.main.head;
    expect([cursorAfter('select.pointer'), cursorAfter('select')]).toEqual([6, 13]);
  });
});
