import type { Text } from '@codemirror/state';
import type { AgendaResults, TaskLine } from '../../api/notes/agenda.ts';
import { compareTasks } from '../../api/notes/inbox-order.ts';
import type { AddressedLine } from '../../api/notes/inbox.ts';
import type { MatchRange } from '../../api/notes/notes.ts';
import { Hasher, hashToHex } from '../../notes/encoding/hash128.ts';
import { GroupNames } from '../../markdown/agenda/mentions.ts';
import {
  buildAgendaIncrementally,
  emptyAgenda,
  mayAddress,
  type AgendaComment,
  type AgendaReader,
  type NoteAgenda,
  type NoteTask,
} from '../../markdown/agenda/note-agenda.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { noClosedThreads } from '../../notes/state/closed-threads.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { createUniqueNamer } from '../../text/comment-threads.ts';
import type { ClosedThread, NoteId } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import type { Documents } from '../editing/documents.ts';
import type { MemberDirectory } from '../../membership/peers/member-directory.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { TimeLimit } from '../../system/time-limits.ts';
import type { ComparedLine } from './changed-lines.ts';
import { outcomeLines } from './closed-thread-lines.ts';
import { TopItems } from './top-items.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';
import { DeadlineNoteIterator } from './deadline-note-iterator.ts';
import { visibleThreads, type PastReader } from './visible-past.ts';
import { runInSlices } from '../../system/time-slices.ts';

export interface AgendaOptions extends TextSources, PastReader {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'texts' | 'find'>;
  readonly documents: TextSources['documents'] & Pick<Documents, 'use' | 'edit'>;
  readonly directory: Pick<MemberDirectory, 'members' | 'formerNamesOf'>;
}

export interface InboxSource extends SearchableNote {
  /** Defaults to the note's current closed threads. */
  readonly closed?: readonly ClosedThread[];
}

interface ListBounds {
  /** The maximum number of results. */
  readonly limit: number;
  readonly withinMs: number;
}

/** The local user, along with everyone else's names. */
interface OwnPerson extends AgendaReader {
  /** A cache key that covers all current and former names. */
  readonly namesKey: string;
}

interface FoundTask {
  readonly source: SearchableNote;
  readonly task: NoteTask;
}

/**
 * A task, mention, reply or comment for the local user. Its key is a hash, with a counter to tell identical lines
 * apart.
 */
export interface InboxItem extends ComparedLine {
  readonly line: TaskLine | AddressedLine;
  readonly isTicked: boolean;
  /** The passage whose authors the line addresses, or null if it addresses the user directly. */
  readonly passage: MatchRange | null;
}

/** The inbox's limit per note, applied separately to tasks, mentions and other comments. The last ones are kept. */
const maxOwnLines = 1_000;
const keyDigits = 12;
const hasher = new Hasher();

const byDate = (a: FoundTask, b: FoundTask): number => compareTasks(a.task, b.task);

/** The tasks and mentions in all notes. Notes are parsed on demand, so this adds no cost to startup or typing. */
export class Agenda {
  readonly #options: AgendaOptions;
  readonly #read = new WeakMap<Text, { readonly agenda: NoteAgenda; readonly namesKey: string }>();
  /** The texts that have nothing for the inbox, with the `namesKey` for which that is true. */
  readonly #unaddressed = new WeakMap<Text, string>();

  constructor(options: AgendaOptions) {
    this.#options = options;
  }

  async tasks(
    only: { mine: boolean; others: boolean; note: NoteId | null; due: string | null },
    { limit, withinMs }: ListBounds,
  ): Promise<AgendaResults['tasks.list']> {
    const reader = this.reader();
    const own = new TopItems(limit, byDate);
    const others = new TopItems(limit, byDate);
    const wanted = localTexts(this.#options).filter(({ note }) => (only.note ?? note) === note);
    const notes = new DeadlineNoteIterator(this.#options.clock, wanted, withinMs);
    await this.#visit(notes, reader, (source, { tasks }) => {
      for (const task of tasks) {
        if (task.isDone || (only.due !== null && task.due !== only.due)) continue;
        const isOwn = task.people.includes(reader.name);
        if (isOwn ? !only.others : !only.mine) (isOwn ? own : others).add({ source, task });
      }
    });
    const first = [...own.items(), ...others.items()].slice(0, limit);
    const tasks = first.map((found) => taskLine(found, reader.name));
    return { tasks, total: own.total + others.total, isComplete: notes.isComplete };
  }

