/** Decides which lines, and which marks of lines and frames, go when a range is deleted or replaced. */
import type { EditorState } from '@codemirror/state';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { contentOf, coversFrame, frameAt, removableOfFrame, type Frame } from './frames.ts';
import { isBlank, lineMarksAt } from './line-marks.ts';
import { contains } from './nodes.ts';

/** Returns the parts of `range` to remove, in order. `isReplaced`: new text takes the place of the first part. */
export function removalOf(state: EditorState, range: SourceRange, isReplaced: boolean): SourceRange[] {
  let { from, to } = range;
  for (const frame of [frameAt(state, from), frameAt(state, to)]) {
    if (frame === null) continue;
    if (!coversFrame(state, frame, range)) return removalAround(state, frame, { from, to }, isReplaced);
    [from, to] = [Math.min(from, frame.from), Math.max(to, frame.last.to)];
  }
  // Without its blank line, a table would take in the rest of the last line.
  const line = state.doc.lineAt(from);
  const isBelowTable = isBlank(line) && line.from > 0 && frameAt(state, line.from - 1)?.name === 'Table';
  if (isBelowTable && !isReplaced && to > line.to + 1) return removalOf(state, { from: line.to + 1, to }, false);
  return removalOfLines(state, { from, to }, isReplaced);
}

/** A frame stays in lines of its own. */
function removalAround(state: EditorState, frame: Frame, range: SourceRange, isReplaced: boolean): SourceRange[] {
  const { from, to } = range;
  const { first, last } = frame;
  const content = contentOf(state, frame);
  if (content !== null && contains({ from: first.to + 1, to: content.to }, range)) {
    // The last of the lines stays, and needs the marks of the quote or item around the frame.
    const start = to === state.doc.lineAt(to).to ? Math.max(from, lineMarksAt(state, from).textFrom) : from;
    return removalOfLines(state, { from: start, to }, isReplaced);
  }
  const parts = removableOfFrame(state, frame, range, isReplaced);
  if (from < first.from) {
    const { line, textFrom } = lineMarksAt(state, from);
    if (from <= textFrom && !isReplaced) parts.unshift({ from: line.from, to: first.from });
    else parts.unshift(...removalOf(state, { from, to: first.from - 1 }, isReplaced));
  }
  if (to > last.to) {
    // Without its blank line, a table would take in the text below.
    const next = state.doc.lineAt(last.to + 1);
    const start = frame.name === 'Table' && isBlank(next) && to > next.to ? next.to + 1 : next.from;
    const rest = removalOf(state, { from: start, to }, false);
    const isWholeLines = rest[0]?.from === start && rest[0].to === state.doc.lineAt(to).to;
    parts.push(...(isWholeLines ? [{ from: last.to, to: rest[0]?.to ?? to }] : rest));
  }
  return parts;
}

/** Text that stays keeps the marks of its line. If text of the first and the last line stays, the first line wins. */
function removalOfLines(state: EditorState, { from, to }: SourceRange, isReplaced: boolean): SourceRange[] {
  const [first, last] = [lineMarksAt(state, from), lineMarksAt(state, to)];
  const start = Math.max(from, first.textFrom);
  const end = Math.max(to, last.textFrom);
  const hasFirstMarks = from === first.line.from && from < to;
  if (to === last.line.to && (to > last.line.from || last.line.length === 0))
    return [{ from: hasFirstMarks ? from : start, to }];
  if (from > first.textFrom || first.line.from === last.line.from) return [{ from: start, to: end }];
  const hasLastMarks = last.textFrom > last.line.from;
  if (isReplaced) return [{ from: start, to: hasLastMarks && to <= last.textFrom ? last.line.from - 1 : end }];
  if (!hasFirstMarks && last.marker + last.heading === '') return [{ from: start, to: end }];
  return [
    { from: first.line.from, to: last.line.from },
    { from: last.textFrom, to: end },
  ];
}
