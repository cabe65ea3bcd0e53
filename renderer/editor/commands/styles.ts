/** Inline formats, such as bold, code and subscript. */
import type { EditorState, Text, TransactionSpec } from '@codemirror/state';
import type { Command } from '@codemirror/view';
import { inlineTexts, nestedParts, expandToAtomicSpans } from '../../../src/markdown/typing/inline-text.ts';
import { contains, isInCode, subtractRanges } from '../../../src/markdown/typing/nodes.ts';
import {
  adjoiningPairsAt,
  marksOf,
  moveOutsidePairs,
  pairsAround,
  pairsAt,
  styleOf,
  innerRangeOf,
} from '../../../src/markdown/typing/pairs.ts';
import type { Pair } from '../../../src/markdown/typing/pairs.ts';
import { Rewrite } from '../../../src/markdown/typing/rewrite.ts';
import { setStyles, typingState } from '../../../src/markdown/typing/typing-state.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { IndexedChanges } from '../../../src/text/indexed-changes.ts';
import { ignoringComments } from '../comments/comment-free-copy.ts';
import { refuseFormat } from '../marks/refusal.ts';

/** A command that toggles a format. */
export type FormatToggle = Command & { readonly isOn: (state: EditorState) => boolean };

type PairMarks = Pick<Pair, 'kind' | 'open' | 'close'>;

/** Documents whose last change was a format toggle. Pressing the same shortcut again reverts it. */
const justMarked = new WeakSet<Text>();

/** Toggles a format for the selection, the word at the cursor, or the text that is typed next. */
function toggleStyle(marksFor: (state: EditorState) => PairMarks): FormatToggle {
  const run: Command = (view) => {
    const { state } = view;
    if (state.readOnly) return false;
    const change = state.update(ignoringComments(state, (bare) => toggled(bare, marksFor(bare))));
    const { main } = state.selection;
    if (main.empty ? isInCode(state, main.head) : !change.docChanged) return refuseFormat(view);
    view.dispatch(change);
    if (change.docChanged) justMarked.add(view.state.doc);
    return true;
  };
  return Object.assign(run, { isOn: (state: EditorState) => hasFormat(state, marksFor(state)) });
}

const style = (mark: string): PairMarks => ({ kind: 'style', open: mark, close: mark });
const tag = (name: string): PairMarks => ({ kind: 'wrapper', open: `<${name}>`, close: `</${name}>` });

export const bold = toggleStyle(() => style('**'));
export const italic = toggleStyle(() => style('*'));
export const strikethrough = toggleStyle(() => style('~~'));
export const highlight = toggleStyle(highlightMarks);
export const underline = toggleStyle(() => tag('u'));
export const keyboardKey = toggleStyle(() => tag('kbd'));
export const subscript = toggleStyle(() => tag('sub'));
export const superscript = toggleStyle(() => tag('sup'));
export const remark = toggleStyle(() => ({ kind: 'wrapper', open: '%%', close: '%%' }));
export const inlineCode = toggleStyle(codeMarks);
export const inlineFormula = toggleStyle(() => ({ kind: 'unit', open: '$', close: '$' }));
export const aside = toggleStyle(() => ({ kind: 'unit', open: '^[', close: ']' }));
export const noteLink = toggleStyle(() => ({ kind: 'unit', open: '[[', close: ']]' }));

/** `a==b` reads as a comparison, so highlighting part of a word needs `<mark>` tags. */
function highlightMarks(state: EditorState): PairMarks {
  const { from, to, empty } = state.selection.main;
  const isInWord = (at: number): boolean => /^[a-z\d]{2}$/i.test(state.sliceDoc(Math.max(0, at - 1), at + 1));
  const needsTags = !empty && (isInWord(from) || isInWord(to)) && !hasFormat(state, style('=='));
  return needsTags || hasFormat(state, tag('mark')) ? tag('mark') : style('==');
}

/**
 * The marks are longer than any backticks in the code.
 *
 *     '‸a`b‸' Mod-e → '`` ‸a`b‸ ``'
 */
