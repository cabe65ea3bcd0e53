/** The places of the open note where a merge has guessed. The member lists them, because they are not in the text. */
import { StateEffect, StateField } from '@codemirror/state';
import type { DoubtLine } from '../../../src/api/contract.ts';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';

/** A doubt as the window shows it. The range is its place in the editor. */
export interface DoubtCard extends SourceRange {
  /** Differs from the key of every thread. */
  readonly key: string;
  readonly doubt: DoubtLine;
}

export const showDoubts = StateEffect.define<readonly DoubtCard[]>();

/** The places follow the text until the member lists them again. */
export const doubtsField = StateField.define<readonly DoubtCard[]>({
  create: () => [],
  update(cards, { effects, changes }) {
    const shown = effects.find((effect) => effect.is(showDoubts));
    if (shown !== undefined) return shown.value;
    if (cards.length === 0 || changes.empty) return cards;
    return cards
      .map((card) => ({ ...card, from: changes.mapPos(card.from, 1), to: changes.mapPos(card.to, -1) }))
      .filter(({ from, to }) => from < to);
  },
});
