/** The menu that `/` opens at the beginning of a line or after a space. */
import {
  autocompletion,
  closeCompletion,
  completionKeymap,
  completionStatus,
  insertCompletionText,
} from '@codemirror/autocomplete';
import type { Completion, CompletionContext, CompletionResult, CompletionSource } from '@codemirror/autocomplete';
import { Prec } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import type { Command, KeyBinding } from '@codemirror/view';
import { shortcutName } from '../lib/shortcuts.ts';
import { chooseImages } from './dropped-files.ts';
import {
  bold,
  bulletList,
  heading,
  insertBlock,
  italic,
  numberedList,
  quote,
  task,
  toggleBlock,
} from './formatting.ts';
import { askForAddress, type ToolbarWords } from './selection-toolbar.ts';
import { insertTable } from './table-commands.ts';

export interface InsertMenuWords {
  readonly title: string;
  readonly heading: string;
  readonly list: string;
  readonly numberedList: string;
  readonly task: string;
  readonly quote: string;
  readonly image: string;
  readonly table: string;
  readonly code: string;
  readonly formula: string;
  readonly rule: string;
  /** Explains the key that ticks a task. */
  ticks(key: string): string;
}

/** `others`: further suggestions that use the same menu. */
export function insertMenu(words: InsertMenuWords & ToolbarWords, others: readonly CompletionSource[]): Extension {
  const options: readonly Completion[] = [
    { ...command(words.task, task), detail: words.ticks(`${shortcutName('')}Enter`) },
    command(words.list, bulletList),
    command(words.numberedList, numberedList),
    command(words.heading, heading),
    command(words.title, toggleBlock('# ')),
    command(words.quote, quote),
    command(words.image, chooseImages),
    command(words.table, insertTable),
    command(words.code, insertBlock('```\n\n```', 4)),
    command(words.formula, insertBlock('$$\n\n$$', 3)),
    command(words.rule, insertBlock('---\n', 4)),
    command(words.bold, bold),
    command(words.italic, italic),
    command(words.link, askForAddress(words.address)),
  ];
  const source = ({ state, pos }: CompletionContext): CompletionResult | null => {
    const line = state.doc.lineAt(pos);
    const match = /(?:^|\s)\/([^\s/]*)$/.exec(line.text.slice(0, pos - line.from));
    const typed = match?.[1];
    if (typed === undefined) return null;
    // The slash belongs to the replaced text, but not to the searched words.
    const found = options.filter(({ label }) => label.toLocaleLowerCase().includes(typed.toLocaleLowerCase()));
    return { from: pos - typed.length - 1, options: found, filter: false };
  };
  return [
    autocompletion({
      override: [source, ...others],
      icons: false,
      tooltipClass: () => 'cm-insert-menu',
      defaultKeymap: false,
    }),
    Prec.highest(keymap.of(completionKeymap.map(onlyInMenu))),
  ];
}

/** Without an open menu, Escape must reach the editor: Escape and then Tab leaves the text. */
const onlyInMenu = (binding: KeyBinding): KeyBinding =>
  binding.key === 'Escape'
    ? { key: 'Escape', run: (view) => completionStatus(view.state) === 'active' && closeCompletion(view) }
    : binding;

const command = (label: string, run: Command): Completion => ({
  label,
  apply: (view, _completion, from, to) => {
    view.dispatch(insertCompletionText(view.state, '', from, to));
    run(view);
  },
});
