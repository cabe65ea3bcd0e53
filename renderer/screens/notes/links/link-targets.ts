import { dayOfTitle } from '../../../../src/markdown/agenda/written-dates.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf } from '../../../../src/markdown/places.ts';
import { titleKey } from '../../../../src/notes/text/tags-and-links.ts';
import type { BinLine } from '../../../../src/api/contract.ts';
import type { ClickedLink, LinkTargets } from '../../../editor/preview/note-links.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { createNote } from '../../../state/new-notes.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { Range } from '../../../session/editor-positions.ts';

/** Connects the editor of `note` with the other notes. */
export function linkTargets(app: AppState, note: string): LinkTargets {
  return {
    titles: () => app.notes.notes?.map(({ title }) => title) ?? [],
    textOf: (title) => textOf(app, title).catch(() => null),
    tags: () =>
      app.connection.call('tags.list', { colours: false }).then(
        ({ tags }) => tags.map(({ tag }) => tag),
        () => [],
      ),
    people: () => app.member.mentionable,
    names: () => app.member.names,
    openLink: (link, isBeside) => void app.toast.catching(() => openLink(app, note, link, isBeside)),
    openTag(tag) {
      app.tags.show(tag);
      app.sidebar.isShown = true;
    },
  };
}

async function textOf({ connection }: AppState, title: string): Promise<string | null> {
  const [target] = (await connection.call('links.targets', { title })).targets;
  return target === undefined ? null : (await connection.call('notes.read', { note: target.note, local: true })).text;
}

async function openLink(
  app: AppState,
  source: string,
  { title, heading, at }: ClickedLink,
  isBeside: boolean,
): Promise<void> {
  const found = titleKey(title) === '' ? null : await app.connection.call('links.targets', { title, note: source, at });
  const note = found === null ? source : found.targets[0]?.note;
  if (note === undefined) {
    const deleted = found?.inBin === undefined ? undefined : await binLineOf(app, found.inBin);
    if (deleted !== undefined) return explainDeletedNote(app, deleted);
    const date = dayOfTitle(title);
    return date === null ? offerNewNote(app, title.trim(), isBeside) : await app.days.open(date, { isBeside });
  }
  if (heading === null) return app.navigation.openNote(note, undefined, { isBeside });
  const { text } = await app.connection.call('notes.read', { note, local: true });
  app.navigation.openNote(note, placeOf(heading, text), { isBeside });
}

/** Undefined if the bin hides the note from a guest. */
async function binLineOf({ connection }: AppState, note: string): Promise<BinLine | undefined> {
  return (await connection.call('bin.list', {})).notes.find((line) => line.note === note);
}

function explainDeletedNote(app: AppState, { note, title, moved }: BinLine): void {
  const { groups, organizing, bin, notes } = i18n.messages;
  const name = title || notes.untitled;
  if (moved === true) app.toast.show(groups.movedAway.link(name));
  else
    app.toast.show(organizing.noteInBin(name), {
      label: bin.restore,
      run: () => void app.deletion.restoreAndOpen(note),
    });
}

function offerNewNote(app: AppState, title: string, isBeside: boolean): void {
  const { missingNote, createNote: label } = i18n.messages.organizing;
  const create = (): Promise<string> => createNote(app, { title, isBeside });
  app.toast.show(missingNote(title), { label, run: () => void app.toast.catching(create) });
}

function placeOf(heading: string, text: string): Range | undefined {
  const place = findLinkAnchor(linkAnchorsOf(ParsedNote.of(text)), heading);
  return place === undefined ? undefined : [place.from, place.to];
}
