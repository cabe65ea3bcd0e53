import type { Text } from '@codemirror/state';
import type { AgendaResults, MentionLine, TaskLine } from '../../../api/notes/agenda.ts';
import { GroupNames, nameKey } from '../../../notes/markdown/agenda/mentions.ts';
import {
  agendaInSteps,
  emptyAgenda,
  type AgendaComment,
  type NoteAgenda,
  type NoteTask,
} from '../../../notes/markdown/agenda/note-agenda.ts';
import type { SearchableNote } from '../../../notes/search/search-notes.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { ApiError } from '../../errors.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import type { Documents } from '../editing/documents.ts';
import type { MemberDirectory } from '../membership/peers/member-directory.ts';
import type { FormerNames } from './former-names.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';
import { TimedNotes } from './timed-notes.ts';

export interface AgendaOptions extends TextSources {
  readonly clock: LaptopClock;
  readonly documents: TextSources['documents'] & Pick<Documents, 'use' | 'edit'>;
  readonly directory: Pick<MemberDirectory, 'members'>;
  readonly formerNames: Pick<FormerNames, 'names'>;
}

interface ListBounds {
  /** The number of lines. */
  readonly limit: number;
  readonly withinMs: number;
}

/** The person of this laptop among the others. */
interface OwnPerson {
  readonly name: string;
  readonly group: GroupNames;
  /** The keys of all names with which this person has signed comments. */
  readonly signatures: ReadonlySet<string>;
}

interface FoundTask {
  readonly source: SearchableNote;
  readonly task: NoteTask;
  readonly people: readonly string[];
}

interface OwnMention {
  readonly at: number;
  readonly words: string;
  /** The author of a comment. */
  readonly by: string | null;
}

/** The tasks and mentions of all notes. A text is read at the first question about it, so starting and typing cost nothing. */
export class Agenda {
  readonly #options: AgendaOptions;
  readonly #read = new WeakMap<Text, NoteAgenda>();

  constructor(options: AgendaOptions) {
    this.#options = options;
  }

  async tasks(
    only: { mine: boolean; others: boolean; note: NoteId | null },
    { limit, withinMs }: ListBounds,
  ): Promise<AgendaResults['tasks.list']> {
    const { name, group } = this.#reader();
    const own: FoundTask[] = [];
    const others: FoundTask[] = [];
    const wanted = localTexts(this.#options).filter(({ note }) => (only.note ?? note) === note);
    const notes = new TimedNotes(this.#options.clock, wanted, withinMs);
    await this.#visit(notes, (source, { tasks }) => {
      for (const task of tasks) {
        if (task.isDone) continue;
        const people = task.addressed.flatMap((words) => group.mentionedBy(words) ?? []);
        const isOwn = people.includes(name);
        if (isOwn ? !only.others : !only.mine) (isOwn ? own : others).push({ source, task, people });
      }
    });
    const first = [...byDate(own), ...byDate(others)].slice(0, limit);
    const tasks = first.map((found) => taskLine(found, name));
    return { tasks, total: own.length + others.length, isComplete: notes.isComplete };
  }

