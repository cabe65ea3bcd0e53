/**
 * Frames are blocks whose syntax is on separate lines or between their cells: tables, code, formulas, comments, front
 * matter and horizontal rules.
 */
import type { EditorState, Line } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { isOneOf, nameOf, underlinedHeadings, type NodeName, type NodeNames } from '../node-kinds.ts';
import { lineMarksAt, linesBetween } from './line-marks.ts';
import { closest, contains, nodeAround, intersectRanges } from './nodes.ts';
import { commentMarksOf, isCommentBlock } from './pairs.ts';
import { parsedNoteOf } from './syntax.ts';
import { cellsOf } from './table-cells.ts';

export interface Frame extends TextRange {
  readonly name: NodeName;
  readonly first: Line;
  readonly last: Line;
}

const fence = /^(?:`{3,}|~{3,}|\$\$|---)/;

/** Returns the frame containing the line at a position. An unclosed block is not a frame. */
export function frameAt(state: EditorState, position: number): Frame | null {
  const line = state.doc.lineAt(position);
  const names: NodeNames = ['Table', 'FencedCode', 'BlockFormula', 'Comment', 'FrontMatter', 'HorizontalRule'];
  let node = nodeAround(state, line.from + line.text.trimEnd().length, -1, names) ?? underlineOf(state, line);
  if (node?.name === 'Comment' && !isCommentBlock(node, parsedNoteOf(state))) node = closest(node.parent, ['Table']);
  if (node === null || node.to < line.from) return null;
  const { from, to } = node;
  const name = nameOf(node);
  const frame = { name, from, to, first: state.doc.lineAt(from), last: state.doc.lineAt(to) };
  if (isOneOf(name, ['Table', 'Comment', 'HorizontalRule', 'HeaderMark'])) return frame;
  const closing = frame.last.text.replace(/^[\s>]*/, '').trimEnd();
  const isClosed = frame.last.from > from && fence.exec(closing)?.[0] === closing;
  return isClosed && (name !== 'BlockFormula' || state.sliceDoc(from, frame.first.to).trim() === '$$') ? frame : null;
}

/** Returns a heading's `===` or `---` underline, which is edited like a horizontal rule. */
export function underlineOf(state: EditorState, { from, text }: Line): SyntaxNode | null {
  const mark = nodeAround(state, from + text.trimEnd().length, -1, ['HeaderMark']);
  return mark !== null && isOneOf(mark.parent?.name, underlinedHeadings) && mark.from >= from ? mark : null;
}

/** The lines between the fences. The text of a comment can also share a line with its marks. */
export function contentOf(state: EditorState, { name, from, to, first, last }: Frame): TextRange | null {
  if (name === 'Table' || first.from === last.from) return null;
  const hasText = (start: number, end: number): boolean =>
    name === 'Comment' && /[^\s>]/.test(state.sliceDoc(start, end));
  const { open, close } = commentMarksOf({ from, to }, parsedNoteOf(state));
  const content = {
    from: hasText(from + open.length, first.to) ? from + open.length : lineMarksAt(state, first.to + 1).textFrom,
    to: hasText(last.from, to - close.length) ? to - close.length : last.from - 1,
  };
  return content.from <= content.to ? content : null;
}

/** Returns the editable ranges in one line of a frame: cells, a language name, code or a comment. */
export function editableRangesOf(state: EditorState, frame: Frame, line: Line): TextRange[] {
  if (frame.name === 'Table') {
    return line.number === frame.first.number + 1 ? [] : cellsOf(state, line).map(({ shown }) => shown);
  }
  if (frame.name === 'Comment') {
    const content = contentOf(state, frame);
    if (content === null || line.to < content.from || line.from > content.to) return [];
    return [
      { from: Math.max(content.from, lineMarksAt(state, line.from).textFrom), to: Math.min(content.to, line.to) },
    ];
  }
  if (line.number === frame.last.number) return [];
  if (line.number > frame.first.number) return [{ from: lineMarksAt(state, line.from).textFrom, to: line.to }];
  const mark = fence.exec(state.sliceDoc(frame.from, line.to))?.[0] ?? '';
  return frame.name === 'FencedCode' ? [{ from: frame.from + mark.length, to: line.to }] : [];
}

/** Whether a range covers all of a frame's visible content. */
export function coversFrame(state: EditorState, frame: Frame, range: TextRange): boolean {
  if (frame.name !== 'Table') return contains(range, frame);
  const from = cellsOf(state, frame.first)[0]?.from ?? frame.from;
  return contains(range, { from, to: cellsOf(state, frame.last).at(-1)?.to ?? frame.to });
}

/**
 * Returns the parts of a range that can be deleted without breaking the frame: text, and whole rows of a table's body.
 * With `isReplaced`, the first row is kept for the new text.
 *
 *     '|a|b|⏎|-|-|⏎|c‸d|e‸f|' Backspace → '|a|b|⏎|-|-|⏎|c‸|f|'
 */
export function deletableRangesOf(
  state: EditorState,
  frame: Frame,
  range: TextRange,
  isReplaced: boolean,
): TextRange[] {
  if (frame.name !== 'Table') {
    const content = contentOf(state, frame);
    const inText = (at: number): number => Math.max(at, lineMarksAt(state, at).textFrom);
    return intersectRanges({ from: inText(range.from), to: inText(range.to) }, [
      ...(frame.name === 'Comment' ? [] : editableRangesOf(state, frame, frame.first)),
      ...(content === null ? [] : [content]),
    ]);
  }
  const lines = linesBetween(state, Math.max(range.from, frame.from), Math.min(range.to, frame.to));
  return lines.flatMap((line) => {
    const texts = editableRangesOf(state, frame, line);
    const row = { from: texts[0]?.from ?? line.from, to: texts.at(-1)?.to ?? line.to };
    const isWholeRow = contains(range, row) && !contains(line, range) && line.number > frame.first.number + 1;
    return isWholeRow && !(isReplaced && line.from <= range.from)
      ? [{ from: line.from - 1, to: line.to }]
      : intersectRanges(range, texts);
  });
}
