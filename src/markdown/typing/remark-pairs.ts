/**
 * Closes a remark as soon as it is opened, because an unpaired mark pauses the note for all visitors. `fences.ts` does
 * this at the start of a line, and `keep-marks.ts` explains the examples.
 */
import { EditorState, Facet } from '@codemirror/state';
import type { Extension, TransactionSpec } from '@codemirror/state';
import { runToCompletion } from '../../notes/text/run-to-completion.ts';
import { readRemarks } from '../remarks.ts';
import { editOf } from './key-edit.ts';
import { lineMarksAt } from './line-marks.ts';
import { isInCode, isLiteralAt, nodeAround } from './nodes.ts';
import { isRemark, pairsAt, innerRangeOf } from './pairs.ts';

/** Set to false for visitors, who cannot add remarks. */
export const closesRemarks = Facet.define<boolean, boolean>({ combine: (values) => !values.includes(false) });

/**
 *     'a ‸' "%%b" → 'a %%b‸%%'
 *     'a ‸ c' "<!--b" → 'a <!--b‸--> c'
 *     'a ‸' "%%" Backspace → 'a ‸'
 *     'a ‸ %%c%%' "%%b%%" → 'a %%b%%‸ %%c%%'
 *     'a %%b‸' "%%" → 'a %%b%%‸'
 *     'a ‸' "`%%`" → 'a `%%`‸'
 */
export const closeRemarks: Extension = EditorState.transactionFilter.of((transaction) => {
  const edit = editOf(transaction);
  const { startState: state } = transaction;
  if (edit?.event !== 'input.type' || edit.from !== edit.to || !/^[%-]$/.test(edit.text)) return transaction;
  const { textFrom } = lineMarksAt(state, edit.from);
  const typed = state.sliceDoc(textFrom, edit.from) + edit.text;
  const open = /(?<=\S\s*)(?<!\\)(?:%%|<!--)$/.exec(typed)?.[0];
  if (open === undefined || !state.facet(closesRemarks)) return transaction;
  const from = edit.from + edit.text.length - open.length;
  if (!canOpenRemark(state, from, typed)) return transaction;
  const close = open === '%%' ? open : '-->';
  const rule = (open === '%%' ? closeEarlierPair(state, edit.from) : null) ?? {
    changes: { from: edit.from, insert: edit.text + close },
    selection: { anchor: edit.from + edit.text.length },
  };
  return { ...rule, userEvent: 'input.type.signs', scrollIntoView: true };
});

/** False in code, even unfinished, in another remark, and if the mark may be the partner that another one lacks. */
function canOpenRemark(state: EditorState, from: number, lineSoFar: string): boolean {
  if (isInCode(state, from) || isLiteralAt(state, from + 1)) return false;
  if (nodeAround(state, from, 1, ['Comment', 'NoteLink']) !== null) return false;
  if (lineSoFar.replace(/\\.|(`+).*?\1/g, '').includes('`')) return false;
  const { unclearAt } = runToCompletion(readRemarks(state.doc.toString()));
  return unclearAt === null;
}

/**
 * Someone who types one mark before existing text and one after it means them as a pair.
 *
 *     'a %%%%b‸' "%%" → 'a %%b%%‸'
 */
function closeEarlierPair(state: EditorState, at: number): TransactionSpec | null {
  const from = nodeAround(state, at, -1, ['Paragraph', 'Task'])?.from ?? state.doc.lineAt(at).from;
  const earlier = pairsAt(state, { from, to: at }).findLast((pair) => isRemark(pair) && pair.to < at);
  if (earlier?.open !== '%%' || innerRangeOf(earlier).from < innerRangeOf(earlier).to) return null;
  const changes = state.changes([
    { from: innerRangeOf(earlier).to, to: earlier.to },
    { from: at, insert: '%' },
  ]);
  return { changes, selection: { anchor: changes.mapPos(at, 1) } };
}
