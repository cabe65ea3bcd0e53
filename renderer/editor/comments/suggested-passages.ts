/** Fits a suggestion to its place, so that accepting it breaks no bold text and no table. */
import type { EditorState } from '@codemirror/state';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { addedRows } from '../../../src/notes/review/added-rows.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { inlineTexts } from '../../../src/notes/typing/inline-text.ts';
import { contains, nodeAround, within } from '../../../src/notes/typing/nodes.ts';
import { pairsAt, textOf, type Pair } from '../../../src/notes/typing/pairs.ts';
import { passageIn } from '../../../src/notes/typing/passages.ts';

export const wordsAt = (state: EditorState, { from, to }: SourceRange): string =>
  withoutCriticMarks(state.sliceDoc(from, to));

/** Like `passageIn`, but with both marks of a pair or none. In `**a b** c`, the passage of `a` is `a`, and that of `b c` is all. */
export function suggestedPassageIn(state: EditorState, range: SourceRange): SourceRange | null {
  const whole = passageIn(state, range);
  const passage = whole && pairsAt(state, whole).reduce(fitToPair, whole);
  return passage === null || wordsAt(state, passage).trim() === '' ? null : passage;
}

function fitToPair(passage: SourceRange, pair: Pair): SourceRange {
  if (pair.to <= passage.from || passage.to <= pair.from) return passage;
  const hasWords = pair.kind === 'style' || (pair.kind === 'wrapper' && !pair.close.includes('](attachments/'));
  const [inner] = hasWords && contains(pair, passage) ? within(passage, [textOf(pair)]) : [];
  return inner ?? { from: Math.min(passage.from, pair.from), to: Math.max(passage.to, pair.to) };
}

/** A deletion takes the marks that it empties, and one space: in `a **b** c`, that of `b` is `**b** `. */
export function deletedPassage(state: EditorState, passage: SourceRange): SourceRange {
  const lines = { from: state.doc.lineAt(passage.from).from, to: state.doc.lineAt(passage.to).to };
  let around = inlineTexts(state, lines).find((text) => contains(text, passage)) ?? passage;
  let { from, to } = passage;
  for (const pair of pairsWithText(state, passage).reverse()) {
    if (!contains({ from, to }, textOf(pair))) {
      around = textOf(pair);
      break;
    }
    ({ from, to } = pair);
  }
  const [before, behind] = [state.sliceDoc(around.from, from), state.sliceDoc(to, around.to)];
  if (/^ \S/.test(behind) && /(?:^|[ (])$/.test(before)) return { from, to: to + 1 };
  return /\S $/.test(before) && !/^[\p{L}\p{N}]/u.test(behind) ? { from: from - 1, to } : { from, to };
}

/** A bar or a line break would end a cell, and a space at the edge of bold text its marks. */
export function fittedWords(state: EditorState, passage: SourceRange, typed: string): string {
  const texts = pairsWithText(state, passage).map(textOf);
  const isAtEdge = texts.some(({ from, to }) => from === passage.from || to === passage.to);
  const words = isAtEdge ? typed.trim() : typed;
  const cell = nodeAround(state, passage.from, 1, ['TableCell']);
  const hasRow = words.includes('\n') && /^ *\|/m.test(words);
  if (cell === null || !contains(cell, passage) || hasRow) return fittedRows(state, passage, words);
  return words.replace(/\\?\|/g, '\\|').replaceAll('\n', '<br>');
}

/** Release 0.6 accepts a suggestion as written, so this spells out the bars of new rows where the passage allows it. */
function fittedRows(state: EditorState, { from, to }: SourceRange, words: string): string {
  const added = addedRows(state, { from, to, insert: words });
  if (added === null) return words;
  const text = added.above + added.rows + added.below;
  const [left, right] = [wordsAt(state, { from: added.from, to: from }), wordsAt(state, { from: to, to: added.to })];
  return text.startsWith(left) && text.endsWith(right) ? text.slice(left.length, text.length - right.length) : words;
}

/** Returns the outer pairs first. */
function pairsWithText(state: EditorState, passage: SourceRange): Pair[] {
  return pairsAt(state, passage).filter((pair) => contains(textOf(pair), passage));
}
