/** Commands that change the kind of lines, or insert a block. */
import type { ChangeSpec } from '@codemirror/state';
import type { Command, KeyBinding } from '@codemirror/view';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { frameAt } from '../marks/frames.ts';
import {
  blankLineOf,
  continuationOf,
  isBlank,
  lineMarksAt,
  linesBetween,
  type LineMarks,
} from '../marks/line-marks.ts';
import { outsideOfPairs, pairsAround } from '../marks/pairs.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { bold, italic } from './styles.ts';

/**
 * Inserts a block between blank lines. Without them, a rule makes a heading of the text above, and a table makes a row of the
 * text below. `cursor`: its offset in the text.
 */
export const insertBlock =
  (text: string, cursor: number): Command =>
  (view) => {
    const { state } = view;
    const { doc, selection } = state;
    const head = frameAt(state, selection.main.head)?.last.to ?? outsideOfPairs(state, selection.main.head);
    const marks = lineMarksAt(state, head);
    const { line, textFrom } = marks;
    const at = pairsAround(state, head)[0]?.to ?? Math.max(head, textFrom);
    const indentation = continuationOf(marks);
    const indented = (lines: string): string => lines.replaceAll('\n', `\n${indentation}`);
    const gap = (sameLine: string, neighbour: number): string => {
      if (sameLine.trim() !== '') return `\n${blankLineOf(marks)}${indented('\n')}`;
      return neighbour >= 1 && neighbour <= doc.lines && !isBlank(doc.line(neighbour)) ? indented('\n') : '';
    };
    const before = gap(marks.marker + marks.heading + doc.sliceString(textFrom, at), line.number - 1);
    view.dispatch({
      changes: { from: at, insert: before + indented(text) + gap(doc.sliceString(at, line.to), line.number + 1) },
      selection: { anchor: at + before.length + indented(text.slice(0, cursor)).length },
      userEvent: 'input.complete',
      scrollIntoView: true,
    });
    return true;
  };

/** Begins the text of all selected lines with a mark, in place of their marker or heading. Removes the mark if all have it. */
export const toggleBlock =
  (mark: string): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const { from, to } = state.selection.main;
    // A selection of whole lines ends at the start of the next one.
    const lines = linesBetween(state, from, to > from && to === state.doc.lineAt(to).from ? to - 1 : to);
    const isQuote = mark === '> ';
    const changed = lines
      .filter((line) => isQuote || ((lines.length === 1 || !isBlank(line)) && frameAt(state, line.from) === null))
      .map((line) => (isQuote ? quoteOf : markOf)(lineMarksAt(state, line.from)));
    const isMarked = changed.every((each) => normalized(state.sliceDoc(each.from, each.to)) === mark);
    const changes = state.changes(
      changed.map((each): ChangeSpec => {
        const hasMark = normalized(state.sliceDoc(each.from, each.to)) === mark;
        return hasMark && !isMarked ? [] : { ...each, insert: isMarked ? '' : mark };
      }),
    );
    // The cursor stays behind a new mark.
    const { anchor, head } = state.selection.main;
    const selection = { anchor: changes.mapPos(anchor, 1), head: changes.mapPos(head, 1) };
    view.dispatch({ changes, selection, userEvent: 'input.format', scrollIntoView: true });
    return true;
  };

const markOf = ({ line, outer, textFrom }: LineMarks): SourceRange => ({
  from: line.from + outer.length,
  to: textFrom,
});

const quoteOf = ({ line }: LineMarks): SourceRange => ({
  from: line.from,
  to: line.from + (/^> ?/.exec(line.text)?.[0].length ?? 0),
});

/** Other bullets, numbers and ticks make the same kind of line. */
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
  { key: editorKeys.heading, run: heading },
  { key: editorKeys.list, run: bulletList },
  { key: editorKeys.numberedList, run: numberedList },
  { key: editorKeys.task, run: task },
];
