/** Remembers what the text itself cannot tell about the next key. Moving the cursor forgets it. */
import { StateEffect, StateField, Transaction } from '@codemirror/state';
import type { EditorState } from '@codemirror/state';

interface Typing {
  /** The pending styles, which the next letter gets, by their marks. Markdown has no bold text that is empty or ends with a space. */
  readonly styles: readonly string[];
  /** The number of characters before the cursor that were typed in a row, and not rewritten. */
  readonly typed: number;
}

export const setStyles = StateEffect.define<readonly string[]>();

const nothing: Typing = { styles: [], typed: 0 };

export const typingState = StateField.define<Typing>({
  create: () => nothing,
  update(typing, transaction) {
    const { changes, docChanged, effects, selection } = transaction;
    const styles = effects.find((effect) => effect.is(setStyles))?.value;
    if (styles !== undefined) return { styles, typed: 0 };
    if (transaction.annotation(Transaction.remote) === true || (!docChanged && selection === undefined)) return typing;
    if (!transaction.isUserEvent('input.type') && !transaction.isUserEvent('delete.backward')) return nothing;
    return { styles: [], typed: Math.max(0, typing.typed + changes.newLength - changes.length) };
  },
});

/**
 * A person who has just typed a mark is writing Markdown, and the keys leave that mark alone.
 *
 *     '‸' "**a**" Backspace → '**a*‸'
 *     '**a**‸' Backspace → '‸'
 */
export function isJustTyped(state: EditorState, position: number): boolean {
  const { empty, head } = state.selection.main;
  return empty && position === head && state.field(typingState).typed > 0;
}