  async withOpenTasks(notes: readonly SearchableNote[]): Promise<Set<NoteId>> {
    const found = new Set<NoteId>();
    await this.#visit(notes, this.reader(), ({ note }, { tasks }) => {
      if (tasks.some(({ isDone }) => !isDone)) found.add(note);
    });
    return found;
  }

  async mentions({ limit, withinMs }: ListBounds): Promise<AgendaResults['mentions.list']> {
    const reader = this.reader();
    const found: AddressedLine[][] = [];
    const notes = new DeadlineNoteIterator(this.#options.clock, localTexts(this.#options), withinMs);
    await this.#visit(notes, reader, (source, agenda) => found.push(mentionLines(source, agenda, reader)));
    const all = found.flat().filter(({ onMyText }) => onMyText === undefined);
    return { mentions: all.slice(0, limit), total: all.length, isComplete: notes.isComplete };
  }

  /** Returns the lines that may address the local user, by note. Omits notes without any. */
  async ownLinesIn(notes: Iterable<InboxSource>): Promise<Map<SearchableNote, InboxItem[]>> {
    const reader = this.reader();
    const found = new Map<SearchableNote, InboxItem[]>();
    const visit = (source: SearchableNote, agenda: NoteAgenda): void => {
      const closed = visibleThreads(this.#options, source.note, this.#closedIn(source));
      const lines = ownLines(source, agenda, closed, reader);
      if (lines.length > 0) found.set(source, lines);
    };
    await runInSlices(this.#options.clock, this.#visitAddressed(notes, reader, visit), sliceMs, {});
    return found;
  }

  /**
   * Ticks or unticks a task by changing only the character in its checkbox, so that the edit merges with any typing.
   * Resolves like `Documents.edit`.
   */
  async tick(note: NoteId, id: string, isDone: boolean, commitLimit: TimeLimit | null): Promise<number | null> {
    const { documents } = this.#options;
    const { text } = documents.use(note);
    const steps = this.#agendaOf(text, this.reader());
    const { tasks } = (await runInSlices(this.#options.clock, steps, sliceMs, {})) ?? emptyAgenda;
    const task = tasks.find((each) => each.id === id);
    const at = task === undefined ? null : movedLine(text, task.at, documents.use(note).text);
    if (task === undefined || at === null) throw unknownTaskError();
    if (task.isDone === isDone) return null;
    return await documents.edit(note, [{ from: at + 1, to: at + 2, insert: isDone ? 'x' : ' ' }], commitLimit);
  }

  /** Returns the local user, along with the current names of everyone in the group. */
  reader(): OwnPerson {
    const { directory } = this.#options;
    const people = directory
      .members()
      .map(({ member, name }) => ({ name, formerNames: directory.formerNamesOf(member) }));
    return { name: people[0]?.name ?? '', group: new GroupNames(people), namesKey: JSON.stringify(people) };
  }

  #closedIn({ note, closed }: InboxSource): readonly ClosedThread[] {
    return closed ?? this.#options.notes.find(note)?.closedThreads ?? noClosedThreads;
  }

  async #visit(
    notes: Iterable<SearchableNote>,
    reader: OwnPerson,
    visit: (note: SearchableNote, agenda: NoteAgenda) => void,
  ): Promise<void> {
    await runInSlices(this.#options.clock, this.#visitInSteps(notes, reader, visit), sliceMs, {});
  }

  *#visitInSteps(
    notes: Iterable<SearchableNote>,
    reader: OwnPerson,
    visit: (note: SearchableNote, agenda: NoteAgenda) => void,
  ): Generator<void, void> {
    for (const note of notes) {
      const agenda = this.#known(note.text, reader) ?? (yield* this.#agendaOf(note.text, reader));
      const isEmpty = agenda === emptyAgenda && this.#closedIn(note).length === 0;
      if (!isEmpty && !agenda.isTemplate) visit(note, agenda);
      yield;
    }
  }

  /** Like `#visitInSteps`, but does not parse the notes that are only for others, as most are in a colleague's import. */
  *#visitAddressed(
    notes: Iterable<SearchableNote>,
    reader: OwnPerson,
    visit: (note: SearchableNote, agenda: NoteAgenda) => void,
  ): Generator<void, void> {
    for (const note of notes) {
      if (this.#closedIn(note).length > 0 || (yield* this.#mayAddress(note.text, reader)))
        yield* this.#visitInSteps([note], reader, visit);
      else yield;
    }
  }

  *#mayAddress(text: Text, reader: OwnPerson): Generator<void, boolean> {
    if (this.#unaddressed.get(text) === reader.namesKey) return false;
    if (this.#known(text, reader) !== null || (yield* mayAddress(text.toString(), reader))) return true;
    this.#unaddressed.set(text, reader.namesKey);
    return false;
  }

  #known(text: Text, { namesKey }: OwnPerson): NoteAgenda | null {
    const read = this.#read.get(text);
    if (read === undefined) return null;
    return read.agenda.dependsOnNames && read.namesKey !== namesKey ? null : read.agenda;
  }

  *#agendaOf(text: Text, reader: OwnPerson): Generator<void, NoteAgenda> {
    const known = this.#known(text, reader);
    if (known !== null) return known;
    const found = yield* buildAgendaIncrementally(text.toString(), reader);
    // Clone the result, because a substring would keep the whole text in memory.
    const agenda = found === emptyAgenda ? found : structuredClone(found);
    this.#read.set(text, { agenda, namesKey: reader.namesKey });
    return agenda;
  }
}

function taskLine({ source, task: { id, at, text, due, people } }: FoundTask, ownName: string): TaskLine {
  const mine = people.includes(ownName);
  return { ...placeIn(source, at, at + '[ ]'.length), task: id, text, due, people, mine };
}

function ownLines(
  source: SearchableNote,
  agenda: NoteAgenda,
  closed: readonly ClosedThread[],
  reader: OwnPerson,
): InboxItem[] {
  const tasks = agenda.tasks.filter(({ people }) => people.includes(reader.name)).slice(-maxOwnLines);
  const addressed = mentionLines(source, agenda, reader);
  const mentions = [
    ...addressed.filter(({ onMyText }) => onMyText === undefined).slice(-maxOwnLines),
    ...addressed.filter(({ onMyText }) => onMyText !== undefined).slice(-maxOwnLines),
    ...outcomeLines(source, closed, reader),
  ];
  if (tasks.length + mentions.length === 0) return [];

  const numbered = createUniqueNamer();
  const ownLine = (line: InboxItem['line'], signature: string, isTicked: boolean): InboxItem => {
    const hash = hashToHex(hasher.text(signature).text(line.text).finish(), keyDigits);
    const passage = 'onMyText' in line ? line.place : null;
    return { key: numbered(hash).replace(' ', '.'), words: line.text, signature, line, isTicked, passage };
  };
  return [
    ...tasks.map((task) => ownLine(taskLine({ source, task }, reader.name), '', task.isDone)),
    ...mentions.map((line) => ownLine(line, line.by === null ? '' : `${line.by} ${line.atMs}`, false)),
  ];
}

function mentionLines(source: SearchableNote, { mentions, threads }: NoteAgenda, reader: OwnPerson): AddressedLine[] {
  const isOwn = ({ by }: AgendaComment): boolean => by !== null && reader.group.presentName(by) === reader.name;
  const lines: AddressedLine[] = [];
  for (const { at, text } of mentions)
    lines.push({ ...placeIn(source, at, at + 1), type: 'text', text, by: null, atMs: null });
  for (const { from, to, comments } of threads) {
    let hasWritten = false;
    for (const comment of comments) {
      const { by, time, text, people, suggestion } = comment;
      const line = { ...placeIn(source, from, to), text, by, atMs: Date.parse(time ?? '') || null };
      if (isOwn(comment)) hasWritten = true;
      else if (people.includes(reader.name)) lines.push({ ...line, type: 'comment' });
      else if (hasWritten) lines.push({ ...line, type: 'reply' });
      else if (by === null) continue;
      else if (suggestion === undefined) lines.push({ ...line, type: 'comment', onMyText: 'comment' });
      else lines.push({ ...line, type: 'comment', onMyText: 'suggestion', suggestion });
    }
  }
  return lines;
}

function placeIn(
  { note, title, text }: SearchableNote,
  from: number,
  to: number,
): Pick<TaskLine, 'note' | 'title' | 'place' | 'line'> {
  return { note, title, place: [from, to], line: text.lineAt(from).number };
}

/** Maps a position to the nearest identical line in the edited text. Returns null if the line itself has changed. */
function movedLine(before: Text, position: number, after: Text): number | null {
  const { number, from, text } = before.lineAt(position);
  for (let distance = 0; distance <= Math.abs(after.lines - before.lines); distance += 1) {
    const candidates = [number + distance, number - distance].filter((each) => each >= 1 && each <= after.lines);
    const same = candidates.map((each) => after.line(each)).find((line) => line.text === text);
    if (same !== undefined) return same.from + position - from;
  }
  return null;
}

const unknownTaskError = (): ApiError =>
  new ApiError(
    'unknown-task',
    'This task has since been changed or removed. Nothing was ticked. List the tasks again.',
  );
