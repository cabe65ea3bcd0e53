/** Bold and italic. */
import type { EditorState, Text, TransactionSpec } from '@codemirror/state';
import type { Command } from '@codemirror/view';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { ignoringComments } from '../comments/bare-copy.ts';
import { contains, isInCode, without } from '../marks/nodes.ts';
import { adjoiningPairsAt, marksOf, outsideOfPairs, pairsAround, pairsAt, styleOf, textOf } from '../marks/pairs.ts';
import { Rewrite } from '../marks/rewrite.ts';
import { setStyles, typingState } from '../marks/typing-state.ts';
import { inlineTexts, nestedParts, withWholeUnits } from '../marks/inline-text.ts';

/** Texts in which nothing was typed after the last mark. The same key then takes the mark back. */
const justMarked = new WeakSet<Text>();

/** Switches a style for the selection, for the word at the cursor, or for the text that is typed next. */
const toggleStyle =
  (style: string): Command =>
  (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    view.dispatch(ignoringComments(state, (bare) => toggled(bare, style)));
    if (view.state.doc !== state.doc) justMarked.add(view.state.doc);
    return true;
  };

export const bold = toggleStyle('**');
export const italic = toggleStyle('*');

function toggled(state: EditorState, style: string): TransactionSpec {
  const { main } = state.selection;
  const change = main.empty ? toggleAtCursor(state, main.head, style) : toggleIn(state, main, style);
  return { ...change, userEvent: 'input.format', scrollIntoView: true };
}

function toggleAtCursor(state: EditorState, head: number, style: string): TransactionSpec {
  const { styles } = state.field(typingState);
  if (isInCode(state, head)) return {};
  if (styles.includes(style)) return { effects: setStyles.of(styles.filter((each) => each !== style)) };
  const around = pairsAround(state, head);
  const pair = around.find((each) => styleOf(each) === style);
  if (pair !== undefined) {
    const inner = around.filter((each) => contains(pair, each) && each !== pair);
    const isAtEnd = outsideOfPairs(state, head) >= pair.to && inner.every((each) => head >= textOf(each).to);
    if (!isAtEnd || justMarked.has(state.doc)) return toggleIn(state, pair, style);
    return { selection: { anchor: pair.to }, effects: setStyles.of(inner.flatMap((each) => styleOf(each) ?? [])) };
  }
  const word = state.wordAt(head);
  // Chinese has no spaces, so the "word" before the cursor would be half a sentence.
  const isWriting = word === null || (head === word.to && /\p{Script=Han}/u.test(state.sliceDoc(word.from, word.to)));
  return isWriting || styles.length > 0 ? { effects: setStyles.of([...styles, style]) } : toggleIn(state, word, style);
}

/** Gives the style to the text of each line and cell in a range. Takes it away if all of them have it. */
function toggleIn(state: EditorState, range: SourceRange, style: string): TransactionSpec {
  const texts = inlineTexts(state, range).map((part) => {
    const text = withWholeUnits(part, pairsAt(state, part));
    const styled = pairsAt(state, text).filter((pair) => styleOf(pair) === style);
    const all = {
      from: Math.min(text.from, styled[0]?.from ?? Infinity),
      to: Math.max(text.to, ...styled.map(({ to }) => to)),
    };
    return { text, styled, all, pairs: adjoiningPairsAt(state, all) };
  });
  const isRemoved = texts.every(({ text, styled, pairs }) =>
    without(text, [...styled, ...pairs.flatMap(marksOf)]).every(
      ({ from, to }) => state.sliceDoc(from, to).trim() === '',
    ),
  );
  // A pair can reach over several lines.
  const pairs = [...new Map(texts.flatMap((each) => each.pairs).map((pair) => [pair.from, pair])).values()];
  const rewrite = new Rewrite(state, pairs);
  const starts = new Set(texts.flatMap(({ styled }) => styled.map(({ from }) => from)));
  const unwrapped = rewrite.unwrap(pairs.filter(({ from }) => starts.has(from)));
  const parts = texts.flatMap(({ text, styled, all, pairs: near }) => {
    const others = near.filter((pair) => styleOf(pair) !== style);
    const wanted = isRemoved ? styled.flatMap((pair) => without(pair, [text])) : [all];
    return wanted.flatMap((part) => nestedParts(part, others));
  });
  const moved = parts.map(({ from, to }) => trimmed(rewrite.doc, unwrapped.mapPos(from), unwrapped.mapPos(to)));
  rewrite.wrap(apart(moved), { kind: 'style', open: style, close: style });
  rewrite.tidy();
  rewrite.repair('shrink');

  const { changes } = rewrite;
  const { main } = state.selection;
  if (main.empty) return { changes, selection: { anchor: rewrite.cursor } };
  const selected = trimmed(state.doc, texts[0]?.text.from ?? main.from, texts.at(-1)?.text.to ?? main.to);
  const [from, to] = [changes.mapPos(selected.from, 1), changes.mapPos(selected.to, -1)];
  return { changes, selection: main.anchor > main.head ? { anchor: to, head: from } : { anchor: from, head: to } };
}

function trimmed(doc: Text, from: number, to: number): SourceRange {
  const text = doc.sliceString(from, to);
  const start = from + text.length - text.trimStart().length;
  return { from: start, to: start + text.trim().length };
}

/** Drops empty ranges, and those that overlap an earlier one. */
function apart(ranges: readonly SourceRange[]): SourceRange[] {
  const kept: SourceRange[] = [];
  for (const range of ranges) if (range.from < range.to && range.from >= (kept.at(-1)?.to ?? 0)) kept.push(range);
  return kept;
}
