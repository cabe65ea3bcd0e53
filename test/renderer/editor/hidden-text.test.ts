/** Edits random notes without a window. `test/desktop/editor/hidden-text.test.ts` runs a sample in one. */
import { isolateHistory } from '@codemirror/commands';
import { foldedRanges } from '@codemirror/language';
import { Transaction } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { expect, it } from 'vitest';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { fixedSeed } from '../../support/seeded-random.ts';
import { commands, FullKeyboard } from './support/every-command.ts';
import type { EditorSnapshot } from './support/hidden-text-faults.ts';
import { freezeTime } from './support/keyboard.ts';
import { commonKeys, editAtRandom, type EditorUnderTest } from './support/random-editing.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

class HeadlessTestEditor implements EditorUnderTest {
  readonly keys = [
    ...commonKeys,
    ...commonKeys,
    ...commonKeys,
    ...['"*"', '"[["', '"[] "', '"%%"', '"`"', '"$"', '"=="', '"~~"'],
    ...['Mod-b', 'Mod-i', 'Mod-u', 'Mod-e', 'Mod-Shift-x', 'Mod-Alt-2', 'Mod-Shift-7', 'Mod-Shift-8', 'Mod-Shift-9'],
    ...['Mod-a', 'Mod-Home', 'Mod-End', 'Mod-Shift-Home', 'Mod-Shift-End', 'Escape', 'Copy', 'Shift-Backspace'],
    ...['Alt-Backspace', 'Alt-Delete', 'Mod-f', 'F3', 'Shift-F3', 'Mod-g', 'Mod-Shift-g'],
    ...['Mod-Alt-j', 'Mod-Alt-k', 'Mod-Shift-Enter', 'Mod-Shift-k', 'Alt-Enter', 'Shift-Alt-Enter', 'Mod-Alt-Enter'],
    ...Object.keys(commands),
  ];
  #keyboard = new FullKeyboard('');

  async open(text: string): Promise<void> {
    this.#keyboard = Object.assign(new FullKeyboard(text), { clipboard: 'a\nb' });
  }

  async look(): Promise<EditorSnapshot> {
    const { state } = this.#keyboard;
    const folds: TextRange[] = [];
    foldedRanges(state).between(0, state.doc.length, (from, to) => void folds.push({ from, to }));
    return { text: state.doc.toString(), selection: state.selection.main, folds };
  }

  async select(anchor: number, head: number): Promise<void> {
    this.#keyboard.dispatch({
      selection: { anchor, head },
      userEvent: 'select.pointer',
      annotations: isolateHistory.of('full'),
    });
  }

  async press(key: string): Promise<void> {
    const command = commands[key];
    if (command === undefined) this.#keyboard.press(key);
    else await command(this.#keyboard);
  }

  async compose(word: string): Promise<void> {
    this.#keyboard.press(`Compose:"${word}"`);
  }

  async replace(hits: 'one' | 'all', search: string, replacement: string): Promise<void> {
    this.#keyboard.press(`Find:"${search}"`, `${hits === 'all' ? 'ReplaceAll' : 'Replace'}:"${replacement}"`);
  }

  async colleagueInserts(from: number, insert: string): Promise<void> {
    const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)];
    this.#keyboard.dispatch({ changes: { from, insert }, annotations, filter: false });
  }
}

it('hidden text never changes unintentionally, IME input matches typing, and undo restores the text', async () => {
  const first = fixedSeed(1);
  for (let seed = first; seed < first + sampleSize(150); seed += 1)
    expect.soft(await editAtRandom(new HeadlessTestEditor(), seed, 15)).toBe(null);
});

it('the random editing test covers every editor shortcut, except those that need a real layout', () => {
  const bindings = new FullKeyboard('').state.facet(keymap).flat();
  const bound = bindings.flatMap(({ key, shift }) => (key === undefined ? [] : shift ? [key, `Shift-${key}`] : key));
  const pressed = [...new HeadlessTestEditor().keys, 'Mod-z', 'Mod-Shift-z'].map((key) => key.replace('Word-', 'Mod-'));
  const needsLayout = /^(?:Shift-)?(?:Arrow(?:Up|Down)|Page(?:Up|Down)|Mod-Arrow(?:Left|Right))$|^Alt-F10$/;
  const missing = bound.filter(
    (key) => !needsLayout.test(key) && !pressed.includes(key.replace('Shift-Mod', 'Mod-Shift')),
  );
  expect(missing).toEqual([]);
});
