/** Visitors get the note that members get for a link, or nothing. */
import type { Results } from '../../api/contract.ts';
import type { LinkPlace } from '../../notebook/links/note-links.ts';
import type { Redaction } from '../../notebook/sharing/redactions.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../notes/types.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { VisitorView } from './visitor-view.ts';

/**
 * Returns null if the link's note is not shared. Nobody may find out by guessing what a note used to be called, so a
 * former title counts only in a link that the visitor cannot have typed.
 */
export async function linkTarget(view: VisitorView, title: string, place?: LinkPlace): Promise<NoteId | null> {
  const { noteLinks, noteIndex, noteList } = view.parts;
  const key = titleKey(title);
  const target = (await noteLinks.resolve(title, place && (await unredacted(view, place))))?.note;
  const readOnly = await shownAmong(view, view.link.access === 'read' ? [...view.openNotes] : []);
  const isLinked = (await noteIndex.linksTo(new Set([key]), readOnly)).length > 0;
  const [line] = await view.listed(noteList.lines(({ note }) => note === target));
  return line !== undefined && (isLinked || titleKey(line.title) === key) ? line.note : null;
}

/** Returns the shared notes that the links in `source` open by their current titles. */
export async function listedTargetsIn(view: VisitorView, source: NoteId): Promise<Results['links.targets']['targets']> {
  const { noteLinks, noteIndex, noteList } = view.parts;
  const shown = await shownAmong(view, [source]);
  const owners = shown.length === 0 ? new Map<string, NoteId>() : await noteLinks.ownersIn(source);
  const linked = new Set(owners.values());
  const targets = [];
  for (const line of await view.listed(noteList.lines(({ note }) => linked.has(note)))) {
    const title = titleKey(line.title);
    // The link may be in a comment that the visitor cannot see.
    const isShown = (await noteIndex.linksTo(new Set([title]), shown)).length > 0;
    if (isShown && owners.get(title) === line.note) targets.push({ title, note: line.note });
  }
  return targets;
}

/** Converts a position in the visitor's text. A note that the visitor cannot see counts as none. */
async function unredacted(view: VisitorView, { note, at }: LinkPlace): Promise<LinkPlace | undefined> {
  const [shown] = await shownAmong(view, [note]);
  return shown && { note, at: shown.removal.invertedDesc.mapPos(Math.min(at, shown.text.length), 1) };
}

async function shownAmong(view: VisitorView, notes: readonly NoteId[]): Promise<(SearchableNote & Redaction)[]> {
  return (await view.host.shared.redactedAmong(view.link, notes)).filter(({ isPaused }) => !isPaused);
}
