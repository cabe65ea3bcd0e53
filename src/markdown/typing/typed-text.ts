/**
 * Keeps ordinary text on screen as it is typed, by escaping accidental marks (see `accidental-marks.ts`). Each keystroke decides
 * anew, so the backslashes go again if the text turns out to be code, a formula or an address. `keep-marks.ts` explains the examples.
 *
 *     '‸' "`a*b*c`" → '`a*b*c`‸'
 *     '‸' "$a*b*c$" → '$a*b*c$‸'
 *     '‸' "[a](b*c*d.org)" → '[a](b*c*d.org)‸'
 *     'un*believ*able‸' "!" → 'un*believ*able!‸'
 *     'a‸b‸c' Mod-i "de" → 'a*de‸*c'
 */
import { EditorState, StateEffect, StateField, Transaction } from '@codemirror/state';
import type { ChangeDesc, Extension, TransactionSpec } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { kindOf, nameOf } from '../node-kinds.ts';
import { blankLineAbove, maxRounds, protectionsOf } from './accidental-marks.ts';
import { mapEscapes } from './added-escapes.ts';
import { editOf, isEvent } from './key-edit.ts';
import { continuesWord, isParsed, nodeAround } from './nodes.ts';
import { Rewrite } from './rewrite.ts';
import { parsedNoteOf } from './syntax.ts';
import { typingState } from './typing-state.ts';

/** Holds distances from the cursor, because the rules may run on a copy of the note without its comments. */
const setProvisional = StateEffect.define<readonly number[]>();

/** The positions of the backslashes that further typing may remove. They become permanent when the cursor moves. */
const provisionalEscapes = StateField.define<readonly number[]>({
  create: () => [],
  update(before, transaction) {
    const { changes, effects, newDoc, newSelection, selection } = transaction;
    const { head } = newSelection.main;
    const distances = effects.find((effect) => effect.is(setProvisional))?.value;
    const isTyping = ['input.type', 'input.room', 'delete.backward'].some((event) => transaction.isUserEvent(event));
    const hasMoved = selection !== undefined && !isTyping && transaction.annotation(Transaction.remote) !== true;
    const positions = distances?.map((distance) => head - distance) ?? (hasMoved ? [] : mapEscapes(before, changes));
    return positions.filter((at) => at >= 0 && newDoc.sliceString(at, at + 1) === '\\');
  },
});

const filter = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged) return transaction;
  const rule = isEvent(transaction, /^input\.type$/) ? protectTyped(transaction) : followUp(transaction);
  return rule === null ? transaction : [transaction, rule];
});

/** Returns null if the keystroke needs no change. */
function protectTyped(transaction: Transaction): TransactionSpec | null {
  const { startState, changes } = transaction;
  const isFormatting = startState.field(typingState).styles.length > 0;
  if (continuesWord(transaction) || isFormatting || editOf(transaction)?.text.includes('\n') === true) return null;
  const typed = transaction.state;
  const rewrite = new Rewrite(typed, []);
  const provisional = typed.field(provisionalEscapes);
  // The text after a number can no longer change its meaning.
  const settled = provisional.filter((at) => at + 3 < rewrite.cursor && /^[.)] /.test(typed.sliceDoc(at + 1, at + 3)));
  rewrite.escapes = settled;
  rewrite.change(provisional.filter((at) => !settled.includes(at)).map((from) => ({ from, to: from + 1 })));
  for (let round = 0; round < maxRounds; round += 1) {
    const steps = rewrite.changes;
    const state = steps.empty ? typed : typed.update({ changes: steps, filter: false }).state;
    const range = state.doc.lineAt(rewrite.cursor);
    if (!isParsed(state, range.to)) return null;
    const back = changes.composeDesc(steps).invertedDesc;
    const isNew = (node: SyntaxNode): boolean => isBeingTyped(node, startState, back);
    const protections = protectionsOf(parsedNoteOf(state), { range, isNew, type: 'typed' });
    if (protections.length === 0) break;
    const added = rewrite.change(protections);
    const escapes = protections.filter(({ from, insert }) => insert === '\\' && from >= range.from);
    rewrite.escapes = [...rewrite.escapes, ...escapes.map(({ from }) => added.mapPos(from, -1))];
  }
  if (rewrite.changes.empty) return null;
  const effects = setProvisional.of(rewrite.escapes.map((at) => rewrite.cursor - at));
  return { changes: rewrite.changes, effects, sequential: true };
}

/** Whether the keystroke has created a node, or continues the typing that did. `back` maps positions to the `start` state. */
function isBeingTyped(node: SyntaxNode, start: EditorState, back: ChangeDesc): boolean {
  const from = back.mapPos(node.from, 1);
  const earlier = nodeAround(start, from, 1, [nameOf(node)]);
  if (earlier?.from !== from) return true;
  const { typed } = start.field(typingState);
  const distance = start.selection.main.head - earlier.to;
  return distance >= 0 && distance < (kindOf(node).place === 'mark' ? Math.min(1, typed) : typed);
}

/**
 * Backspace deletes a symbol along with its backslash, and Enter turns a line of dashes into a rule.
 *
 *     '‸' "a*b*c" Backspace Backspace → 'a\*b‸'
 *     'a⏎‸' "---" Enter → 'a⏎⏎---⏎‸'
 *     '> a⏎> ‸' "---" Enter → '> a⏎>⏎> ---⏎> ‸'
 */
function followUp(transaction: Transaction): TransactionSpec | null {
  const { startState: state } = transaction;
  const { head } = state.selection.main;
  const at = state.field(provisionalEscapes).find((each) => /^(?:.|-{3,})$/.test(state.sliceDoc(each + 1, head)));
  if (at === undefined) return null;
  const edit = editOf(transaction);
  const backslash = { from: at, to: at + 1 };
  if (edit?.event === 'delete.backward' && edit.from === at + 1) return { changes: backslash };
  const endsDashes =
    edit?.event === 'input' && edit.text.startsWith('\n') && head > at + 3 && head === state.doc.lineAt(at).to;
  return endsDashes ? { changes: [blankLineAbove(backslash, parsedNoteOf(state)), backslash] } : null;
}

/** Only for people's own typing. The words of a suggestion are Markdown already when it is accepted. */
export const keepTypedText: Extension = [provisionalEscapes, filter];