  /** Returns those of the notes that have an open task. */
  async withOpenTasks(notes: readonly SearchableNote[]): Promise<Set<NoteId>> {
    const found = new Set<NoteId>();
    await this.#visit(notes, ({ note }, { tasks }) => {
      if (tasks.some(({ isDone }) => !isDone)) found.add(note);
    });
    return found;
  }

  async mentions({ limit, withinMs }: ListBounds): Promise<AgendaResults['mentions.list']> {
    const reader = this.#reader();
    const found: MentionLine[][] = [];
    const notes = new TimedNotes(this.#options.clock, localTexts(this.#options), withinMs);
    await this.#visit(notes, (source, agenda) => found.push(mentionLines(source, agenda, reader)));
    const all = found.flat();
    return { mentions: all.slice(0, limit), total: all.length, isComplete: notes.isComplete };
  }

  /** Returns the mentions of this person in each of the texts that has any, also those in tasks that are done. */
  async ownMentionsIn(texts: readonly Text[]): Promise<Map<Text, OwnMention[]>> {
    const reader = this.#reader();
    const found = new Map<Text, OwnMention[]>();
    const notes = texts.map((text) => ({ note: '', title: '', text }));
    await this.#visit(notes, (source, agenda) => {
      const inTasks = agenda.tasks
        .filter(({ addressed }) => addressed.some((words) => reader.group.mentionedBy(words) === reader.name))
        .map(({ at, text }) => ({ at, words: text, by: null }));
      const elsewhere = mentionLines(source, agenda, reader)
        .filter(({ type }) => type !== 'reply')
        .map(({ place: [at], text, by }) => ({ at, words: text, by }));
      if (inTasks.length + elsewhere.length > 0) found.set(source.text, [...inTasks, ...elsewhere]);
    });
    return found;
  }

  /** Changes only the character in the box, so that the edit merges with any typing. Resolves like `Documents.edit`. */
  async tick(note: NoteId, id: string, isDone: boolean, commitTimeoutMs: number | null): Promise<number | null> {
    const { documents } = this.#options;
    const { text } = documents.use(note);
    const { tasks } = (await runInSlices(this.#options.clock, this.#agendaOf(text), sliceMs, {})) ?? emptyAgenda;
    const task = tasks.find((each) => each.id === id);
    const at = task === undefined ? null : movedLine(text, task.at, documents.use(note).text);
    if (task === undefined || at === null) throw unknownTaskError();
    if (task.isDone === isDone) return null;
    return await documents.edit(note, [{ from: at + 1, to: at + 2, insert: isDone ? 'x' : ' ' }], commitTimeoutMs);
  }

  #reader(): OwnPerson {
    const { directory, formerNames } = this.#options;
    const present = directory.members().map(({ name }) => name);
    const [name = ''] = present;
    const taken = new Set(present.map(nameKey));
    const former = formerNames.names.filter((each) => !taken.has(nameKey(each)));
    return {
      name,
      group: new GroupNames(present, new Map(former.map((each) => [each, name]))),
      signatures: new Set([name, ...former].map(nameKey)),
    };
  }

  async #visit(
    notes: Iterable<SearchableNote>,
    visit: (note: SearchableNote, agenda: NoteAgenda) => void,
  ): Promise<void> {
    await runInSlices(this.#options.clock, this.#visitInSteps(notes, visit), sliceMs, {});
  }

  *#visitInSteps(
    notes: Iterable<SearchableNote>,
    visit: (note: SearchableNote, agenda: NoteAgenda) => void,
  ): Generator<void, void> {
    for (const note of notes) {
      const agenda = this.#read.get(note.text) ?? (yield* this.#agendaOf(note.text));
      if (agenda !== emptyAgenda && !agenda.isTemplate) visit(note, agenda);
      yield;
    }
  }

  *#agendaOf(text: Text): Generator<void, NoteAgenda> {
    const known = this.#read.get(text);
    if (known !== undefined) return known;
    const found = yield* agendaInSteps(text.toString());
    // A part of a string would keep the whole string in memory.
    const agenda = found === emptyAgenda ? found : structuredClone(found);
    this.#read.set(text, agenda);
    return agenda;
  }
}

/** Tasks without a date come last, and equal ones keep their order. */
function byDate(found: readonly FoundTask[]): FoundTask[] {
  const days = new Map<string, FoundTask[]>();
  for (const each of found) {
    const day = each.task.due ?? 'never';
    if (!days.has(day)) days.set(day, []);
    days.get(day)?.push(each);
  }
  return [...days.keys()].sort().flatMap((day) => days.get(day) ?? []);
}

function taskLine({ source, task: { id, at, text, due }, people }: FoundTask, ownName: string): TaskLine {
  const mine = people.includes(ownName);
  return { ...placeIn(source, at, at + '[ ]'.length), task: id, text, due, people: [...new Set(people)], mine };
}

function mentionLines(source: SearchableNote, { signs, threads }: NoteAgenda, reader: OwnPerson): MentionLine[] {
  const meansReader = (words: string): boolean => reader.group.mentionedBy(words) === reader.name;
  const isOwn = ({ by }: AgendaComment): boolean => by !== null && reader.signatures.has(nameKey(by));
  const lines: MentionLine[] = [];
  for (const { at, words, text } of signs) {
    if (!meansReader(words)) continue;
    const place = placeIn(source, at, at + 1);
    if (place.line !== lines.at(-1)?.line) lines.push({ ...place, type: 'text', text, by: null, atMs: null });
  }
  for (const { from, to, comments } of threads) {
    let hasWritten = false;
    for (const comment of comments) {
      const { by, time, text, addressed } = comment;
      const atMs = Date.parse(time ?? '') || null;
      const type = addressed.some(meansReader) ? 'comment' : 'reply';
      if (isOwn(comment)) hasWritten = true;
      else if (type === 'comment' || hasWritten) lines.push({ ...placeIn(source, from, to), type, text, by, atMs });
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

/** Follows a position to the nearest equal line of a text that was edited meanwhile. Null: the line itself has changed. */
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
  new ApiError('unknown-task', 'This task was changed or removed meanwhile. Nothing was ticked. List the tasks again.');
