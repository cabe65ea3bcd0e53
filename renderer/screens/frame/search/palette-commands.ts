import fuzzysort from 'fuzzysort';
import { appCommandIds, appCommands, type AppCommandId } from '../../../../src/api/shell/app-commands.ts';
import { dayOfTitle } from '../../../../src/markdown/agenda/written-dates.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { createNote, createUntitledNote } from '../../../state/new-notes.ts';
import { isApplicable, command, type CommandView } from '../../commands/commands.ts';
import { matchesWordPrefixes, isName } from './command-words.ts';
import { withoutChipTerms } from './search-chips.ts';

const aboutOtherLaptops: readonly AppCommandId[] = ['laptops', 'raft', 'network'];

/** Returns the commands for a query: those that it names, then a new note with this title, then similar ones. */
export function commandsFor(app: AppState, query: string): readonly CommandView[] {
  const title = query.trim();
  if (app.search.isBeside) return [newNoteCommand(app, title)];
  const all = appCommandIds
    .filter((id) => appCommands[id].inPalette !== false && isApplicable(app, id))
    .filter((id) => !(app.groups.isPrivate && aboutOtherLaptops.includes(id)))
    .map((id) => command(app, id));
  if (title === '') return all;
  const keywords = ({ id }: CommandView): string => `${appCommands[id].name.en} ${appCommands[id].keywords ?? ''}`;
  const others = all.filter(({ id }) => id !== 'new-note');
  const ranked = [
    ...all.filter(({ label }) => isName(title, label)),
    ...others.filter(({ label }) => matchesWordPrefixes(title, label)),
    ...others.filter((each) => matchesWordPrefixes(title, `${each.label} ${keywords(each)}`)),
    ...(isApplicable(app, 'new-note') ? [newNoteCommand(app, title)] : []),
    ...fuzzysort.go(title, others, { keys: [({ label }) => label, keywords], threshold: 0.3 }).map(({ obj }) => obj),
  ];
  return ranked.filter(({ id }, index) => ranked.findIndex((each) => each.id === id) === index);
}

function newNoteCommand(app: AppState, query: string): CommandView {
  const title = withoutChipTerms(query);
  const { isBeside } = app.search;
  const usual = command(app, 'new-note');
  if (title === '')
    return { ...usual, run: () => void app.toast.catching(() => createUntitledNote(app, { isBeside })) };
  // A note with a random ID would be a second note for that day.
  const day = dayOfTitle(title);
  const t = i18n.messages;
  const label = day === null ? t.search.newNoteTitled(title) : t.days.open(i18n.calendarDay(day, 'full'));
  const create = (): Promise<unknown> =>
    day === null ? createNote(app, { title, isBeside }) : app.days.open(day, { isBeside });
  return { ...usual, label, run: () => void app.toast.catching(create) };
}
