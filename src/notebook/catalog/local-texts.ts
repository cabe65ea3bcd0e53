import { Text } from '@codemirror/state';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { Documents } from '../editing/documents.ts';

export interface TextSources {
  readonly notes: Pick<NotesState, 'texts'>;
  readonly documents: Pick<Documents, 'local' | 'arrivingNotes'>;
}

/** How long a scan of all notes runs before yielding, so that it does not delay heartbeats or keystrokes. */
export const sliceMs = 5;

/** Returns a snapshot of all notes, including drafts and pending changes, most recently changed first. */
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
