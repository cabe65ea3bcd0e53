import type { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { lastPassage, setLastPassage } from '../paste/references/copied-passage.ts';
import { SelectedPart } from './selected-part.ts';
import { withShownNumbers } from './shown-numbers.ts';

/**
 * Returns the selection as Markdown that reads the same on its own: with the numbers that the note shows, without the
 * indentation of the lists around it, and with the definitions of its footnotes and links.
 */
export function copySelectedMarkdown(state: EditorState): string {
  const part = SelectedPart.of(state);
  const items = part.nodes.filter(({ name }) => name === 'ListItem');
  const { from, to } = state.selection.main;
  const filters = state.facet(EditorView.clipboardOutputFilter);
  const copied = filters.reduce((text, filter) => filter(text, state), state.sliceDoc(from, to));
  const passage = lastPassage();
  const body = items.length > 0 ? outdented(withShownNumbers(copied, part, items)) : copied;
  const text = passage?.definitions ? `${body.trimEnd()}\n\n${passage.definitions}` : body;
  setLastPassage(passage && { ...passage, text, definitions: '' });
  return text;
}

/** Indented by four spaces, a list would be read as code. */
function outdented(text: string): string {
  const [indent = ''] = /^[ \t]*/.exec(text) ?? [];
  return text.replace(new RegExp(`^[ \\t]{0,${indent.length}}`, 'gm'), '');
}
