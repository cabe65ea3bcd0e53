/** Creates a note and opens it. The next key writes in the new note, even while the member is still making it. */
import { isWithin } from '../../src/notes/markdown/tags/tag-names.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import { EarlyKeys } from '../ui/input/early-keys.ts';
import type { AppState } from './app-state.svelte.ts';
import { textUnderTag } from './organizing/templates.ts';

interface NewNote {
  readonly title: string;
  readonly text?: string;
  /** The place of the first key: the title, or a position in the text. The default is the beginning of the text. */
  readonly cursor?: 'title' | number;
  readonly isBeside?: boolean;
}

/** Returns the ID of the note. */
export async function createNote(app: AppState, wanted: NewNote): Promise<string> {
  const { title, text = '', cursor, isBeside = false } = wanted;
  const keys = new EarlyKeys(i18n.messages.notes.text);
  const note = await app.notes.add(title, text).catch((error: unknown) => {
    keys.end();
    throw error;
  });
  // Otherwise, the list would drop its tag to show the note.
  await app.listFilter.active?.query.load();
  app.showNote(note, { isBeside });
  if (cursor === 'title') continueInTitle(app, note, keys.end());
  else continueInText(app, note, { cursor, keys });
  return note;
}

/** Creates a note without a title. A note that begins under a tag gets the tag. */
export async function createUntitledNote(
  app: AppState,
  options: Pick<NewNote, 'cursor' | 'isBeside'> = {},
): Promise<void> {
  const { listFilter, notes, shares } = app;
  const { tag } = listFilter;
  const given = { title: i18n.messages.notes.untitled, text: textUnderTag(tag) };
  // A link for all notes has said that it gets each new one.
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
  if (title.trim() !== '') void app.toasting(() => app.notes.rename(note, title.trim()));
  continueInText(app, note, { keys: new EarlyKeys(i18n.messages.notes.text, lines.join('\n')) });
}

/** Gives the focus to the text of a shown note as soon as it is open, with all that the person has typed until then. */
export function continueInText(
  app: AppState,
  note: string,
  { cursor, keys = new EarlyKeys(i18n.messages.notes.text) }: { cursor?: number | undefined; keys?: EarlyKeys } = {},
): void {
  app.whenEdited(note, (_edited, view) => {
    // The first note of a group opens by itself, before its text has arrived.
    app.openNotes.sessionOf(note)?.catchUp();
    const typed = keys.end();
    if (cursor !== undefined) view.dispatch({ selection: { anchor: Math.min(cursor, view.state.doc.length) } });
    if (typed !== '') view.dispatch(view.state.replaceSelection(typed), { userEvent: 'input.paste' });
    view.focus();
  });
}
