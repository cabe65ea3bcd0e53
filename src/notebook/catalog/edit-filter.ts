/** Implements the search operators `by:`, `after:` and `before:`. */
import { addDays, dayAt, startOfDay } from '../../api/shared/calendar.ts';
import type { EditConditions } from '../../search/query.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { OwnLaptops } from '../../membership/peers/own-laptops.ts';
import type { Clock } from '../../system/clock.ts';
import { fold } from '../../text/fold.ts';
import type { NoteVersions, PastEdit } from './note-versions.ts';

export interface EditSources {
  readonly clock: Clock;
  readonly own: Pick<OwnLaptops, 'has'>;
  readonly versions: Pick<NoteVersions, 'edits'>;
}

const ownNames = ['me', '我'];
const relativeDays = new Map([
  ['today', 0],
  ['yesterday', -1],
]);

/** Returns the notes that were edited in the period, by each of the wanted people and by none of the excluded ones. */
export function* editedNotes(
  notes: readonly SearchableNote[],
  { authors, excludedAuthors, after, before }: EditConditions,
  { clock, own, versions }: EditSources,
): Generator<void, SearchableNote[]> {
  const timeOf = (day: string): number => {
    const offset = relativeDays.get(day);
    return startOfDay(offset === undefined ? day : addDays(dayAt(clock.dateMs()), offset));
  };
  const fromMs = after === null ? -Infinity : timeOf(after);
  const untilMs = before === null ? Infinity : timeOf(before);
  const isInPeriod = ({ atMs }: PastEdit): boolean =>
    (after === null && before === null) || (atMs > 0 && fromMs <= atMs && atMs < untilMs);
  const isBy = ({ author: { member, name, visitor } }: PastEdit, wanted: string): boolean =>
    ownNames.includes(wanted) ? visitor === undefined && own.has(member) : isCalled(visitor ?? name, wanted);

  function* hasEdit({ note }: SearchableNote, author?: string): Generator<void, boolean> {
    for (const edit of versions.edits(note)) {
      if (isInPeriod(edit) && (author === undefined || isBy(edit, author))) return true;
      yield;
    }
    return false;
  }

  const found: SearchableNote[] = [];
  for (const note of notes) {
    let fits = authors.length > 0 || (yield* hasEdit(note));
    for (const author of authors) fits &&= yield* hasEdit(note, author);
    for (const author of excludedAuthors) fits &&= !(yield* hasEdit(note, author));
    if (fits) found.push(note);
    yield;
  }
  return found;
}

/** `ana` and `lee` both mean Ana Lee, but not Anabel. */
const isCalled = (name: string, wanted: string): boolean => ` ${fold(name)} `.includes(` ${wanted} `);