function codeMarks(state: EditorState): PairMarks {
  const { main } = state.selection;
  const code = pairsAt(state, main).filter(({ kind }) => kind === 'code');
  const runs = subtractRanges(main, code).flatMap(({ from, to }) => state.sliceDoc(from, to).match(/`+/g) ?? []);
  if (runs.length === 0) return { kind: 'code', open: '`', close: '`' };
  const ticks = `${runs.reduce((longest, run) => (run.length > longest.length ? run : longest))}\``;
  return { kind: 'code', open: `${ticks} `, close: ` ${ticks}` };
}

function isOf(pair: Pair, { kind, open }: PairMarks): boolean {
  if (kind === 'style') return styleOf(pair) === open;
  return kind === 'code' ? pair.kind === 'code' : pair.open.toLowerCase().startsWith(open);
}

function hasFormat(state: EditorState, marks: PairMarks): boolean {
  const { main } = state.selection;
  const around = pairsAt(state, { from: main.from, to: main.from });
  return around.some((pair) => isOf(pair, marks) && contains(pair, main));
}

function toggled(state: EditorState, marks: PairMarks): TransactionSpec {
  const { main } = state.selection;
  const atCursor = marks.kind === 'style' ? toggleAtCursor : togglePairAtCursor;
  const change = main.empty ? atCursor(state, main.head, marks) : toggleIn(state, main, marks);
  return { ...change, userEvent: 'input.format', scrollIntoView: true };
}

function toggleAtCursor(state: EditorState, head: number, marks: PairMarks): TransactionSpec {
  const { styles } = state.field(typingState);
  const { open } = marks;
  if (styles.includes(open)) return { effects: setStyles.of(styles.filter((each) => each !== open)) };
  const around = pairsAround(state, head);
  const pair = around.find((each) => isOf(each, marks));
  if (pair !== undefined) {
    const inner = around.filter((each) => contains(pair, each) && each !== pair);
    const isAtEnd = moveOutsidePairs(state, head) >= pair.to && inner.every((each) => head >= innerRangeOf(each).to);
    if (!isAtEnd || justMarked.has(state.doc)) return toggleIn(state, pair, marks);
    return { selection: { anchor: pair.to }, effects: setStyles.of(inner.flatMap((each) => styleOf(each) ?? [])) };
  }
  const word = wordToFormat(state, head);
  return word === null || styles.length > 0
    ? { effects: setStyles.of([...styles, open]) }
    : toggleIn(state, word, marks);
}

/** The placeholder in a new pair, for the user to type over. Most pairs parse as plain text while empty. */
const sample = '…';

/**
 * Only styles can start out empty. Other pairs get a selected placeholder, and at their end the same shortcut exits them.
 *
 *     'a ‸' Mod-e → 'a `‸…‸`'
 *     'a ‸' Mod-e "b" Mod-e " c" → 'a `b` c‸'
 */
function togglePairAtCursor(state: EditorState, head: number, marks: PairMarks): TransactionSpec {
  const pair = pairsAround(state, head).find((each) => isOf(each, marks));
  if (pair !== undefined) {
    const isLeaving = head >= innerRangeOf(pair).to && !justMarked.has(state.doc);
    return isLeaving ? { selection: { anchor: pair.to } } : toggleIn(state, pair, marks);
  }
  // At the end of a word, start a new subscript or superscript instead of formatting the word.
  const word = wordToFormat(state, head);
  if (word !== null && !(head === word.to && /^<su[bp]>$/.test(marks.open))) return toggleIn(state, word, marks);
  const from = expandToAtomicSpans({ from: head, to: head }, pairsAround(state, head)).to;
  const anchor = from + marks.open.length;
  return {
    changes: { from, insert: marks.open + sample + marks.close },
    selection: { anchor, head: anchor + sample.length },
  };
}

function wordToFormat(state: EditorState, head: number): TextRange | null {
  const word = state.wordAt(head);
  // Chinese has no spaces, so the "word" before the cursor would be half a sentence.
  return word !== null && head === word.to && /\p{Script=Han}/u.test(state.sliceDoc(word.from, word.to)) ? null : word;
}

/** Applies the format to each line and cell in a range, or removes it if they all have it. */
function toggleIn(state: EditorState, range: TextRange, marks: PairMarks): TransactionSpec {
  const texts = inlineTexts(state, range).map((part) => {
    const text = expandToAtomicSpans(part, pairsAt(state, part));
    const styled = pairsAt(state, text).filter((pair) => isOf(pair, marks));
    const all = {
      from: Math.min(text.from, styled[0]?.from ?? Infinity),
      to: Math.max(text.to, ...styled.map(({ to }) => to)),
    };
    return { text, styled, all, pairs: adjoiningPairsAt(state, all) };
  });
  const isRemoved = texts.every(({ text, styled, pairs }) =>
    subtractRanges(text, [...styled, ...pairs.flatMap(marksOf)]).every(
      ({ from, to }) => state.sliceDoc(from, to).trim() === '',
    ),
  );
  // Deduplicate pairs that span several lines.
  const pairs = [...new Map(texts.flatMap((each) => each.pairs).map((pair) => [pair.from, pair])).values()];
  const rewrite = new Rewrite(state, pairs);
  const starts = new Set(texts.flatMap(({ styled }) => styled.map(({ from }) => from)));
  const unwrapped = IndexedChanges.of(rewrite.unwrap(pairs.filter(({ from }) => starts.has(from))));
  const parts = texts.flatMap(({ text, styled, all, pairs: near }) => {
    const others = near.filter((pair) => !isOf(pair, marks));
    const wanted = isRemoved ? styled.flatMap((pair) => subtractRanges(pair, [text])) : [all];
    const containsPairs = marks.kind === 'style' || marks.kind === 'wrapper';
    return wanted.flatMap((part) => (containsPairs ? nestedParts(part, others) : splitAtMarks(part, others)));
  });
  const moved = parts.map(({ from, to }) => trimRange(rewrite.doc, unwrapped.mapPos(from), unwrapped.mapPos(to)));
  rewrite.wrap(apart(moved), marks);
  rewrite.tidy();
  rewrite.repair('shrink');
  // The new marks must not crowd out the styles that the text already has.
  if (rewrite.exceedsParser && pairs.some(({ kind }) => kind === 'style')) return {};

  const { changes } = rewrite;
  const { main } = state.selection;
  if (main.empty) return { changes, selection: { anchor: rewrite.cursor } };
  const selected = trimRange(state.doc, texts[0]?.text.from ?? main.from, texts.at(-1)?.text.to ?? main.to);
  const from = changes.mapPos(selected.from, 1);
  const to = changes.mapPos(selected.to, -1);
  return { changes, selection: main.anchor > main.head ? { anchor: to, head: from } : { anchor: from, head: to } };
}

/**
 * Splits a range at the marks of other pairs, which would be visible inside code or a formula.
 *
 *     '‸a **b** $c$‸' Mod-e → '`‸a` **`b`** $c$‸'
 */
export function splitAtMarks(range: TextRange, pairs: readonly Pair[]): TextRange[] {
  const hasText = ({ kind, close }: Pair): boolean =>
    (kind === 'style' || kind === 'wrapper') && !close.includes('](attachments/');
  return subtractRanges(
    range,
    pairs.flatMap((pair): TextRange[] => (hasText(pair) ? marksOf(pair) : [pair])),
  );
}

export function trimRange(doc: Text, from: number, to: number): TextRange {
  const text = doc.sliceString(from, to);
  const start = from + text.length - text.trimStart().length;
  return { from: start, to: start + text.trim().length };
}

/** Drops empty ranges, and those that overlap an earlier one. */
export function apart(ranges: readonly TextRange[]): TextRange[] {
  const kept: TextRange[] = [];
  for (const range of ranges) if (range.from < range.to && range.from >= (kept.at(-1)?.to ?? 0)) kept.push(range);
  return kept;
}
