import { StateField, Transaction } from '@codemirror/state';

/**
 * True from the moment at which someone else removes the row or column with the cursor, until the person moves it or types. The cursor
 * is then in a cell that the person has not chosen, so a menu that was open must not remove that one too.
 */
export const hasLostCell = StateField.define<boolean>({
  create: () => false,
  update(hasLost, transaction) {
    const { startState, changes, docChanged, selection } = transaction;
    if (transaction.annotation(Transaction.remote) !== true) return hasLost && !docChanged && selection === undefined;
    const { head } = startState.selection.main;
    let removesCell = false;
    changes.iterChangedRanges((from, to) => {
      removesCell ||= from <= head && head <= to && startState.sliceDoc(from, to).includes('|');
    });
    return hasLost || removesCell;
  },
});
