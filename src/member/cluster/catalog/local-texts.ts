import { Text } from '@codemirror/state';
import type { SearchableNote } from '../../../notes/search/search-notes.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { Documents } from '../editing/documents.ts';

export interface TextSources {
  readonly notes: Pick<NotesState, 'texts'>;
  readonly documents: Pick<Documents, 'local' | 'arrivingNotes'>;
}

/** Work on all notes pauses after this time, so that heartbeats and keystrokes do not wait. */
export const sliceMs = 5;

/** Returns all notes with their drafts and waiting changes, last changed first. Later edits do not change the result. */
export function localTexts({ notes, documents }: TextSources): SearchableNote[] {
  const arriving = documents.arrivingNotes().map((note) => ({ note, title: '', text: Text.empty }));
  const texts: SearchableNote[] = [];
  for (const each of [...arriving.reverse(), ...notes.texts()]) {
    const local = documents.local(each.note);
    if (local === null) texts.push(each);
    else if (!local.isDeleted) texts.push({ note: each.note, title: local.title ?? each.title, text: local.text });
  }
  return texts;
}
