/** Creates and opens notes. Keystrokes typed while the member is still creating a note are buffered for it. */
import { isWithin } from '../../src/markdown/tags/tag-names.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import { TypeAheadBuffer } from '../ui/input/type-ahead-buffer.ts';
import type { AppState } from './app-state.svelte.ts';
import { focusEditorWhenReady } from './editor-focus.ts';
import { initialTextForTag } from './organizing/tagged-note.ts';

interface NewNote {
  readonly title: string;
  readonly text?: string;
  /** Where typing starts: in the title, or at a position in the text. Defaults to the start of the text. */
  readonly cursor?: 'title' | number;
  readonly isBeside?: boolean;
}

/** Returns the ID of the note. */
export async function createNote(app: AppState, wanted: NewNote): Promise<string> {
  const { title, text = '', cursor, isBeside = false } = wanted;
  const keys = new TypeAheadBuffer(i18n.messages.notes.text);
  const note = await app.notes.add(title, text).catch((error: unknown) => {
    keys.end();
    throw error;
  });
  // Refresh the filter first, or showing the note would clear the selected tag.
  await app.listFilter.active?.query.load();
  app.navigation.showNote(note, { isBeside });
  if (cursor === 'title') continueInTitle(app, note, keys.end());
  else focusEditorWhenReady(app, note, { cursor, keys });
  return note;
}

/** Creates an untitled note. If the list is filtered by a tag, the note gets that tag. */
export async function createUntitledNote(
  app: AppState,
  options: Pick<NewNote, 'cursor' | 'isBeside'> = {},
): Promise<void> {
  const { listFilter, notes, shares } = app;
  const { tag } = listFilter;
  const given = { title: i18n.messages.notes.untitled, text: initialTextForTag(tag) };
  // Only tag links need confirmation. A link to all notes already warned that it includes new ones.
  const mayShare = tag !== null && shares.all.some(({ scope }) => scope.type === 'tag' && isWithin(tag, scope.tag));
  if (mayShare && !(await shares.allows({ type: 'new-notes', notes: [given] }))) return;
  if (listFilter.active?.scope.type === 'search') listFilter.set(null);
  await notes.creating.run(async () => {
    const note = await createNote(app, { ...given, cursor: 'title', ...options });
    notes.unnamed.set(note, given);
  });
}

/** Enter ends the title, so `Plan⏎Tents` names the note and begins its text. */
function continueInTitle(app: AppState, note: string, typed: string): void {
  const [title = '', ...lines] = typed.split('\n');
  if (lines.length === 0) {
    app.notes.beginWithTitle(note);
    if (title !== '') app.unsent.keepTitle(note, title);
    return;
  }
  if (title.trim() !== '') void app.toast.catching(() => app.notes.rename(note, title.trim()));
  focusEditorWhenReady(app, note, { keys: new TypeAheadBuffer(i18n.messages.notes.text, lines.join('\n')) });
}
