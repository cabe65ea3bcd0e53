/**
 * Tracks the backslashes that the typing rules have added in the cursor's line, so that they can remove them again. Those that
 * people wrote are never removed.
 */
import { MapMode, StateEffect, StateField } from '@codemirror/state';
import type { ChangeDesc } from '@codemirror/state';

export const mapEscapes = (positions: readonly number[], changes: ChangeDesc): number[] =>
  positions.flatMap((at) => changes.mapPos(at, 1, MapMode.TrackAfter) ?? []);

export const setEscapes = StateEffect.define<readonly number[]>({ map: mapEscapes });

export const addedEscapes = StateField.define<readonly number[]>({
  create: () => [],
  update(before, transaction) {
    const positions =
      transaction.effects.find((effect) => effect.is(setEscapes))?.value ?? mapEscapes(before, transaction.changes);
    if (positions.length === 0) return positions;
    const { from, text } = transaction.newDoc.lineAt(transaction.newSelection.main.head);
    return positions.filter((at) => text[at - from] === '\\');
  },
});
