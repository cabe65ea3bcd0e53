import { compareMentions, compareTasks, inboxRows } from '../../api/notes/inbox-order.ts';
import type { InboxMention, InboxResults, InboxTask, LineOrigin, PartialList } from '../../api/notes/inbox.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NoteId } from '../../notes/types.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { Clock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { Agenda, InboxItem } from './agenda.ts';
import type { ChangeTimes } from './change-times.ts';
import type { DeletionWatcher } from './deletion-watcher.ts';
import { defaultMark, type InboxMark, type InboxMarks } from './inbox-marks.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';
import type { MentionWatcher } from './mention-watcher.ts';
import type { LastEdits, NoteVersions } from './note-versions.ts';
import type { SeenDeletions } from './seen-deletions.ts';
import { sparedKeyOf } from './spared-notes.ts';
import { DeadlineNoteIterator } from './deadline-note-iterator.ts';

export interface InboxOptions extends TextSources {
  readonly clock: Clock;
  readonly times: ChangeTimes;
  readonly agenda: Pick<Agenda, 'ownLinesIn' | 'reader'>;
  readonly versions: Pick<NoteVersions, 'lastEdits' | 'aboutOwnText'>;
  readonly marks: InboxMarks;
  readonly mentionWatch: Pick<MentionWatcher, 'refreshNow'>;
  readonly seenDeletions: Pick<SeenDeletions, 'newCount' | 'markAsRead' | 'dismiss'>;
  readonly deletionWatch: Pick<DeletionWatcher, 'refresh' | 'inboxLines'>;
}

interface InboxRequest {
  readonly limit: number;
  readonly withinMs: number;
  readonly newSinceMs: number;
  readonly groupsReviews: boolean;
}

/** Recovered text belongs to the laptop rather than to its cluster. */
type InboxLists = Omit<InboxResults['inbox.list'], 'recovered'>;

interface InboxLines {
  readonly tasks: InboxTask[];
  readonly mentions: InboxMention[];
  readonly done: InboxMention[];
}

/** Combines the lines that address the local user with their marks. See `src/api/notes/inbox.ts`. */
export class Inbox {
  readonly #options: InboxOptions;

  constructor(options: InboxOptions) {
    this.#options = options;
  }

  get newCount(): number {
    const { marks, seenDeletions } = this.#options;
    return marks.newCount + seenDeletions.newCount;
  }

  async list({ limit, withinMs, newSinceMs, groupsReviews }: InboxRequest): Promise<InboxLists> {
    const { clock, agenda, mentionWatch, deletionWatch } = this.#options;
    await Promise.all([mentionWatch.refreshNow(), deletionWatch.refresh()]);
    const notes = new DeadlineNoteIterator(clock, localTexts(this.#options), withinMs);
    const found = await agenda.ownLinesIn(notes);
    const all: InboxLines = { tasks: [], mentions: [], done: [] };
    await runInSlices(clock, this.#sortInto(all, found, newSinceMs), sliceMs, {});
    const firstOf = <Line>(lines: Line[]): PartialList<Line> => ({ lines: lines.slice(0, limit), total: lines.length });
    const firstRows = (lines: InboxMention[]): PartialList<InboxMention> =>
      groupsReviews ? { lines: inboxRows(lines).slice(0, limit).flat(), total: lines.length } : firstOf(lines);
    const deletions = deletionWatch.inboxLines((seenAtMs) => this.#isNew(seenAtMs, newSinceMs));
    return {
      tasks: firstOf(all.tasks.sort(compareTasks)),
      mentions: firstRows(all.mentions.sort(compareMentions)),
      done: firstRows(all.done.sort(compareMentions)),
      deletions: firstOf(deletions.sort(compareMentions)),
      isComplete: notes.isComplete,
    };
  }

  async see(): Promise<void> {
    const { clock, marks, seenDeletions } = this.#options;
    await marks.load();
    marks.see(clock.dateMs());
    await Promise.all([marks.save(), seenDeletions.markAsRead()]);
  }

  /** @param notes null for all deletions */
  async dismiss(notes: readonly NoteId[] | null): Promise<void> {
    await this.#options.seenDeletions.dismiss(notes && [...notes, ...notes.map(sparedKeyOf)]);
  }

  /** @param mention the ID of a mark, or the line's key if it had no mark when it was listed */
  async setDone(note: NoteId, mention: string, isDone: boolean): Promise<void> {
    const { clock, agenda, marks, mentionWatch } = this.#options;
    await mentionWatch.refreshNow();
    const [lines = []] = (
      await agenda.ownLinesIn(localTexts(this.#options).filter((each) => each.note === note))
    ).values();
    const line = lines.find(({ key }) => key === mention || marks.get(note, key)?.id === mention);
    if (line === undefined) throw unknownMentionError();
    const mark = marks.get(note, line.key) ?? defaultMark(note, line.key, clock.dateMs());
    marks.set({ ...mark, isDone, seenAtMs: mark.seenAtMs ?? clock.dateMs() });
    await marks.save();
  }

  *#sortInto(
    all: InboxLines,
    found: ReadonlyMap<SearchableNote, readonly InboxItem[]>,
    newSinceMs: number,
  ): Generator<void, void> {
    const { agenda, marks, versions } = this.#options;
    const { group } = agenda.reader();
    for (const [source, candidates] of found) {
      const { note } = source;
      const lines = yield* versions.aboutOwnText(source, candidates);
      const lastEdits = versions.lastEdits(note);
      for (const { key, line } of lines.filter(({ isTicked }) => !isTicked)) {
        const mark = marks.get(note, key);
        const isNew = this.#isNew(mark === undefined ? -Infinity : mark.seenAtMs, newSinceMs);
        const { by, visitor, atMs } = mark?.origin ?? originInText(line, lastEdits);
        const origin = {
          by: by && group.presentName(by),
          ...(visitor !== undefined && { visitor }),
          atMs: atMs && this.#shownTime(atMs, mark),
        };
        if ('task' in line) all.tasks.push({ ...line, isNew, origin });
        else
          (mark?.isDone === true ? all.done : all.mentions).push({ ...line, isNew, origin, mention: mark?.id ?? key });
      }
      yield;
    }
  }

  /** A `seenAtMs` in the future means that the clock has been corrected since. */
  #isNew(seenAtMs: number | null, newSinceMs: number): boolean {
    return seenAtMs === null || (seenAtMs >= newSinceMs && seenAtMs <= this.#options.clock.dateMs());
  }

  /** A future timestamp would keep a line at the top of the inbox, so use the time when it was first seen instead. */
  #shownTime(atMs: number, mark: InboxMark | undefined): number | null {
    const { times } = this.#options;
    if (!times.isAhead(atMs) || mark?.seenAtMs === null) return times.shown(atMs);
    return mark === undefined || mark.seenAtMs === 0 ? null : times.shown(mark.seenAtMs);
  }
}

function originInText(line: InboxItem['line'], lastEdits: LastEdits): LineOrigin {
  if ('type' in line && line.type !== 'text') return { by: line.by, atMs: line.atMs };
  const edit = lastEdits(line.place[1]);
  return { by: edit?.name ?? null, visitor: edit?.visitor, atMs: edit?.atMs ?? null };
}

const unknownMentionError = (): ApiError =>
  new ApiError(
    'unknown-mention',
    'This line has since been changed or removed. Nothing was marked. List the inbox again.',
  );
