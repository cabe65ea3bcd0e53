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
import { continuesWord, isInUnclosedProperties, isParsed, nodeAround } from './nodes.ts';
import { Rewrite } from './rewrite.ts';
import { parsedNoteOf, syntaxTree } from './syntax.ts';
import { isJustTyped, typingState } from './typing-state.ts';

/** What further typing may still change. All of it becomes permanent when the cursor moves. */
interface Provisional {
  /** The positions of the added backslashes. */
  readonly escapes: readonly number[];
  /** The positions of the last characters of newly typed pairs, which the text after them can show to be accidental. */
  readonly closings: readonly number[];
}

const nothing: Provisional = { escapes: [], closings: [] };

/** Holds positions relative to the cursor, because the rules may run on a copy of the note without its comments. */
const setProvisional = StateEffect.define<Provisional>();

const mapped = ({ escapes, closings }: Provisional, map: (positions: readonly number[]) => number[]): Provisional => ({
  escapes: map(escapes),
  closings: map(closings),
});

const provisionalField = StateField.define<Provisional>({
  create: () => nothing,
  update(before, transaction) {
    const { changes, effects, newDoc, newSelection, selection } = transaction;
    const relative = effects.find((effect) => effect.is(setProvisional))?.value;
    if (relative !== undefined) return mapped(relative, (all) => all.map((at) => at + newSelection.main.head));
    const isTyping = ['input.type', 'input.room', 'delete.backward'].some((event) => transaction.isUserEvent(event));
    const hasMoved = selection !== undefined && !isTyping && transaction.annotation(Transaction.remote) !== true;
    if (hasMoved) return nothing;
    // Only the cursor's line is decided anew, and a colleague may have split it.
    const { from } = newDoc.lineAt(newSelection.main.head);
    return mapped(before, (all) => mapEscapes(all, changes).filter((at) => at >= from));
  },
});

const escapesIn = (state: EditorState): number[] =>
  state.field(provisionalField).escapes.filter((at) => at >= 0 && state.sliceDoc(at, at + 1) === '\\');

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
  if (isInUnclosedProperties(startState, startState.selection.main.head)) return null;
  const typed = transaction.state;
  const rewrite = new Rewrite(typed, []);
  const provisional = escapesIn(typed);
  // The text after a number can no longer change its meaning.
  const settled = provisional.filter((at) => at + 3 < rewrite.cursor && /^[.)] /.test(typed.sliceDoc(at + 1, at + 3)));
  rewrite.escapes = settled;
  rewrite.change(provisional.filter((at) => !settled.includes(at)).map((from) => ({ from, to: from + 1 })));
  let closings: number[] = [];
  for (let round = 0; round < maxRounds; round += 1) {
    const steps = rewrite.changes;
    const state = steps.empty ? typed : typed.update({ changes: steps, filter: false }).state;
    const range = state.doc.lineAt(rewrite.cursor);
    if (!isParsed(state, range.to)) return null;
    const back = changes.composeDesc(steps).invertedDesc;
    closings = [];
    const isNew = (node: SyntaxNode): boolean => {
      const isTyped = isBeingTyped(node, startState, back);
      if (isTyped && kindOf(node).place === 'inline' && node.to + 1 >= rewrite.cursor) closings.push(node.to - 1);
      return isTyped;
    };
    const protections = protectionsOf(parsedNoteOf(state), { range, isNew, type: 'typed' }).filter(
      ({ from }) => !isMarkOfOldStyle(from, startState, back),
    );
    if (protections.length === 0) break;
    const added = rewrite.change(protections);
    const escapes = protections.filter(({ from, insert }) => insert === '\\' && from >= range.from);
    rewrite.escapes = [...rewrite.escapes, ...escapes.map(({ from }) => added.mapPos(from, -1))];
  }
  if (rewrite.changes.empty && closings.length === 0) return null;
  const relative = mapped({ escapes: rewrite.escapes, closings }, (all) => all.map((at) => at - rewrite.cursor));
  return { changes: rewrite.changes, effects: setProvisional.of(relative), sequential: true };
}

/** Whether the keystroke has created a node, or continues the typing that did. `back` maps positions to the `start` state. */
function isBeingTyped(node: SyntaxNode, start: EditorState, back: ChangeDesc): boolean {
  const from = back.mapPos(node.from, 1);
  const earlier = nodeAround(start, from, 1, [nameOf(node)]);
  if (earlier?.from !== from) return true;
  // A line's mark is judged until the first character after its space.
  if (kindOf(node).place === 'mark') return isJustTyped(start, earlier.to) || isJustTyped(start, earlier.to + 1);
  return start.field(provisionalField).closings.includes(earlier.to - 1);
}

/** A stray star can take its partner from the bold text around it, which must keep that mark. */
function isMarkOfOldStyle(at: number, start: EditorState, back: ChangeDesc): boolean {
  const from = back.mapPos(at, 1);
  const { name, parent } = syntaxTree(start).resolveInner(from, 1);
  if (name !== 'EmphasisMark' || parent === null || back.mapPos(at + 1, -1) <= from) return false;
  return !start.field(provisionalField).closings.includes(parent.to - 1);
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
  const at = escapesIn(state).find((each) => /^(?:.|-{3,})$/.test(state.sliceDoc(each + 1, head)));
  if (at === undefined) return null;
  const edit = editOf(transaction);
  const backslash = { from: at, to: at + 1 };
  if (edit?.event === 'delete.backward' && edit.from === at + 1) return { changes: backslash };
  const endsDashes =
    edit?.event === 'input' && edit.text.startsWith('\n') && head > at + 3 && head === state.doc.lineAt(at).to;
  return endsDashes ? { changes: [blankLineAbove(backslash, parsedNoteOf(state)), backslash] } : null;
}

/** Only for people's own typing. The words of a suggestion are Markdown already when it is accepted. */
export const keepTypedText: Extension = [provisionalField, filter];
