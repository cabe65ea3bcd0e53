/** State that affects the next keystroke, but cannot be derived from the text. Moving the cursor resets it. */
import { StateEffect, StateField, Transaction } from '@codemirror/state';
import type { EditorState } from '@codemirror/state';

interface Typing {
  /**
   * The marks of the styles to apply to the next character. Markdown cannot express bold text that is empty or ends in
   * a space.
   */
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
 * A user who has just typed a mark is writing raw Markdown, so the rules leave that mark alone.
 *
 *     '‸' "**a**" Backspace → '**a*‸'
 *     '**a**‸' Backspace → '‸'
 */
export function isJustTyped(state: EditorState, position: number): boolean {
  const { empty, head } = state.selection.main;
  return empty && position === head && state.field(typingState).typed > 0;
}
