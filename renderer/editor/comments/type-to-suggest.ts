/**
 * A reviewer cannot change the text, so an attempt to edit it opens the suggestion field, with the same selection. The field takes
 * the focus before the browser acts on the key, which therefore types, deletes or pastes there.
 */
import type { Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import { hasModKey } from '../../ui/input/shortcuts.ts';
import { clamp } from '../../../src/notes/typing/nodes.ts';
import { beginSuggestion } from './commands.ts';
import { wordsAt } from './suggested-passages.ts';
import { activate, activeField, draftsField } from './threads.ts';

/** `onRefused`: the text at the cursor takes no suggestion. */
export function typeToSuggest(onRefused: () => void): Extension {
  return ViewPlugin.define((view) => {
    const listening = new AbortController();
    const options = { signal: listening.signal, capture: true };
    const redirect = (event: Event): void => {
      if (event.target !== view.contentDOM) return;
      // CodeMirror would cancel the key.
      event.stopPropagation();
      if (openField(view)) return;
      event.preventDefault();
      onRefused();
    };
    view.dom.addEventListener('keydown', (event) => void (isEditingKey(event) && redirect(event)), options);
    // Dictation and the emoji picker insert text without a key.
    view.dom.addEventListener(
      'beforeinput',
      (event) => void (event.inputType === 'insertText' && redirect(event)),
      options,
    );
    return { destroy: () => listening.abort() };
  });
}

function isEditingKey(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, altKey } = event;
  if (['Backspace', 'Delete', 'Dead', 'Process'].includes(key)) return true;
  return hasModKey(event) ? /^[vx]$/i.test(key) : key.length === 1 && !ctrlKey && !metaKey && !altKey;
}

function openField(view: EditorView): boolean {
  const { from, to } = view.state.selection.main;
  if (!beginSuggestion(view)) return false;
  const { state } = view;
  const draft = state.field(draftsField).find(({ key }) => key === state.field(activeField));
  if (draft === undefined) return false;
  const inField = (position: number): number => wordsAt(state, { from: draft.from, to: clamp(position, draft) }).length;
  const selection = { from: inField(from), to: inField(to) };
  view.dispatch({ effects: activate.of({ key: draft.key, wantsFocus: true, selection }) });
  return true;
}
