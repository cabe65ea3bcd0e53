import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { frameAt, editableRangesOf } from './frames.ts';
import { lineMarksAt, linesBetween } from './line-marks.ts';
import { contains, isInCode, intersectRanges, subtractRanges } from './nodes.ts';
import { marksOf, innerRangeOf, type Pair } from './pairs.ts';

/**
 * Splits a selection into the text of each line and cell. A selection can easily include a hidden bullet, checkbox or
 * pipe, and wrapping that in marks would break the list or table.
 *
 *     '‸- a⏎- b‸' Mod-b → '- **‸a**⏎- **b‸**'
 */
export function inlineTexts(state: EditorState, range: TextRange): TextRange[] {
  const texts = linesBetween(state, range.from, range.to).flatMap((line) => {
    const frame = frameAt(state, line.from);
    if (frame?.name === 'Table' || frame?.name === 'Comment') return editableRangesOf(state, frame, line);
    const isText = frame === null && !isInCode(state, line.to);
    return isText ? { from: lineMarksAt(state, line.from).textFrom, to: line.to } : [];
  });
  return intersectRanges(range, texts).filter(({ from, to }) => state.sliceDoc(from, to).trim() !== '');
}

/**
 * Splits a text so that marks around each part do not cross those of other pairs.
 *
 *     '‸a [b‸c](x.org)' Mod-b → '**‸a** [**b‸**c](x.org)'
 */
export function nestedParts(range: TextRange, pairs: readonly Pair[]): TextRange[] {
  const { from, to } = range;
  for (const pair of pairs) {
    const text = innerRangeOf(pair);
    const hasStart = pair.from < from && from < pair.to;
    const hasEnd = pair.from < to && to < pair.to;
    if (hasStart && hasEnd) {
      if (!contains(text, range)) return intersectRanges(range, [text]).flatMap((part) => nestedParts(part, pairs));
    } else if (hasStart || hasEnd) {
      const parts = contains(range, text)
        ? [{ from: Math.min(from, pair.from), to: Math.max(to, pair.to) }]
        : subtractRanges(range, marksOf(pair));
      return parts.flatMap((part) => nestedParts(part, pairs));
    }
  }
  return [range];
}

/**
 * Code and formulas can only be formatted as a whole.
 *
 *     '`a‸b‸c`' Mod-b → '**‸`abc`‸**'
 */
export function expandToAtomicSpans(range: TextRange, pairs: readonly Pair[]): TextRange {
  const cutAt = (at: number): Pair | undefined =>
    pairs.find(({ kind, from, to }) => kind !== 'style' && kind !== 'wrapper' && from < at && at < to);
  return { from: cutAt(range.from)?.from ?? range.from, to: cutAt(range.to)?.to ?? range.to };
}
