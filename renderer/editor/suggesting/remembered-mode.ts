/** Keeps a note in suggesting mode across reloads and restarts, so that the next keystroke can't edit it by accident. */
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { groupKey, remember, remembered } from '../../ui/window-memory.ts';
import { isSuggesting, modeField } from './mode-state.ts';

const key = 'suggesting';
const maxNotes = 1_000;

export function rememberMode(note: string): Extension {
  return [
    notesInSuggestingMode().includes(note) ? modeField.init(() => true) : [],
    EditorView.updateListener.of(({ startState, state }) => {
      if (isSuggesting(state) === isSuggesting(startState)) return;
      const others = notesInSuggestingMode().filter((other) => other !== note);
      remember(groupKey(key), isSuggesting(state) ? [...others, note].slice(-maxNotes) : others);
    }),
  ];
}

function notesInSuggestingMode(): readonly unknown[] {
  const notes = remembered(groupKey(key));
  return Array.isArray(notes) ? notes : [];
}
