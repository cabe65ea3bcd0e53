import { Text } from '@codemirror/state';
import type { NoteLine } from '../../../api/notes/notes.ts';
import type { NewMention } from '../../../api/shell/member-summary.ts';
import { hasMentionSign } from '../../../notes/markdown/agenda/mentions.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { MemberId } from '../../../raft/types.ts';
import type { LaptopClock, Timer } from '../../../system/clock.ts';
import { messageOf } from '../../errors.ts';
import type { ClusterEvents } from '../../shared/cluster-events.ts';
import type { NoteListChange } from '../../shared/member-events.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import type { ClusterIdentity } from '../membership/peers/member-directory.ts';
import type { Agenda } from './agenda.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';
import { newMentions } from './new-mentions.ts';
import type { NoteList } from './note-list.ts';
import type { NoteVersions } from './note-versions.ts';

export interface MentionWatchOptions extends TextSources {
  readonly clock: LaptopClock;
  readonly self: MemberId;
  readonly identity: Pick<ClusterIdentity, 'introduction'>;
  readonly notes: Pick<NotesState, 'texts' | 'document'>;
  readonly agenda: Pick<Agenda, 'ownMentionsIn'>;
  readonly noteList: Pick<NoteList, 'line'>;
  readonly versions: Pick<NoteVersions, 'authors'>;
  readonly events: Pick<ClusterEvents, 'isOver' | 'updateStatus'>;
}

/** `@Ana` may be on its way to `@Anabel`, so a note is read after a pause. People in a meeting may never pause. */
const pauseMs = 2_000;
const longestWaitMs = 15_000;
/** The question for the author of a line may read the whole note, and one edit can bring thousands of mentions. */
const mostAskedAuthors = 20;

/**
 * Notices new mentions of this laptop's person, for a notification. Compares a note that others have changed with its text at
 * the last look, so the start reads no text. A mention whose line is edited, moved, ticked or merged is not new.
 */
export class MentionWatch {
  /** Null: nobody has mentioned this person since the start. */
  latest: NewMention | null = null;
  readonly #options: MentionWatchOptions;
  readonly #looks = new SerialQueue();
  readonly #lastTexts = new Map<NoteId, Text>();
  /** The lines that were known before, so that a line which is cut and pasted later does not notify again. */
  readonly #knownLines = new Map<NoteId, Set<string>>();
  /** Null stands for all notes. */
  readonly #changed = new Map<NoteId | null, { readonly sinceMs: number; readonly lastMs: number }>();
  #timer: Timer | null = null;

  constructor(options: MentionWatchOptions) {
    this.#options = options;
  }

  start(): void {
    for (const { note, text } of localTexts(this.#options)) this.#lastTexts.set(note, text);
  }

  stop(): void {
    this.#timer?.cancel();
  }

  notesChanged(change: NoteListChange): void {
    const { clock } = this.#options;
    const lastMs = clock.awakeMs();
    // The first notes of a laptop that is repaired are no news.
    if (change.type === 'replaced' && this.#lastTexts.size === 0) return this.start();
    for (const note of change.type === 'replaced' ? [null] : change.notes)
      this.#changed.set(note, { sinceMs: this.#changed.get(note)?.sinceMs ?? lastMs, lastMs });
    this.#plan();
  }

  #plan(): void {
    if (this.#changed.size === 0 || this.#options.events.isOver) return;
    this.#timer ??= this.#options.clock
      .after(pauseMs / 2, () => {
        this.#timer = null;
        const due = this.#takeDue();
        this.#plan();
        this.#looks
          .run(() => this.#lookAt(due))
          .catch((error: unknown) => console.error(`raftpad: a search for mentions failed: ${messageOf(error)}`));
      })
      .unref();
  }

  #takeDue(): NoteId[] {
    const nowMs = this.#options.clock.awakeMs();
    const due = [...this.#changed]
      .filter(([, { sinceMs, lastMs }]) => nowMs - lastMs >= pauseMs || nowMs - sinceMs >= longestWaitMs)
      .map(([note]) => note);
    for (const note of due) this.#changed.delete(note);
    return due.flatMap((note) => note ?? localTexts(this.#options).map((each) => each.note));
  }

  async #lookAt(notes: readonly NoteId[]): Promise<void> {
    const { events, noteList, agenda } = this.#options;
    const changed = (await runInSlices(this.#options.clock, this.#changedSigns(notes), sliceMs, {})) ?? [];
    const present = await agenda.ownMentionsIn(changed.map(({ text }) => text));
    const mentioning = changed.filter(({ text }) => present.has(text));
    const earlier = await agenda.ownMentionsIn(mentioning.map(({ before }) => before));
    for (const { note, before, text } of mentioning) {
      const [now = [], then = []] = [present.get(text), earlier.get(before)];
      const known = this.#knownLines.get(note) ?? new Set();
      for (const { words } of then) known.add(words);
      const added = newMentions(then, now, known);
      for (const { words } of now) known.add(words);
      this.#knownLines.set(note, new Set([...known].slice(-2 * Math.max(now.length, 50))));
      const line = added.length === 0 || events.isOver ? null : noteList.line(note);
      if (line === null || this.#isOld(line)) continue;
      const authors = added.slice(0, mostAskedAuthors).map(({ at, by }) => this.#otherAuthor(line, at, by));
      const author = authors.find((each) => each !== null);
      if (author === undefined) continue;
      this.latest = { atMs: this.#options.clock.dateMs(), ...author, title: line.title };
      events.updateStatus();
    }
  }

  /** Most edits touch no line with an `@`, and need no parser. */
  *#changedSigns(notes: readonly NoteId[]): Generator<void, { note: NoteId; before: Text; text: Text }[]> {
    const changed = [];
    for (const note of notes) {
      const [before = Text.empty, text] = [this.#lastTexts.get(note), this.#textOf(note)];
      // A deleted note keeps its last text, because it may come back.
      if (text === undefined || text === before) continue;
      this.#lastTexts.set(note, text);
      const lines = linesWithSigns(text);
      if (lines !== '' && lines !== linesWithSigns(before)) changed.push({ note, before, text });
      yield;
    }
    return changed;
  }

  /** An import brings old mentions, and so does the log from before this laptop joined. */
  #isOld({ dated, waiting, changedIndex }: NoteLine): boolean {
    const admittedIndex = this.#options.identity.introduction?.configurationIndex ?? 0;
    return dated === true || (!waiting && changedIndex <= admittedIndex);
  }

  #textOf(note: NoteId): Text | undefined {
    const { documents, notes } = this.#options;
    return (documents.local(note) ?? notes.document(note))?.text;
  }

  /**
   * Returns the author of the mention at a position. Null: it is this laptop's person.
   *
   * @param signature the name in a comment. A visitor can type any name there, so it counts only in the line of a member
   */
  #otherAuthor(line: NoteLine, at: number, signature: string | null): Pick<NewMention, 'by' | 'visitor'> | null {
    const { self, versions } = this.#options;
    const author = versions.authors(line.note, at, at).ranges[0]?.by;
    if (author?.visitor !== undefined) return { by: author.name, visitor: author.visitor };
    if (signature !== null) return { by: signature };
    return (author?.member ?? line.changedByMember) === self ? null : { by: author?.name ?? line.changedBy };
  }
}

const signedLines = new WeakMap<Text, string>();

/** A text is a tree of whole lines. After an edit, only the changed branch is read again. */
function linesWithSigns(text: Text): string {
  const lines =
    signedLines.get(text) ?? (text.children?.map(linesWithSigns) ?? text.toJSON().filter(hasMentionSign)).join('');
  signedLines.set(text, lines);
  return lines;
}
