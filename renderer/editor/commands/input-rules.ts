/** Input rules: typed symbols that do more than insert themselves. See `keep-marks.ts` for the notation of the examples. */
import { ChangeSet, EditorState, StateEffect, StateField, Transaction } from '@codemirror/state';
import type { ChangeSpec, Extension, TransactionSpec } from '@codemirror/state';
import { frameAt } from '../../../src/markdown/typing/frames.ts';
import { inlineTexts, nestedParts, expandToAtomicSpans } from '../../../src/markdown/typing/inline-text.ts';
import { editOf, type KeyEdit } from '../../../src/markdown/typing/key-edit.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { contains, isInCode, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { addressOf, pairsAt, innerRangeOf } from '../../../src/markdown/typing/pairs.ts';
import { apart, splitAtMarks, trimRange } from './styles.ts';

/** The typing rules ignore this event, while autocompletion treats it as typing. */
const typedEvent = 'input.type.signs';

interface WrappingSign {
  readonly close: string;
  /** The longest run of this symbol that is still a valid mark. */
  readonly most: number;
  /** Whether the symbol can also start ordinary text, as in `$5`. */
  readonly isAlsoText?: boolean;
  /** Whether the wrapped text is code or a formula, in which other marks would be visible. */
  readonly isSource?: boolean;
}

const wrappingSigns = new Map<string, WrappingSign>([
  ['*', { close: '*', most: 3 }],
  ['_', { close: '_', most: 3 }],
  ['`', { close: '`', most: 1, isSource: true }],
  ['~', { close: '~', most: 2, isAlsoText: true }],
  ['=', { close: '=', most: 2, isAlsoText: true }],
  ['%', { close: '%', most: 2, isAlsoText: true }],
  ['$', { close: '$', most: 2, isAlsoText: true, isSource: true }],
  ['[', { close: ']', most: 2, isAlsoText: true }],
  ['【', { close: '】', most: 2, isAlsoText: true }],
]);

const setWrapped = StateEffect.define<string>();

/** The symbols that the latest keystrokes wrapped around the selection. */
const wrapped = StateField.define<string>({
  create: () => '',
  update(signs, transaction) {
    const effect = transaction.effects.find((each) => each.is(setWrapped));
    if (effect !== undefined) return effect.value;
    const isOwnStep = transaction.docChanged || transaction.selection !== undefined;
    return isOwnStep && transaction.annotation(Transaction.remote) !== true ? '' : signs;
  },
});

const filter = EditorState.transactionFilter.of((transaction) => {
  const edit = editOf(transaction);
  if (edit?.event !== 'input.type') return transaction;
  const { startState: state } = transaction;
  const { from, to } = state.selection.main;
  if (edit.from !== from || edit.to !== to) return transaction;
  const rule =
    from < to
      ? (wrapping(state, edit) ?? textAfterSign(state, edit))
      : (task(state, edit) ?? linkBrackets(transaction, edit));
  return rule === null ? transaction : { scrollIntoView: true, ...rule };
});

/**
 * Typing a mark over a selection wraps the text of each line in it.
 *
 *     'a ‸b‸' "**" → 'a **‸b‸**'
 *     'a ‸b‸' "[[" → 'a [[‸b‸]]'
 *     'a ‸b‸' "【【" → 'a [[‸b‸]]'
 *     'a ‸b‸' Compose:"【【" → 'a [[‸b‸]]'
 *     'a ‸b‸' Compose:"【" Compose:"【" → 'a [[‸b‸]]'
 *     '- ‸a⏎- b‸' "~~" → '- ~~‸a~~⏎- ~~b‸~~'
 *     '‸a ![b](x.png) c‸' "`" → '`‸a` ![b](x.png) `c‸`'
 *     '$a‸+‸b$' "*" → '$a*‸b$'
 */
function wrapping(state: EditorState, edit: KeyEdit): TransactionSpec | null {
  const sign = wrappingSigns.get(edit.text);
  const before = state.field(wrapped);
  const signs = before.startsWith(edit.text) ? before + edit.text : edit.text;
  if (sign === undefined || (signs === edit.text && isInSource(state, edit))) return null;
  if (signs.length > sign.most) return { effects: setWrapped.of(before) };
  const { from, to } = edit;
  const texts = inlineTexts(state, edit).flatMap((part) => {
    const pairs = pairsAt(state, part);
    const whole = expandToAtomicSpans(part, pairs);
    const others = pairs.filter(({ open }) => !open.startsWith(edit.text));
    const parts = sign.isSource === true ? splitAtMarks(whole, others) : nestedParts(whole, pairs);
    return parts.map((text) => trimRange(state.doc, text.from, text.to));
  });
  const marks = apart(texts).flatMap((text) => [
    { from: text.from, insert: edit.text },
    { from: text.to, insert: sign.close },
  ]);
  const first = marks[0];
  const last = marks.at(-1);
  if (first === undefined || last === undefined) return null;
  const changes = state.changes(signs === '【【' ? marks.map((mark) => asLinkBrackets(state, mark)) : marks);
  const anchor = changes.mapPos(Math.max(from, first.from), 1);
  const head = changes.mapPos(Math.min(to, last.from), -1);
  return { changes, selection: { anchor, head }, effects: setWrapped.of(signs), userEvent: 'input.format' };
}

