/**
 * Predicts what the typing rules make of two common replacements. Typing 4,000 of them takes three times as long as all
 * the rest of Replace all. `keep-marks.ts` explains the examples.
 */
import type { EditorState } from '@codemirror/state';
import type { Splice } from '../../notes/text/splices.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { frameAt } from './frames.ts';
import { isHarmless, plainStart } from './harmless-splices.ts';
import { itemAround, lineMarksAt } from './line-marks.ts';
import { contains } from './nodes.ts';
import { pairsAt, innerRangeOf } from './pairs.ts';

/**
 * Returns null unless the splice puts a pipe in a cell's plain text.
 *
 *     '‸| a |⏎| - |' Find:"a" ReplaceAll:"b|c" → '‸| b\|c |⏎| - |'
 */
export function withEscapedPipes(state: EditorState, splice: Splice): Splice | null {
  const { from, insert } = splice;
  if (!insert.includes('|') || frameAt(state, from)?.name !== 'Table' || pairsAt(state, splice).length > 0) return null;
  // To the marks next to it, an escaped pipe is like any other punctuation.
  const isPlain = isHarmless(state, { ...splice, insert: insert.replaceAll('|', ';') });
  return isPlain ? { ...splice, insert: insert.replaceAll('|', '\\|') } : null;
}

/**
 * Returns null unless the splice deletes a word that has another after it, which must stay. A style goes with its word.
 *
 *     '‸a **b** c' Find:"b" ReplaceAll:"" → '‸a  c'
 *     '‸- a b⏎  - c' Find:"a" ReplaceAll:"" → '‸- b⏎  - c'
 */
export function asDeletedWord(state: EditorState, splice: Splice): Splice | null {
  const word = splice.insert === '' ? wordWithStyle(state, splice) : null;
  if (word === null) return null;
  const { line, marker, box, textFrom } = lineMarksAt(state, word.from);
  if (word.from < textFrom || !/^ \p{L}/u.test(state.sliceDoc(word.to, word.to + 2))) return null;
  const before = line.text.slice(textFrom - line.from, word.from - line.from);
  const frame = frameAt(state, word.from);
  const deletion = { ...word, insert: '' };
  if (frame !== null) return frame.name === 'Table' && before.startsWith('|') && before.endsWith(' ') ? deletion : null;
  if (before !== '') return plainStart.test(before) && before.endsWith(' ') ? deletion : null;
  // A second space after a list marker would change the indentation that the item's later lines need.
  const shiftsItem = marker !== '' && box === '' && (itemAround(state, line)?.to ?? 0) > line.to;
  return shiftsItem ? null : deletion;
}

/** Extends a word to the marks of its own style. Returns null for other text, and if any other pair touches it. */
function wordWithStyle(state: EditorState, { from, to }: TextRange): TextRange | null {
  if (!/^[\p{L}\p{N}]+$/u.test(state.sliceDoc(from, to))) return null;
  const [pair, other] = pairsAt(state, { from, to });
  if (pair === undefined) return { from, to };
  const isOwn = other === undefined && pair.kind === 'style' && contains({ from, to }, innerRangeOf(pair));
  return isOwn ? { from: pair.from, to: pair.to } : null;
}
