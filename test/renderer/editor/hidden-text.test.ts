/** Edits random notes without a window. `test/desktop/hidden-text.test.ts` runs a sample in one. RAFTPAD_NOTES is the number of notes. */
import { isolateHistory } from '@codemirror/commands';
import { foldedRanges } from '@codemirror/language';
import { Transaction } from '@codemirror/state';
import { keymap, type Command } from '@codemirror/view';
import { expect, it } from 'vitest';
import { linkTo } from '../../../renderer/editor/commands/link-commands.ts';
import { threadAt } from '../../../renderer/editor/comments/threads.ts';
import { toggleAllFolds } from '../../../renderer/editor/outline/folding.ts';
import { insertText } from '../../../renderer/editor/paste/insertion.ts';
import { runTableCommand } from '../../../renderer/editor/tables/table-commands.ts';
import { formattingEn } from '../../../renderer/i18n/en/formatting.ts';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { fixedSeed } from '../../seeded-random.ts';
import { begin, resolve, say } from './support/commenting.ts';
import { formatsOf, resetPictureSize } from './support/formats.ts';
import { Keyboard, stopTheClock } from './support/keyboard.ts';
import { commonKeys, editAtRandom, type EditorUnderTest, type Sight } from './support/random-editing.ts';

stopTheClock();

const tableCommands = [
  'addRowAbove',
  'addRow',
  'addColumnBefore',
  'addColumn',
  'removeRow',
  'removeColumn',
  'removeTable',
] as const;

const run =
  (command: Command) =>
  ({ view }: Keyboard): unknown =>
    command(view);

/** The others open a dialog or a field first. `link` and `drop` below are their second halves. */
const formats = formatsOf(formattingEn).filter(({ id }) => !['image', 'file', 'link'].includes(id));

/** The commands without a key. */
const commands: Readonly<Record<string, (keyboard: Keyboard) => unknown>> = {
  ...Object.fromEntries(formats.map((format) => [format.id, run(format.run)])),
  resetPictureSize: run(resetPictureSize),
  link: ({ view }) => linkTo(view, 'x.org'),
  foldAll: ({ view }) => toggleAllFolds(view),
  ...Object.fromEntries(tableCommands.map((name) => [name, run((view) => runTableCommand(view, name))])),
  comment(keyboard) {
    const key = begin(keyboard, () => 0.5);
    if (key !== null) say(keyboard, key, 'Why?');
  },
  resolve(keyboard) {
    const thread = threadAt(keyboard.state, keyboard.state.selection.main.head);
    if (thread !== undefined) resolve(keyboard, thread.key);
  },
  drop: ({ view }) => insertText(view, '\n![plan](plan.png)\n', 'input.drop'),
  dragToTop: (keyboard) => keyboard.drag(keyboard.state.doc.line(1).to),
};

class EditorWithoutWindow implements EditorUnderTest {
  readonly keys = [
    ...commonKeys,
    ...commonKeys,
    ...commonKeys,
    ...['"*"', '"[["', '"[] "', '"%%"', '"`"', '"$"', '"=="', '"~~"'],
    ...['Mod-b', 'Mod-i', 'Mod-u', 'Mod-e', 'Mod-Shift-x', 'Mod-Alt-2', 'Mod-Shift-7', 'Mod-Shift-8', 'Mod-Shift-9'],
    ...['Mod-a', 'Mod-Home', 'Mod-End', 'Escape'],
    ...Object.keys(commands),
  ];
  #keyboard = new Keyboard('');

  async open(text: string): Promise<void> {
    this.#keyboard = Object.assign(new Keyboard(text), { clipboard: 'a\nb' });
  }

  async look(): Promise<Sight> {
    const { state } = this.#keyboard;
    const folds: SourceRange[] = [];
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
    else command(this.#keyboard);
  }

  async compose(word: string): Promise<void> {
    this.#keyboard.press(`Compose:"${word}"`);
  }

  async replaceAll(search: string, replacement: string): Promise<void> {
    this.#keyboard.press(`Find:"${search}"`, `ReplaceAll:"${replacement}"`);
  }

  async colleagueInserts(from: number, insert: string): Promise<void> {
    const annotations = [Transaction.remote.of(true), Transaction.addToHistory.of(false)];
    this.#keyboard.dispatch({ changes: { from, insert }, annotations, filter: false });
  }
}

it('hidden text changes only if it is chosen, an input method equals typing, and undo restores the text', async () => {
  const first = fixedSeed(1);
  for (let seed = first; seed < first + Number(process.env['RAFTPAD_NOTES'] ?? 80); seed += 1)
    expect.soft(await editAtRandom(new EditorWithoutWindow(), seed, 15)).toBe(null);
});

it('the random person presses each key of the editor, except those that need the layout of a window', () => {
  const bound = new Keyboard('').state.facet(keymap).flatMap((keys) => keys.flatMap(({ key }) => key ?? []));
  const pressed = [...new EditorWithoutWindow().keys.map((key) => key.replace('Word-', 'Mod-')), 'Mod-z'];
  const needLayout = ['ArrowDown', 'ArrowUp', 'Mod-ArrowLeft', 'Mod-ArrowRight', 'PageDown', 'PageUp'];
  expect([...new Set(bound)].filter((key) => !pressed.includes(key)).sort()).toEqual(needLayout);
});
