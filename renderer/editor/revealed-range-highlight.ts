/** Highlights a search result until the user types or moves the cursor. */
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension, StateEffectType } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { DecorationSet } from '@codemirror/view';
import type { TextRange } from '../../src/notes/text/text-range.ts';

export const setRevealedRange: StateEffectType<TextRange> = StateEffect.define();

const mark = Decoration.mark({ class: 'cm-found-text' });

const foundField = StateField.define<TextRange | null>({
  create: () => null,
  update(shown, transaction) {
    const found = transaction.effects.find((effect) => effect.is(setRevealedRange))?.value;
    if (found !== undefined) return found;
    // Remote changes have no user event.
    if (shown === null || ['select', 'input', 'delete'].some((event) => transaction.isUserEvent(event))) return null;
    const { changes, docChanged } = transaction;
    return docChanged ? { from: changes.mapPos(shown.from, 1), to: changes.mapPos(shown.to, -1) } : shown;
  },
  provide: (field) => EditorView.decorations.from(field, marksOf),
});

function marksOf(found: TextRange | null): DecorationSet {
  return found !== null && found.from < found.to ? Decoration.set(mark.range(found.from, found.to)) : Decoration.none;
}

/** Returns the revealed position if its range is empty, or null otherwise. */
export function revealedPosition(state: EditorState): number | null {
  const found = state.field(foundField);
  return found !== null && found.from === found.to ? found.to : null;
}

export const revealedRangeHighlight: Extension = foundField;
