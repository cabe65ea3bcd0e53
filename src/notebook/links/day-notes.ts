import { Text } from '@codemirror/state';
import type { DayPage } from '../../api/notes/days.ts';
import type { Day } from '../../api/shared/calendar.ts';
import { dayOfTitle } from '../../markdown/agenda/written-dates.ts';
import { dailyTemplateTag } from '../../markdown/tags/tag-names.ts';
import { filledTemplate, firstBlankIn } from '../../markdown/templates.ts';
import { withPlainLineBreaks } from '../../notes/text/splices.ts';
import type { NoteId, NoteTitles } from '../../notes/types.ts';
import { noEffectError } from '../../replica/raft/outcomes.ts';
import { linkTargets, presentKey, type LinkOwner } from '../../text/link-owners.ts';
import { isHiddenInBin, type BinParts } from '../catalog/bin-list.ts';
import type { NoteIndex } from '../catalog/note-index.ts';
import { derivedNoteId } from '../editing/notes-driver.ts';
import { splicesBetween } from '../editing/replacement.ts';
import type { LinkUpdates } from './link-updates.ts';
import type { NoteLinks } from './note-links.ts';
import type { TitleIndex } from './title-index.ts';

export type DayNotesOptions = BinParts & {
  readonly clusterId: string;
  readonly noteIndex: Pick<NoteIndex, 'withExactTag'>;
  readonly noteLinks: Pick<NoteLinks, 'titles'>;
  readonly titleIndex: Pick<TitleIndex, 'notesOfDay'>;
  readonly linkUpdates: Pick<LinkUpdates, 'release'>;
};

interface FirstEdit {
  /** The ID that the user's editor has. It is used even if another note has taken the day since. */
  readonly note?: NoteId | undefined;
  /** The text that the user saw before typing. Defaults to the group's template. */
  readonly template?: string | undefined;
  readonly text?: string | undefined;
}

/**
 * A day's note is the one that a link to its date opens, or else an imported journal whose title spells the date in
 * another way. Only its creation is special: its ID and first version depend on nothing but the group, the date and the
 * template, so laptops that start it while apart have started the same note.
 */
export class DayNotes {
  readonly #options: DayNotesOptions;

  constructor(options: DayNotesOptions) {
    this.#options = options;
  }

  dates(): Day[] {
    return [...this.#owners()].flatMap(([date, { isDeleted }]) => (isDeleted ? [] : date)).sort();
  }

  async page(date: Day): Promise<DayPage> {
    const owner = this.#ownerOf(date);
    if (owner !== undefined) return { state: owner.isDeleted ? 'in-bin' : 'written', note: owner.note };
    return { state: 'unwritten', note: this.#newId(date), template: await this.#template(date) };
  }

  /** Throws ApiError. */
  async start(date: Day, { note: shown, template, text }: FirstEdit): Promise<NoteId> {
    const { clock, documents, linkUpdates } = this.#options;
    const seen = withPlainLineBreaks(template ?? (await this.#template(date)));
    const unused = this.#newId(date);
    const owner = shown === undefined ? this.#ownerOf(date) : undefined;
    if (owner?.isDeleted === true) throw noEffectError('note-deleted');
    const note = shown ?? owner?.note ?? unused;
    if (note === unused) {
      void linkUpdates.release([date], note);
      // Nobody has been asked whether a tag in the template may show this note to visitors.
      await documents.seed(note, { title: date, text: seen, atMs: clock.dateMs() }, { shares: false });
    }
    const current = documents.use(note).text.toString();
    if (text === undefined) return note;
    const wanted = documents.withChangesSince(note, Text.of(seen.split('\n')), withPlainLineBreaks(text));
    await documents.edit(note, splicesBetween(current, wanted), null);
    return note;
  }

  /** Usually no note or one has ever had the date, and there are no claims to weigh. */
  #ownerOf(date: Day): LinkOwner | undefined {
    const { documents, notes, titleIndex } = this.#options;
    const [note, ...rivals] = titleIndex.notesOfDay(date);
    if (note === undefined) return undefined;
    const local = documents.local(note);
    const committed = notes.document(note);
    const exists = local?.isDeleted !== true && (committed !== null || documents.isArriving(note));
    const isCurrent = exists && dayOfTitle(local?.title ?? committed?.title ?? '') === date;
    return isCurrent && rivals.length === 0 ? { note, isDeleted: false } : this.#owners().get(date);
  }

  #owners(): Map<Day, LinkOwner> {
    const notes = withDateTitles(this.#options.noteLinks.titles()).map(withoutOtherDays);
    const claims = [...linkTargets(notes)].flatMap(([title, owner]) => {
      const date = dayOfTitle(title);
      if (date === null) return [];
      if (owner.isDeleted && isHiddenInBin(this.#options, owner.note)) return [];
      return { date, owner, rank: (owner.isDeleted ? 2 : 0) + (title === date ? 0 : 1) };
    });
    // The last claim to a date wins, and must be the same on every laptop.
    claims.sort((a, b) => b.rank - a.rank || (a.owner.note < b.owner.note ? 1 : -1));
    return new Map(claims.map(({ date, owner }) => [date, owner]));
  }

  /** Includes the group, because erasures and backups compare IDs across groups. Every release must derive the same ID. */
  #newId(date: Day): NoteId {
    const { notes, documents, clusterId } = this.#options;
    const isUsed = (id: NoteId): boolean =>
      notes.isPurged(id) ||
      notes.find(id) !== null ||
      documents.isArriving(id) ||
      documents.local(id)?.isDeleted === true;
    let note = derivedNoteId(`day ${clusterId} ${date}`);
    while (isUsed(note)) note = derivedNoteId(`day ${note}`);
    return note;
  }

  /** Fills in nothing that differs between laptops, such as the time or a translated date. */
  async #template(date: Day): Promise<string> {
    const templates = await this.#options.noteIndex.withExactTag(dailyTemplateTag);
    const [chosen] = templates.sort((a, b) => (a.note < b.note ? -1 : 1));
    if (chosen === undefined) return '';
    const { default: moment } = await import('moment');
    const variables = { title: date, date: (format: string) => moment.utc(date).format(format), time: () => '' };
    const text = filledTemplate(chosen.text.toString(), variables, null);
    // Without a blank to fill in, typing begins at the end, and must not continue the template's last line.
    return firstBlankIn(text) !== undefined || /(?:^|\n)$/.test(text) ? text : `${text}\n`;
  }
}

/**
 * Returns the notes that decide where a date leads: those that ever had one as their title, and their present namesakes.
 * Resolving all titles would take most of the time that the calendar has to open.
 */
function withDateTitles(notes: readonly NoteTitles[]): NoteTitles[] {
  const isDate = ({ title }: { readonly title: string }): boolean => dayOfTitle(title) !== null;
  const keys = new Set(notes.filter(({ titles }) => titles.some(isDate)).map(presentKey));
  return notes.filter((note) => keys.has(presentKey(note)));
}

/** A note that was renamed to another date has moved to that day, and has no claim to its earlier ones. */
function withoutOtherDays(note: NoteTitles): NoteTitles {
  const day = dayOfTitle(presentKey(note));
  if (day === null) return note;
  // Blanked rather than dropped, so that a note that returns to a day is a newcomer there.
  const titles = note.titles.map((each) => ((dayOfTitle(each.title) ?? day) === day ? each : { ...each, title: '' }));
  return { ...note, titles };
}
