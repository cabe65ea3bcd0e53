/**
 * A typed character can combine with the marks of an existing pair: `!` turns a link into an image, and `*` ends bold text early.
 * It is then escaped, until further typing makes it harmless or completes a pair of its own. `keep-marks.ts` explains the examples.
 *
 *     '‸[a](x.org)' "Look!" → 'Look\!‸[a](x.org)'
 *     '‸[a](x.org)' "Look! " → 'Look! ‸[a](x.org)'
 *     '‸$a$' "$5" → '\$5‸$a$'
 *     '**a ‸ c**' "*b" → '**a \*b‸ c**'
 *     '**a ‸ c**' "*b*" → '**a *b*‸ c**'
 *     '‸ `b`' "`a`" → '`a`‸ `b`'
 */
import type { ChangeSpec, EditorState, Transaction } from '@codemirror/state';
import { isLiteralAt, isParsed } from './nodes.ts';
import { marksOf, pairsAt, type Pair } from './pairs.ts';
import type { Rewrite } from './rewrite.ts';
import { isJustTyped } from './typing-state.ts';

/** At most this many symbols before the cursor are escaped. Each attempt reparses the text. */
const maxSuspects = 3;

/** `typed` is the keystroke's original transaction, whose parse is reused if the rewrite has the same result. */
export function escapeStrayMarks(typed: Transaction, rewrite: Rewrite): void {
  const { startState } = typed;
  const pairs = protectedPairs(startState);
  const escapes = rewrite.escapes.filter((at) => rewrite.doc.sliceString(at + 1, at + 2) !== '\\');
  if (pairs.length + escapes.length === 0) return;
  const keepsPairsWith = (changes: ChangeSpec): boolean => {
    const steps = { changes: rewrite.changes, selection: { anchor: rewrite.cursor }, filter: false };
    return keepsPairs(pairs, startState.update(steps, { changes, sequential: true }));
  };
  const unescaped = escapes.map((from) => ({ from, to: from + 1 }));
  if (unescaped.length > 0 && keepsPairsWith(unescaped)) return void rewrite.change(unescaped);
  if (rewrite.equals(typed) ? keepsPairs(pairs, typed) : keepsPairsWith([])) return;
  const culprits = suspects(startState, rewrite, pairs)
    .map((_, index, all) => all.slice(0, index + 1))
    .find((positions) => keepsPairsWith(positions.map((from) => ({ from, insert: '\\' }))));
  rewrite.escape(culprits ?? []);
}

/** Returns the pairs in the cursor's line, except one whose marks the person is writing. */
function protectedPairs(state: EditorState): Pair[] {
  const { head } = state.selection.main;
  const isBeingWritten = (pair: Pair): boolean =>
    isJustTyped(state, pair.to) || marksOf(pair).some(({ from, to }) => from < head && head < to);
  return pairsAt(state, state.doc.lineAt(head)).filter((pair) => pair.kind !== 'symbol' && !isBeingWritten(pair));
}

/** A pair may disappear into a larger one that the keystroke completes, as `*b*` does in `$a*b*c$`. */
function keepsPairs(pairs: readonly Pair[], { state, changes }: Transaction): boolean {
  const { head } = state.selection.main;
  const line = state.doc.lineAt(head);
  if (!isParsed(state, line.to)) return true;
  const present = pairsAt(state, line);
  const ends = new Map(present.map(({ from, to }) => [from, to]));
  const completed = present.filter((pair) => marksOf(pair).some(({ from, to }) => from < head && head <= to));
  return pairs.every((pair) => {
    const range = { from: changes.mapPos(pair.from, 1), to: changes.mapPos(pair.to, -1) };
    const absorbs = (outer: Pair): boolean => outer.from < range.from && range.to < outer.to;
    return ends.get(range.from) === range.to || completed.some(absorbs);
  });
}

/** Returns the positions of the symbols before the cursor that were plain text until now, nearest first. */
function suspects(start: EditorState, { changes, doc, cursor }: Rewrite, pairs: readonly Pair[]): number[] {
  const { from, text } = doc.lineAt(cursor);
  const marks = pairs.flatMap(marksOf);
  const back = changes.invertedDesc;
  const isPlain = (at: number): boolean => {
    const before = back.mapPos(at, -1);
    const isNew = back.mapPos(at + 1, -1) === before;
    return !isLiteralAt(start, before) && (isNew || !marks.some((mark) => mark.from <= before && before < mark.to));
  };
  const symbols = text.slice(0, cursor - from).matchAll(/\\.|([*_~=`$<[\]%!^])/g);
  return [...symbols]
    .flatMap(({ 1: symbol, index }) => (symbol === undefined ? [] : from + index))
    .reverse()
    .filter(isPlain)
    .slice(0, maxSuspects);
}
