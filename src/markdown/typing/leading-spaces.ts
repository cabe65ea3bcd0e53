/** Leading spaces are significant in Markdown. `keep-marks.ts` explains the examples. */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { underlinedHeadings } from '../node-kinds.ts';
import { frameAt } from './frames.ts';
import { isBlankOrEmptyQuote, itemAround, lineMarksAt, linesBetween } from './line-marks.ts';
import { nodeAround } from './nodes.ts';
import type { Rewrite } from './rewrite.ts';

/**
 * Removes extra spaces after a list marker, which would increase the indentation required of the item's later lines.
 *
 *     '- a‸ b⏎  - c' Backspace → '- ‸b⏎  - c'
 */
export function keepIndentation(state: EditorState, rewrite: Rewrite, position: number): void {
  const { line, marker, box, textFrom } = lineMarksAt(state, position);
  if (marker === '' || box !== '') return;
  const hadSpace = line.text[textFrom - line.from] === ' ';
  const hasLaterLines = (itemAround(state, line)?.to ?? 0) > line.to;
  if (hadSpace || !hasLaterLines) return;
  const spaces = spacesBeforeText(rewrite, textFrom);
  if (spaces !== null) rewrite.change(spaces);
}

/** Four spaces at the start of a line make it a block of code. */
const maxSpaces = 3;

/**
 * A paragraph keeps at most three spaces before its first word, so that it does not become code. If only blank
 * lines above it are deleted, it also keeps the indentation of its item or footnote.
 *
 *     'a‸     b' Backspace → '‸   b'
 *     '[^1]: a⏎⏎⏎    ‸b' Backspace → '[^1]: a⏎⏎    ‸b'
 *     '- a⏎  - b⏎⏎‸⏎    c' Delete → '- a⏎  - b⏎⏎    ‸c'
 */
export function keepParagraph(state: EditorState, rewrite: Rewrite, range: TextRange): void {
  const { line, outer, marker, textFrom } = lineMarksAt(state, range.from);
  const spaces = spacesBeforeText(rewrite, textFrom);
  if (spaces === null || spaces.to - spaces.from <= maxSpaces) return;
  if (marker !== '' || frameAt(state, range.from) !== null) return;
  // A deletion over several lines can pull the paragraph of its last line up.
  const last = lineMarksAt(state, range.to);
  const beginsParagraph = [line, last.line].some(({ from, text }) => {
    const paragraph = nodeAround(state, from + text.trimEnd().length, -1, ['Paragraph', ...underlinedHeadings]);
    return paragraph !== null && paragraph.from >= line.from;
  });
  const staysInPlace = linesBetween(state, range.from, range.to).slice(0, -1).every(isBlankOrEmptyQuote);
  const indentation = staysInPlace ? Math.max(0, last.outer.length - outer.length) : 0;
  const from = spaces.from + indentation + maxSpaces;
  if (beginsParagraph && from < spaces.to) rewrite.change({ from, to: spaces.to });
}

/** Returns the text's leading spaces after the rewrite, or null if there are none or the line's marks have changed. */
function spacesBeforeText({ changes, doc }: Rewrite, textFrom: number): TextRange | null {
  const from = changes.mapPos(textFrom, -1);
  const count = doc.sliceString(from, doc.lineAt(from).to).search(/\S/);
  return count > 0 && changes.touchesRange(textFrom - 1) === false ? { from, to: from + count } : null;
}
