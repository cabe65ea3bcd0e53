/**
 * The slash menu, which opens at the start of a line, after a space, or after a Chinese sentence. With a Chinese IME,
 * the slash key types `、`.
 */
import {
  autocompletion,
  completionStatus,
  currentCompletions,
  insertCompletionText,
  selectedCompletion,
  setSelectedCompletion,
  startCompletion,
} from '@codemirror/autocomplete';
import type { Completion, CompletionSource } from '@codemirror/autocomplete';
import { Prec, Transaction } from '@codemirror/state';
import type { EditorState, Extension } from '@codemirror/state';
import { keymap, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { lineMarksAt } from '../../src/markdown/typing/line-marks.ts';
import { shortcutName } from '../ui/input/shortcuts.ts';
import { asTypedOption, completionKeys, isCompletionAvailable } from './commands/note-completion.ts';
import { formatsFor, isCommonFormat, isAvailableAt, type Format, type FormatStrings } from './formats.ts';
import { editorKeys } from './marks/editor-keys.ts';

export function insertMenu(sources: readonly CompletionSource[]): Extension {
  return [
    autocompletion({
      override: sources.map(restartedByTyping),
      icons: false,
      tooltipClass: () => 'cm-insert-menu',
      defaultKeymap: false,
      // Accept keys immediately. Wherever Enter could mean a new line, the first option keeps the typed text.
      interactionDelay: 0,
      // Every remote change restarts this delay, so it must be shorter than the 40 ms interval at which they are
      // rendered.
      activateOnTypingDelay: 20,
    }),
    reopenMenu,
    Prec.highest(keymap.of(completionKeys)),
  ];
}

/**
 * Drops a pending answer when the text changes, so that the source is asked again. Otherwise, if the answer for the old
 * text is "no options", CodeMirror neither uses it nor asks again, and the menu stays closed.
 */
function restartedByTyping(source: CompletionSource): CompletionSource {
  return (context) => {
    context.addEventListener('abort', () => undefined, { onDocChange: true });
    return source(context);
  };
}

/**
 * Reopens the menu when CodeMirror closes it because a remote change touched its text, such as a line appended after
 * the cursor.
 */
const reopenMenu = ViewPlugin.define((view) => {
  /** The label of the selected option, until the menu is open again. */
  let choice: string | undefined;
  const chooseAgain = (): void => {
    const index = currentCompletions(view.state).findIndex(({ label }) => label === choice);
    choice = undefined;
    if (index > 0) view.dispatch({ effects: setSelectedCompletion(index) });
  };
  return {
    // Dispatching isn't allowed during an update, so both steps are deferred.
    update({ startState, state, transactions }: ViewUpdate): void {
      const before = completionStatus(startState);
      const after = completionStatus(state);
      const isRemote = transactions.some((each) => each.annotation(Transaction.remote) === true);
      if (isRemote && before !== null && after === null) {
        choice ??= selectedCompletion(startState)?.label;
        queueMicrotask(() => startCompletion(view));
      } else if (choice !== undefined && before === 'pending' && after !== 'pending') queueMicrotask(chooseAgain);
    },
  };
});

export function formatCompletion(words: FormatStrings, allFormats: readonly Format[]): CompletionSource {
  const optionOf = ({ id, label, run }: Format): Completion => ({
    label,
    ...(id === 'task' && { detail: words.ticks(shortcutName(editorKeys.tick)) }),
    apply: (view, _completion, from, to) => {
      // The menu needs a space before its slash, but `H /subscript` means H₂.
      const isAfterWord = /\S $/.test(textBefore(view.state, from));
      const joinsWord = isAfterWord && (id === 'subscript' || id === 'superscript');
      view.dispatch(insertCompletionText(view.state, '', joinsWord ? from - 1 : from, to));
      run(view);
    },
  });
  let showsRest = false;
  const more: Completion = {
    label: `${words.more}…`,
    detail: words.orType,
    apply(view) {
      showsRest = true;
      startCompletion(view);
    },
  };
  return (context) => {
    const { state, pos } = context;
    // A newly typed slash starts with the common formats again.
    showsRest &&= context.explicit;
    const line = state.doc.lineAt(pos);
    const typed = /(?<=^|[\s。！？])[/、／][^\s/、／]*$/.exec(line.text.slice(0, pos - line.from))?.[0];
    if (typed === undefined || !isCompletionAvailable(context, 'formats')) return null;
    const from = pos - typed.length;
    const name = typed.slice(1);
    const formats = allFormats.filter((format) => isAvailableAt(format, state, pos));
    if (name === '' && showsRest)
      return { from, options: formats.filter((format) => !isCommonFormat(format)).map(optionOf), filter: false };
    const found =
      name === '' ? [...formats.filter(isCommonFormat).map(optionOf), more] : formatsFor(name, formats).map(optionOf);
    const isText = mayBeText(textBefore(state, from), name, formats);
    const first = isText && found.length > 0 ? [{ ...asTypedOption(typed), displayLabel: words.keepText }] : [];
    return { from, options: [...first, ...found], filter: false };
  };
}

const textBefore = (state: EditorState, position: number): string =>
  state.sliceDoc(lineMarksAt(state, position).textFrom, position);

/**
 * Whether the slash may be ordinary text that Enter must keep, as in `cd /`, `yes /no` or `cd /code`. After other
 * words, it only counts as a command at the end of a sentence (`Sold out. /foot`), or with a complete name that is long
 * or Chinese (`sold out /footnote`).
 */
function mayBeText(before: string, name: string, formats: readonly Format[]): boolean {
  if (before.trim() === '') return false;
  const endsSentence = /[^\s.][.!?。！？]["'”’)）*_]*\s*$/.test(before);
  const isWholeName = formats.some(({ id, label }) =>
    [id, label].some((each) => each.toLowerCase() === name.toLowerCase()),
  );
  const isDistinct = isWholeName && /.{5}|\p{Script=Han}/u.test(name);
  return name === '' || !(endsSentence || isDistinct);
}
