/** The open note's merge warnings. They aren't stored in the text, so the member supplies them. */
import { StateEffect, StateField } from '@codemirror/state';
import type { DoubtLine } from '../../../src/api/contract.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/** A merge warning, with its range in the editor. */
export interface WarningCard extends TextRange {
  /** Never collides with a thread's key. */
  readonly key: string;
  readonly warning: DoubtLine;
}

export const showWarnings = StateEffect.define<readonly WarningCard[]>();

/** The ranges are mapped through edits until the member sends a new list. */
export const warningsField = StateField.define<readonly WarningCard[]>({
  create: () => [],
  update(cards, { effects, changes }) {
    const shown = effects.find((effect) => effect.is(showWarnings));
    if (shown !== undefined) return shown.value;
    if (cards.length === 0 || changes.empty) return cards;
    return cards
      .map((card) => ({ ...card, from: changes.mapPos(card.from, 1), to: changes.mapPos(card.to, -1) }))
      .filter(({ from, to }) => from < to);
  },
});
