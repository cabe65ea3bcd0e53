/** Puts pasted and dropped text at the selection. */
import type { EditorState } from '@codemirror/state';
import { itemStart, lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { cellAt } from '../../../src/markdown/typing/table-cells.ts';
import type { ClipboardContent } from './html-to-markdown.ts';
import type { InsertionTarget } from './insertion-target.ts';
import { pasteCells } from './pasted-cells.ts';

export function insertPasted(target: InsertionTarget, { markdown, isBlock, cells, inCell }: ClipboardContent): void {
  const { state } = target;
  if (pasteCells(target, () => cells)) return;
  const isInTable = cellAt(state, state.selection.main.from) !== null;
  insertText(target, isInTable ? inCell() : isBlock ? asBlock(state, markdown) : markdown, 'input.paste');
}

/** Replaces the selection as a paste of plain text does. */
export function insertText(target: InsertionTarget, text: string, userEvent: string): void {
  const { state } = target;
  target.dispatch(state.replaceSelection(state.toText(text)), { userEvent, scrollIntoView: true });
}

/**
 * Adds line breaks to separate a block from the surrounding text. Otherwise a table would absorb the next line as a
 * row.
 */
function asBlock(state: EditorState, markdown: string): string {
  const { doc, selection } = state;
  const { from, to } = selection.main;
  const { line: first, marker } = lineMarksAt(state, from);
  const last = doc.lineAt(to);
  if (marker !== '' && to === last.to && itemStart.test(markdown)) return markdown;
  const isEmpty = (text: string): boolean => /^[\s>]*$/.test(text);
  const gapTo = (number: number): string =>
    number < 1 || number > doc.lines || isEmpty(doc.line(number).text) ? '' : '\n';
  const before = isEmpty(doc.sliceString(first.from, from)) ? gapTo(first.number - 1) : '\n\n';
  const after = doc.sliceString(to, last.to).trim() === '' ? gapTo(last.number + 1) : '\n\n';
  return before + markdown + after;
}
