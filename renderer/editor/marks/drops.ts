/** Applies the typing rules to dropped text. */
import { EditorState, Prec } from '@codemirror/state';
import type { ChangeSpec, Extension, Transaction } from '@codemirror/state';
import { isEvent } from '../../../src/markdown/typing/key-edit.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { visiblePosition } from './folds.ts';

interface Drop {
  readonly at: number;
  readonly text: string;
  /** The text that was dragged away. */
  readonly source: TextRange | null;
}

/** The typing rules handle one range at a time, so a move is split into a deletion and a drop. */
const inTwoSteps = EditorState.transactionFilter.of((transaction) => {
  const drop = isEvent(transaction, /^move\.drop$/) ? dropOf(transaction) : null;
  if (drop === null) return transaction;
  const { at, text, source } = drop;
  if (source === null || (source.from <= at && at <= source.to)) return [];
  const removal = transaction.startState.update({ changes: source, userEvent: 'delete.selection' });
  if (!removal.docChanged) return { effects: removal.effects };
  const from = removal.changes.mapPos(at);
  const insertion = removal.state.update({
    changes: { from, insert: text },
    selection: { anchor: from, head: from + text.length },
    userEvent: 'input.drop',
  });
  const changes = removal.changes.compose(insertion.changes);
  return { changes, selection: insertion.newSelection, userEvent: 'move.drop' };
});

/** Redirects a drop after a fold's `…` to the end of its heading. */
const beforeFolds = EditorState.transactionFilter.of((transaction) => {
  const drop = isEvent(transaction, /^(?:move|input)\.drop$/) ? dropOf(transaction) : null;
  const at = drop === null ? null : visiblePosition(transaction.startState, drop.at);
  if (drop === null || at === null || at === drop.at) return transaction;
  const specs: ChangeSpec = [drop.source ?? [], { from: at, insert: drop.text }];
  const changes = transaction.startState.changes(specs);
  const selection = { anchor: changes.mapPos(at, -1), head: changes.mapPos(at, 1) };
  return { changes, selection, userEvent: drop.source === null ? 'input.drop' : 'move.drop' };
});

function dropOf({ changes }: Transaction): Drop | null {
  let source: TextRange | null = null;
  const insertions: Omit<Drop, 'source'>[] = [];
  changes.iterChanges((from, to, _from, _to, inserted) => {
    if (from < to) source = { from, to };
    if (inserted.length > 0) insertions.push({ at: from, text: inserted.toString() });
  }, true);
  const [insertion] = insertions;
  return insertion === undefined ? null : { ...insertion, source };
}

/** Filters with a lower precedence run earlier. */
export const drops: Extension = [inTwoSteps, Prec.lowest(beforeFolds)];
