/** Gives the typing rules a syntax tree. They cannot ask `@codemirror/language` for it, because that package loads the editor's view. */
import { Facet, type EditorState, type Extension } from '@codemirror/state';
import { Tree } from '@lezer/common';
import { ParsedNote } from '../parsed-note.ts';

export const treeSource = Facet.define<(state: EditorState) => Tree>();

/** Provides the filters that an editor applies to typing, so that a command can type into a copy of the note. */
export const typingFilters = Facet.define<Extension>();

export const syntaxTree = (state: EditorState): Tree => state.facet(treeSource)[0]?.(state) ?? Tree.empty;

const parsedNotes = new WeakMap<EditorState, ParsedNote>();

/** Returns the text of the editor with its syntax tree. In a long note, the tree may end some screens below the visible part. */
export function parsedNoteOf(state: EditorState): ParsedNote {
  const note = parsedNotes.get(state) ?? new ParsedNote(syntaxTree(state), state.doc);
  parsedNotes.set(state, note);
  return note;
}
