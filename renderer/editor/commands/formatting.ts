/** Commands that change the block type of lines, or insert a block. */
import type { ChangeSpec, EditorState, Line } from '@codemirror/state';
import type { Command, KeyBinding } from '@codemirror/view';
import { frameAt } from '../../../src/markdown/typing/frames.ts';
import {
  blankLineOf,
  continuationOf,
  isBlankOrEmptyQuote,
  lineMarksAt,
  linesBetween,
  type LineMarks,
} from '../../../src/markdown/typing/line-marks.ts';
import { moveOutsidePairs, pairsAround } from '../../../src/markdown/typing/pairs.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { refuseFormat } from '../marks/refusal.ts';
import { bold, inlineCode, italic, strikethrough, underline, type FormatToggle } from './styles.ts';

/**
 * Inserts a block between blank lines. Without them, a rule would turn the text above into a heading, and a table would
 * turn the text below into a row. `cursor` is an offset into `text`.
 */
export const insertBlock =
  (text: string, cursor: number): Command =>
  (view) => {
    const { state } = view;
    const { doc, selection } = state;
    const head = frameAt(state, selection.main.head)?.last.to ?? moveOutsidePairs(state, selection.main.head);
    const own = lineMarksAt(state, head);
    const { line, textFrom } = own;
    const at = pairsAround(state, head)[0]?.to ?? Math.max(head, textFrom);
    // A blank line ends an empty item, so an indented block below it would parse as code. Replace the item instead.
    const isEmptyItem = own.marker !== '' && doc.sliceString(textFrom, line.to).trim() === '';
    const marks = isEmptyItem ? { ...own, marker: '', heading: '' } : own;
    const from = isEmptyItem ? line.from + own.outer.length : at;
    const indentation = continuationOf(marks);
    const indented = (lines: string): string => lines.replaceAll('\n', `\n${indentation}`);
    const gap = (sameLine: string, neighbour: number): string => {
      if (sameLine.trim() !== '') return `\n${blankLineOf(marks)}${indented('\n')}`;
      return neighbour >= 1 && neighbour <= doc.lines && !isBlankOrEmptyQuote(doc.line(neighbour))
        ? indented('\n')
        : '';
    };
    const before = gap(marks.marker + marks.heading + doc.sliceString(textFrom, at), line.number - 1);
    view.dispatch({
      changes: { from, to: at, insert: before + indented(text) + gap(doc.sliceString(at, line.to), line.number + 1) },
      selection: { anchor: from + before.length + indented(text.slice(0, cursor)).length },
      userEvent: 'input.complete',
      scrollIntoView: true,
    });
    return true;
  };

/** Prefixes the selected lines with `mark`, replacing any list or heading marker. Removes it if they all have it. */
export function toggleBlock(mark: string): FormatToggle {
  const isQuote = mark === '> ';
  const rangeOf = (state: EditorState, { from }: Line): TextRange =>
    (isQuote ? quoteOf : markOf)(lineMarksAt(state, from));
  const hasMark = (state: EditorState, { from, to }: TextRange): boolean =>
    normalized(state.sliceDoc(from, to)) === mark;
  const run: Command = (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const { first, last } = selectedBlockLines(state);
    const takesMark = (line: Line): boolean => {
      const frame = frameAt(state, line.from);
      return isQuote
        ? frame?.name !== 'FrontMatter'
        : frame === null && (first.from === last.from || !isBlankOrEmptyQuote(line));
    };
    const changed = linesBetween(state, first.from, last.to)
      .filter(takesMark)
      .map((line) => rangeOf(state, line));
    if (changed.length === 0) return refuseFormat(view);
    const isMarked = changed.every((each) => hasMark(state, each));
    const changes = state.changes(
      changed.map((each): ChangeSpec =>
        hasMark(state, each) && !isMarked ? [] : { ...each, insert: isMarked ? '' : mark },
      ),
    );
    // The cursor stays after a new mark.
    const { anchor, head } = state.selection.main;
    const selection = { anchor: changes.mapPos(anchor, 1), head: changes.mapPos(head, 1) };
    view.dispatch({ changes, selection, userEvent: 'input.format', scrollIntoView: true });
    return true;
  };
  const isOn = (state: EditorState): boolean =>
    hasMark(state, rangeOf(state, state.doc.lineAt(state.selection.main.from)));
  return Object.assign(run, { isOn });
}

/** Returns the first and last selected lines, extended to cover a whole table or code block. */
export function selectedBlockLines(state: EditorState): { readonly first: Line; readonly last: Line } {
  const { from, to } = state.selection.main;
  // A selection of whole lines ends at the start of the next one.
  const end = to > from && to === state.doc.lineAt(to).from ? to - 1 : to;
  return {
    first: frameAt(state, from)?.first ?? state.doc.lineAt(from),
    last: frameAt(state, end)?.last ?? state.doc.lineAt(end),
  };
}

const markOf = ({ line, outer, textFrom }: LineMarks): TextRange => ({
  from: line.from + outer.length,
  to: textFrom,
});

const quoteOf = ({ line }: LineMarks): TextRange => ({
  from: line.from,
  to: line.from + (/^> ?/.exec(line.text)?.[0].length ?? 0),
});

/** Normalises a mark, since the bullet character, number and checkbox state don't affect the block type. */
const normalized = (mark: string): string =>
  mark
    .replace(/^[+*]/, '-')
    .replace(/^\d+[.)]/, '1.')
    .replace(/\[x\]/i, '[ ]')
    .replace(/^>$/, '> ');

export const heading = toggleBlock('## ');
export const bulletList = toggleBlock('- ');
export const numberedList = toggleBlock('1. ');
export const task = toggleBlock('- [ ] ');
export const quote = toggleBlock('> ');

export const formattingKeys: readonly KeyBinding[] = [
  { key: editorKeys.bold, run: bold },
  { key: editorKeys.italic, run: italic, preventDefault: true },
  { key: editorKeys.underline, run: underline, preventDefault: true },
  { key: editorKeys.strikethrough, run: strikethrough },
  { key: editorKeys.code, run: inlineCode },
  { key: editorKeys.heading, run: heading },
  { key: editorKeys.list, run: bulletList },
  { key: editorKeys.numberedList, run: numberedList },
  { key: editorKeys.task, run: task },
];
