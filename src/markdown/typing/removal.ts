/**
 * Decides which lines, line marks and frame marks to remove when a range is deleted or replaced. `keep-marks.ts`
 * explains the examples.
 */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { contentOf, coversFrame, frameAt, deletableRangesOf, type Frame } from './frames.ts';
import { isBlankOrEmptyQuote, lineMarksAt } from './line-marks.ts';
import { contains } from './nodes.ts';

/** Returns the parts of `range` to remove, in order. With `isReplaced`, new text will replace the first part. */
export function removalOf(state: EditorState, range: TextRange, isReplaced: boolean): TextRange[] {
  let { from, to } = range;
  for (const frame of [frameAt(state, from), frameAt(state, to)]) {
    if (frame === null) continue;
    if (!coversFrame(state, frame, range)) return removalAround(state, frame, { from, to }, isReplaced);
    from = Math.min(from, frame.from);
    to = Math.max(to, frame.last.to);
  }
  // Without its blank line, the table would absorb the rest of the last line.
  const line = state.doc.lineAt(from);
  const isBelowTable = isBlankOrEmptyQuote(line) && line.from > 0 && frameAt(state, line.from - 1)?.name === 'Table';
  if (isBelowTable && !isReplaced && to > line.to + 1) return removalOf(state, { from: line.to + 1, to }, false);
  return removalOfLines(state, { from, to }, isReplaced);
}

/**
 * A partly covered frame keeps its marks, on their own lines.
 *
 *     'a‸b⏎```⏎c‸d⏎```' Backspace → 'a‸⏎```⏎d⏎```'
 */
function removalAround(state: EditorState, frame: Frame, range: TextRange, isReplaced: boolean): TextRange[] {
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
    ...deletableRangesOf(state, frame, range, isReplaced),
    ...(to > last.to ? removalBelow(state, frame, to) : []),
  ];
}

/** The line break before a frame is only deleted along with a whole line. */
function removalAbove(state: EditorState, { first }: Frame, from: number, isReplaced: boolean): TextRange[] {
  const { line, textFrom } = lineMarksAt(state, from);
  if (from <= textFrom && !isReplaced) return [{ from: line.from, to: first.from }];
  return removalOf(state, { from, to: first.from - 1 }, isReplaced);
}

/** The line break after a frame is only deleted along with whole lines. */
function removalBelow(state: EditorState, { name, last }: Frame, to: number): TextRange[] {
  // Without its blank line, the table would absorb the text below.
  const next = state.doc.lineAt(last.to + 1);
  const from = name === 'Table' && isBlankOrEmptyQuote(next) && to > next.to ? next.to + 1 : next.from;
  const parts = removalOf(state, { from, to }, false);
  const [first] = parts;
  const isWholeLines = first?.from === from && first.to === state.doc.lineAt(to).to;
  return isWholeLines ? [{ from: last.to, to: first.to }] : parts;
}

/**
 * Remaining text keeps its line's marks. If text remains from both the first and last lines, the first line's marks
 * win. They also win if the last line has no list marker or heading, even if it is a quote.
 *
 *     '# a‸b⏎- c‸d' Backspace → '# a‸d'
 *     '# ‸ab⏎- c‸d' Backspace → '- ‸d'
 *     '# ‸ab⏎- c‸d' "e" → '# e‸d'
 *     '## ‸ab⏎> c‸d' Backspace → '## ‸d'
 */
function removalOfLines(state: EditorState, { from, to }: TextRange, isReplaced: boolean): TextRange[] {
  const first = lineMarksAt(state, from);
  const last = lineMarksAt(state, to);
  const start = Math.max(from, first.textFrom);
  const end = Math.max(to, last.textFrom);
  const includesFirstMarks = from === first.line.from && from < to;

  // Nothing remains of the last line.
  if (to === last.line.to) return [{ from: includesFirstMarks ? from : start, to }];
  // Some of the first line's text remains.
  if (from > first.textFrom || first.line.from === last.line.from) return [{ from: start, to: end }];
  // New text gets the first line's marks. If the last line has marks and none of its text is selected, it remains a
  // separate line.
  if (isReplaced) {
    const isLastUntouched = last.textFrom > last.line.from && to <= last.textFrom;
    return [{ from: start, to: isLastUntouched ? last.line.from - 1 : end }];
  }
  // Only text from the last line remains. If it has no marker or heading, it inherits the first line's marks, unless
  // those are deleted.
  if (!includesFirstMarks && last.marker + last.heading === '') return [{ from: start, to: end }];
  return [
    { from: first.line.from, to: last.line.from },
    { from: last.textFrom, to: end },
  ];
}