/**
 * Turns a second `【` or `】`, and the first one beside it, into the brackets of a link.
 *
 *     '- ‸a⏎- b‸' "【【" → '- [[‸a]]⏎- [[b‸]]'
 *     '‸【a】‸' "【【" → '[[‸【a】‸]]'
 */
function asLinkBrackets(state: EditorState, mark: { readonly from: number; readonly insert: string }): ChangeSpec {
  const isOpening = mark.insert === '【';
  const outsideFirst = isOpening ? [mark.from - 1, mark.from] : [mark.from, mark.from - 1];
  const from = outsideFirst.find((at) => state.sliceDoc(at, at + 1) === mark.insert);
  return from === undefined ? mark : { from, to: from + 1, insert: isOpening ? '[[' : ']]' };
}

/** Whether the range is in code, a formula or a URL, where symbols are literal. */
function isInSource(state: EditorState, range: KeyEdit): boolean {
  const sources = pairsAt(state, range).flatMap((pair) =>
    pair.kind === 'code' || pair.kind === 'unit' ? innerRangeOf(pair) : (addressOf(pair) ?? []),
  );
  const address = nodeAround(state, range.from, 1, ['URL']);
  const isPartOfAddress = address !== null && contains(address, range) && !contains(range, address);
  return isPartOfAddress || isInCode(state, range.from) || sources.some((source) => contains(source, range));
}

/**
 * Typing text after a single symbol shows that the user meant to replace the selection, not wrap it.
 *
 *     'costs ‸five‸.' "$5" → 'costs $5‸.'
 *     '‸a‸' "[b]" → '[b]‸'
 */
function textAfterSign(state: EditorState, { from, to, text }: KeyEdit): TransactionSpec | null {
  const open = state.field(wrapped);
  const sign = wrappingSigns.get(open);
  if (sign?.isAlsoText !== true) return null;
  const isOnePlainText =
    !/[\n|]/.test(state.sliceDoc(from, to)) &&
    pairsAt(state, { from, to }).every((pair) => contains(innerRangeOf(pair), { from, to }));
  if (!isOnePlainText || state.sliceDoc(from - 1, from) !== open || state.sliceDoc(to, to + 1) !== sign.close)
    return null;
  return {
    changes: { from, to: to + 1, insert: text },
    selection: { anchor: from + text.length },
    userEvent: typedEvent,
  };
}

/**
 * Typing a checkbox at the start of a line creates a task. Undo restores the brackets.
 *
 *     '‸' "[] a" → '- [ ] a‸'
 *     '1. ‸' "[] " → '1. [ ] ‸'
 *     '> ‸' "【】 " → '> - [ ] ‸'
 *     '‸' "[x] " → '- [x] ‸'
 *     'a ‸' "[] " → 'a [] ‸'
 */
function task(state: EditorState, { from, text }: KeyEdit): TransactionSpec | null {
  if (text !== ' ' || !/[\]】]/.test(state.sliceDoc(Math.max(0, from - 1), from))) return null;
  const { marker, box, heading, textFrom } = lineMarksAt(state, from);
  const [typed, tick] = /^(?:\[([xX ]?)\]|【】)$/.exec(state.sliceDoc(textFrom, from)) ?? [];
  if (typed === undefined || heading !== '' || frameAt(state, from) !== null || isInCode(state, from)) return null;
  const start = textFrom - box.length;
  const insert = `${marker === '' ? '- ' : ''}[${tick === undefined || tick === '' ? ' ' : tick}] `;
  return {
    changes: { from: start, to: from, insert },
    selection: { anchor: start + insert.length },
    userEvent: 'input.line',
  };
}

/**
 * With a Chinese IME, the bracket keys type `【` and `】`. Two in a row become link brackets.
 *
 *     '见‸' "【【计划】】" → '见[[计划]]‸'
 *     '‸' "【通知】" → '【通知】‸'
 */
function linkBrackets(
  { startState: state, changes, newDoc }: Transaction,
  { from, text }: KeyEdit,
): TransactionSpec | null {
  if (!/[【】]/.test(text) || isInCode(state, from) || nodeAround(state, from, 0, ['InlineCode']) !== null) return null;
  const head = from + text.length;
  const line = newDoc.lineAt(head);
  const link = [...line.text.matchAll(/(?:【【|\[\[)[^【】[\]]*(?:】】)?/g)].find(
    ({ 0: found, index }) => line.from + index < head && head <= line.from + index + found.length,
  );
  const brackets = [...(link?.[0].matchAll(/【【|】】/g) ?? [])].map(({ 0: found, index }): ChangeSpec => {
    const at = line.from + (link?.index ?? 0) + index;
    return { from: at, to: at + 2, insert: found === '【【' ? '[[' : ']]' };
  });
  if (brackets.length === 0) return null;
  return {
    changes: changes.compose(ChangeSet.of(brackets, newDoc.length)),
    selection: { anchor: head },
    userEvent: typedEvent,
  };
}

export const inputRules: Extension = [wrapped, filter];
