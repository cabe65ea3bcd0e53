import { Transaction } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';

/** The raw change requested by a keystroke, before any rules apply: `text` replaces the range. */
export interface KeyEdit extends TextRange {
  readonly text: string;
  /** The user event of CodeMirror, such as `input.type` or `delete.backward`. */
  readonly event: string;
}

/**
 * The user events that the typing rules apply to. Excludes commands that change marks deliberately, and IME
 * composition, which would be cancelled if its text moved.
 */
export const textEvents = /^(?:input(?:\.type|\.paste|\.drop)?|delete\.\w+)$/;

/** Unlike `isUserEvent`, this tests the whole name of the event. */
export const isEvent = (transaction: Transaction, names: RegExp): boolean =>
  names.test(transaction.annotation(Transaction.userEvent) ?? '');

/** Returns null unless the transaction is a user edit that replaces a single range. */
export function editOf(transaction: Transaction): KeyEdit | null {
  const event = transaction.annotation(Transaction.userEvent) ?? '';
  if (!transaction.docChanged || !textEvents.test(event)) return null;
  const edits: KeyEdit[] = [];
  transaction.changes.iterChanges((from, to, _from, _to, text) =>
    edits.push({ from, to, text: text.toString(), event }),
  );
  return edits.length === 1 ? (edits[0] ?? null) : null;
}

export const hasLineBreak = (text: string): boolean => text.includes('\n') || text === '<br>';
