/** The menu that `/` opens at the beginning of a line or after a space. */
import { autocompletion, insertCompletionText } from '@codemirror/autocomplete';
import type { Completion, CompletionContext, CompletionResult, CompletionSource } from '@codemirror/autocomplete';
import { Prec } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import type { Command } from '@codemirror/view';
import { editorKeys } from './marks/editor-keys.ts';
import { shortcutName } from '../ui/input/shortcuts.ts';
import { chooseFiles, chooseImages } from './paste/dropped-files.ts';
import { bulletList, heading, insertBlock, numberedList, quote, task, toggleBlock } from './commands/formatting.ts';
import { askForAddress, type ToolbarWords } from './commands/selection-toolbar.ts';
import { bold, italic } from './commands/styles.ts';
import { lineMarksAt } from './marks/line-marks.ts';
import { asTyped, completionKeys, isInCode } from './commands/note-completion.ts';
import { insertTable } from './tables/table-commands.ts';

export interface InsertMenuWords {
  readonly title: string;
  readonly heading: string;
  readonly list: string;
  readonly numberedList: string;
  readonly task: string;
  readonly quote: string;
  readonly image: string;
  readonly file: string;
  readonly table: string;
  readonly code: string;
  readonly formula: string;
  readonly rule: string;
  readonly keepText: string;
  /** Explains the key that ticks a task. */
  ticks(key: string): string;
}

/** `others`: further suggestions that use the same menu. */
export function insertMenu(words: InsertMenuWords & ToolbarWords, others: readonly CompletionSource[]): Extension {
  const options: readonly Completion[] = [
    { ...command(words.task, task), detail: words.ticks(shortcutName(editorKeys.tick)) },
    command(words.list, bulletList),
    command(words.numberedList, numberedList),
    command(words.heading, heading),
    command(words.title, toggleBlock('# ')),
    command(words.quote, quote),
    command(words.image, chooseImages),
    command(words.file, chooseFiles),
    command(words.table, insertTable),
    command(words.code, insertBlock('```\n\n```', 4)),
    command(words.formula, insertBlock('$$\n\n$$', 3)),
    command(words.rule, insertBlock('---\n', 4)),
    command(words.bold, bold),
    command(words.italic, italic),
    command(words.link, askForAddress(words.address)),
  ];
  const source = (context: CompletionContext): CompletionResult | null => {
    const { state, pos } = context;
    const line = state.doc.lineAt(pos);
    const typed = /(?:^|\s)\/([^\s/]*)$/.exec(line.text.slice(0, pos - line.from))?.[1];
    if (typed === undefined || isInCode(context)) return null;
    // The slash belongs to the replaced text, but not to the searched words.
    const from = pos - typed.length - 1;
    const found = options.filter(({ label }) => label.toLocaleLowerCase().includes(typed.toLocaleLowerCase()));
    // Behind other words, a slash is often text: `cd /`, `yes / no`, `cd /code`.
    const isBehindText = state.sliceDoc(lineMarksAt(state, pos).textFrom, from).trim() !== '';
    const first = isBehindText && found.length > 0 ? [{ ...asTyped(`/${typed}`), displayLabel: words.keepText }] : [];
    return { from, options: [...first, ...found], filter: false };
  };
  return [
    autocompletion({
      override: [source, ...others],
      icons: false,
      tooltipClass: () => 'cm-insert-menu',
      defaultKeymap: false,
      // An open menu takes the keys at once. Its first choice is the typed text wherever Enter could mean a new line.
      interactionDelay: 0,
    }),
    Prec.highest(keymap.of(completionKeys)),
  ];
}

const command = (label: string, run: Command): Completion => ({
  label,
  apply: (view, _completion, from, to) => {
    view.dispatch(insertCompletionText(view.state, '', from, to));
    run(view);
  },
});
