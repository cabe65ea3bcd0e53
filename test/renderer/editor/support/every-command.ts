/** All of the editor's shortcuts and commands, without a window. */
import { CompletionContext, type CompletionSource } from '@codemirror/autocomplete';
import { keymap, type Command } from '@codemirror/view';
import { linkTo, canLink } from '../../../../renderer/editor/commands/link-commands.ts';
import { nextComment } from '../../../../renderer/editor/comments/commands.ts';
import { cardsOf } from '../../../../renderer/editor/comments/threads.ts';
import { findKeys } from '../../../../renderer/editor/find/find-commands.ts';
import { toggleAllFolds, toggleFoldOfLine } from '../../../../renderer/editor/outline/folding.ts';
import { insertText } from '../../../../renderer/editor/paste/insertion.ts';
import { runTableCommand } from '../../../../renderer/editor/tables/table-commands.ts';
import { formattingEn } from '../../../../renderer/i18n/en/formatting.ts';
import type { VersionChoice } from '../../../../src/text/second-version.ts';
import { openCommentField, edit, remove, resolve, postComment } from './commenting.ts';
import { resolveConflictAt } from '../../../../renderer/editor/comments/conflicts.ts';
import {
  beginTag,
  formatCompletion,
  formatsOf,
  previewKeymaps,
  linkCompletion,
  resetPictureSize,
  toggleTask,
} from './formats.ts';
import { editedWords } from './hidden-text-faults.ts';
import { Keyboard } from './keyboard.ts';

const moreKeys = [await previewKeymaps(), keymap.of(findKeys)];

/** Adds the shortcuts for images, files, links and Find. */
export class FullKeyboard extends Keyboard {
  constructor(doc: string) {
    super(doc, 0, 0, moreKeys);
  }

  /** A fake DOM in which each image is 200 pixels wide, on a 600-pixel line. */
  readonly contentDOM = {
    querySelectorAll: (): object[] =>
      [...this.state.doc.toString().matchAll(/!\[/g)].map(({ index }) => ({
        index,
        clientWidth: 600,
        firstElementChild: { clientWidth: 200 },
      })),
  };
  readonly posAtDOM = ({ index }: { index: number }): number => index;
  readonly focus = (): void => undefined;
}

type KeyboardCommand = (keyboard: Keyboard) => unknown;

const run =
  (command: Command): KeyboardCommand =>
  ({ view }) =>
    command(view);

/** Acts on the first comment of the next thread, which may be in a fold. */
const onComment =
  (act: (keyboard: Keyboard, key: string, words: string) => void): KeyboardCommand =>
  (keyboard) => {
    const cards = cardsOf(keyboard.state);
    const card = cards.find(({ to }) => to >= keyboard.state.selection.main.head) ?? cards[0];
    const words = card?.comments[0]?.text;
    if (card !== undefined && words !== undefined) act(keyboard, card.key, words);
  };

/** Types some text, and accepts the last completion offered for it. */
const suggest =
  (typed: string, source: CompletionSource): KeyboardCommand =>
  async (keyboard) => {
    const { state, view } = keyboard.press(`"${typed}"`);
    const { head, empty } = state.selection.main;
    const result = empty ? await source(new CompletionContext(state, head, false)) : null;
    const option = result?.options.at(-1);
    if (result !== null && typeof option?.apply === 'function') option.apply(view, option, result.from, head);
  };

/** Resolves a conflict. Its buttons are on the line that names the second version's author. */
const keepVersion =
  (choice: VersionChoice): KeyboardCommand =>
  ({ state, view, lineBlockAt }) => {
    const at = state.doc.toString().indexOf('> **Bo ·');
    if (at >= 0 && lineBlockAt(at).from === at) resolveConflictAt(view, at, choice);
  };

/**
 * Skip the formats that first open a dialog or field. The `link` and `drop` commands below cover what happens after
 * that.
 */
const formats = formatsOf(formattingEn).filter(({ id }) => !['image', 'file', 'link'].includes(id));
const tableCommands = [
  'addRowAbove',
  'addRow',
  'addColumnBefore',
  'addColumn',
  'removeRow',
  'removeColumn',
  'removeTable',
] as const;
const noteLinks = linkCompletion({ titles: () => ['Plan', 'Plan B'], textOf: async () => '# Route' });

/** Commands that have no shortcut. A name that starts with a quotation mark types that text first. */
export const commands: Readonly<Record<string, KeyboardCommand>> = {
  ...Object.fromEntries(formats.map((format) => [format.id, run(format.run)])),
  ...Object.fromEntries(tableCommands.map((name) => [name, run((view) => runTableCommand(view, name))])),
  resetPictureSize: run(resetPictureSize),
  link: ({ state, view }) => canLink(state) && linkTo(view, 'x.org'),
  tagAtEnd: ({ view }) => beginTag(view),
  suggestion: suggest('', noteLinks),
  '"[[Pl" suggestion': suggest('[[Pl', noteLinks),
  '"[[Plan#" suggestion': suggest('[[Plan#', noteLinks),
  '" /todo" suggestion': suggest(' /todo', formatCompletion(formattingEn, formats)),
  foldAll: ({ view }) => toggleAllFolds(view),
  clickFold: ({ state, view }) => toggleFoldOfLine(view, state.doc.lineAt(state.selection.main.from)),
  clickBox: ({ state, view }) => toggleTask(view, state.selection.main.from),
  keepFirst: keepVersion('first'),
  keepSecond: keepVersion('second'),
  keepBoth: keepVersion('both'),
  comment(keyboard) {
    const key = openCommentField(keyboard, () => 0.5);
    if (key !== null) postComment(keyboard, key, 'Why?');
  },
  nextComment: run(nextComment),
  reply: onComment((keyboard, key) => postComment(keyboard, key, 'Yes | no')),
  editComment: onComment((keyboard, key, words) =>
    edit(keyboard, key, words, words === 'tea 20' ? editedWords : words),
  ),
  deleteComment: onComment(remove),
  resolve: onComment(resolve),
  drop: ({ view }) => insertText(view, '\n![plan](plan.png)\n', 'input.drop'),
  dragToTop: (keyboard) => keyboard.drag(keyboard.state.doc.line(1).to),
};
