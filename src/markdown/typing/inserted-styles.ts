/** The styles of typed and pasted text. `keep-marks.ts` explains the examples. */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { ParsedNote } from '../parsed-note.ts';
import { hasLineBreak, type KeyEdit } from './key-edit.ts';
import { contains } from './nodes.ts';
import { pairsIn, styleOf, innerRangeOf, type Pair } from './pairs.ts';
import type { Rewrite } from './rewrite.ts';
import { typingState } from './typing-state.ts';

/**
 * Bold text that is pasted into bold text needs no marks of its own.
 *
 *     '**a‸c**' Paste:"**b**" → '**ab‸c**'
 */
export function adoptPastedPairs(rewrite: Rewrite, inserted: TextRange): void {
  const text = rewrite.doc.sliceString(inserted.from, inserted.to);
  const isInText = rewrite.pairs.every((pair) => ['style', 'wrapper'].includes(pair.kind) || !contains(pair, inserted));
  if (rewrite.pairs.length === 0 || !isInText) return;
  const around = rewrite.pairs.filter((pair) => contains(pair, inserted));
  const pasted = pairsIn(ParsedNote.of(text), { from: 0, to: text.length }).map((pair) => ({
    ...pair,
    from: pair.from + inserted.from,
    to: pair.to + inserted.from,
  }));
  rewrite.pairs = [...rewrite.pairs, ...pasted];
  const roleOf = (pair: Pair): string => styleOf(pair) ?? pair.open;
  rewrite.unwrap(pasted.filter((pair) => around.some((outer) => roleOf(outer) === roleOf(pair))));
}

/**
 * Applies the pending styles to typed text (see `typing-state.ts`). Returns those still pending, since a space can't
 * take them.
 *
 *     '‸' Mod-b "a" → '**a‸**'
 */
export function applyStyles(
  state: EditorState,
  rewrite: Rewrite,
  inserted: TextRange,
  edit: KeyEdit,
): readonly string[] {
  const { styles } = state.field(typingState);
  if (styles.length === 0 || hasLineBreak(edit.text) || edit.event === 'input.paste') return [];
  if (edit.text.trim() === '') {
    const deletesText = /[^ ]/.test(state.sliceDoc(edit.from, edit.to));
    return deletesText ? [] : styles;
  }
  for (const style of continuePairs(rewrite, inserted, styles)) {
    const text = { from: rewrite.cursor - (inserted.to - inserted.from), to: rewrite.cursor };
    rewrite.wrap([text], { kind: 'style', open: style, close: style });
  }
  return [];
}

/**
 * Extends any preceding pairs that have one of the styles over the text and the spaces before it. Returns the remaining
 * styles.
 *
 *     '**a‸**' " b" → '**a b‸**'
 */
function continuePairs(rewrite: Rewrite, inserted: TextRange, styles: readonly string[]): readonly string[] {
  const line = rewrite.doc.lineAt(inserted.from);
  let from = line.from + line.text.slice(0, inserted.from - line.from).trimEnd().length;
  let missing = styles;
  for (;;) {
    const pair = rewrite.pairs.find((each) => each.to === from && missing.includes(styleOf(each) ?? ''));
    if (pair === undefined) return missing;
    rewrite.move({ from, to: rewrite.cursor }, innerRangeOf(pair).to);
    from = innerRangeOf(pair).to;
    missing = missing.filter((style) => style !== styleOf(pair));
  }
}
