/**
 * Decides which lines, and which marks of lines and frames, go when a range is deleted or replaced.
 * `keep-marks.ts` explains the examples.
 */
import type { EditorState } from '@codemirror/state';
import type { SourceRange } from '../markdown/parsed-note.ts';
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

/**
 * A frame that the range covers only in part keeps its marks, in lines of their own.
 *
 *     'a‸b⏎```⏎c‸d⏎```' Backspace → 'a‸⏎```⏎d⏎```'
 */
function removalAround(state: EditorState, frame: Frame, range: SourceRange, isReplaced: boolean): SourceRange[] {
  const { from, to } = range;
  const { first, last } = frame;
  const content = contentOf(state, frame);
  if (content !== null && contains({ from: first.to + 1, to: content.to }, range)) {
    // The last of the lines stays, and needs the marks of the quote or item around the frame.
    const start = to === state.doc.lineAt(to).to ? Math.max(from, lineMarksAt(state, from).textFrom) : from;
    return removalOfLines(state, { from: start, to }, isReplaced);
  }
  return [
    ...(from < first.from ? removalAbove(state, frame, from, isReplaced) : []),
    ...removableOfFrame(state, frame, range, isReplaced),
    ...(to > last.to ? removalBelow(state, frame, to) : []),
  ];
}

/** The line break before a frame goes only together with a whole line. */
function removalAbove(state: EditorState, { first }: Frame, from: number, isReplaced: boolean): SourceRange[] {
  const { line, textFrom } = lineMarksAt(state, from);
  if (from <= textFrom && !isReplaced) return [{ from: line.from, to: first.from }];
  return removalOf(state, { from, to: first.from - 1 }, isReplaced);
}

/** The line break after a frame goes only together with whole lines. */
function removalBelow(state: EditorState, { name, last }: Frame, to: number): SourceRange[] {
  // Without its blank line, a table would take in the text below.
  const next = state.doc.lineAt(last.to + 1);
  const from = name === 'Table' && isBlank(next) && to > next.to ? next.to + 1 : next.from;
  const parts = removalOf(state, { from, to }, false);
  const [first] = parts;
  const isWholeLines = first?.from === from && first.to === state.doc.lineAt(to).to;
  return isWholeLines ? [{ from: last.to, to: first.to }] : parts;
}

/**
 * Text that stays keeps the marks of its line. If text of the first and the last line stays, the first line wins. It also wins
 * over a last line without a marker or a heading, even if that is a quote.
 *
 *     '# a‸b⏎- c‸d' Backspace → '# a‸d'
 *     '# ‸ab⏎- c‸d' Backspace → '- ‸d'
 *     '# ‸ab⏎- c‸d' "e" → '# e‸d'
 *     '## ‸ab⏎> c‸d' Backspace → '## ‸d'
 */
function removalOfLines(state: EditorState, { from, to }: SourceRange, isReplaced: boolean): SourceRange[] {
  const [first, last] = [lineMarksAt(state, from), lineMarksAt(state, to)];
  const start = Math.max(from, first.textFrom);
  const end = Math.max(to, last.textFrom);
  const includesFirstMarks = from === first.line.from && from < to;

  // Nothing of the last line stays.
  if (to === last.line.to) return [{ from: includesFirstMarks ? from : start, to }];
  // Text of the first line stays.
  if (from > first.textFrom || first.line.from === last.line.from) return [{ from: start, to: end }];
  // New text gets the marks of the first line. A last line with marks, whose text is not selected, stays a line of its own.
  if (isReplaced) {
    const isLastUntouched = last.textFrom > last.line.from && to <= last.textFrom;
    return [{ from: start, to: isLastUntouched ? last.line.from - 1 : end }];
  }
  // Only text of the last line stays. Without a marker or a heading, it takes the marks of the first line, unless those are deleted.
  if (!includesFirstMarks && last.marker + last.heading === '') return [{ from: start, to: end }];
  return [
    { from: first.line.from, to: last.line.from },
    { from: last.textFrom, to: end },
  ];
}
