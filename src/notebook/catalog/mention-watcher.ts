import { Text } from '@codemirror/state';
import { hasMentionSign } from '../../markdown/agenda/mentions.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { noClosedThreads } from '../../notes/state/closed-threads.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { criticMarksIn } from '../../notes/text/critic-marks.ts';
import type { ClosedThread, NoteId } from '../../notes/types.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { messageOf } from '../../rpc/errors.ts';
import type { NoteListChange } from '../../rpc/member-events.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { Agenda, InboxSource, InboxItem } from './agenda.ts';
import type { InboxArrivals } from './arrivals.ts';
import { mayContainOriginals, OriginalLines } from './copied-lines.ts';
import type { InboxMarks } from './inbox-marks.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';

export interface MentionWatcherOptions extends TextSources {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'texts' | 'document' | 'find'>;
  readonly agenda: Pick<Agenda, 'ownLinesIn' | 'reader'>;
  readonly marks: Pick<InboxMarks, 'load' | 'save'>;
  readonly arrivals: Pick<InboxArrivals, 'edited' | 'added' | 'deleted' | 'seeOwnLines' | 'includingEarlierChanges'>;
  readonly events: Pick<ClusterEvents, 'isOver'>;
}

export interface SeenNote {
  readonly text: Text;
  readonly closed: readonly ClosedThread[];
}

const unseen: SeenNote = { text: Text.empty, closed: noClosedThreads };

interface ChangedNotes {
  readonly edited: { readonly before: InboxSource; readonly after: InboxSource }[];
  readonly deleted: Set<NoteId>;
}

/** Kept between scans, or each batch of an import would read all earlier notes again. */
interface OriginalsIndex {
  readonly lines: OriginalLines;
  /** The text of each note whose lines are up to date. */
  readonly texts: Map<NoteId, Text>;
  /** Which lines address the user depends on everyone's names. */
  readonly namesKey: string;
}

/**
 * Scans are debounced, because `@Ana` may be the start of `@Anabel`. The wait is capped, because a meeting may never
 * pause.
 */
const pauseMs = 2_000;
const longestWaitMs = 15_000;

/**
 * Watches for changes to the lines that address the local user. Each changed note is compared with its text at the
 * previous scan, so nothing is parsed at startup.
 */
export class MentionWatcher {
  readonly #options: MentionWatcherOptions;
  readonly #refreshes = new SerialQueue();
  readonly #lastSeen = new Map<NoteId, SeenNote>();
  /** The notes changed since the last scan. A null key means all notes. */
  readonly #changed = new Map<NoteId | null, { readonly sinceMs: number; readonly lastMs: number }>();
  #index: OriginalsIndex | null = null;
  #timer: Timer | null = null;
  #isRunning = false;

  constructor(options: MentionWatcherOptions) {
    this.#options = options;
  }

  start(): void {
    this.#isRunning = true;
    this.takeTextsAsKnown();
  }

  /** Takes the current texts as the baseline, so that none of their lines is reported as new. */
  takeTextsAsKnown(): void {
    for (const { note, text } of localTexts(this.#options))
      this.#lastSeen.set(note, { text, closed: this.#options.notes.find(note)?.closedThreads ?? noClosedThreads });
  }

  stop(): void {
    this.#isRunning = false;
    this.#timer?.cancel();
  }

  /** Scans immediately, and resolves when the marks are up to date. */
  refreshNow(): Promise<void> {
    return this.#refresh([null]);
  }

  /** Finds what is new compared with the notes that this laptop showed before a rejoin, even if it predates the admission. */
  refreshSince(earlier: ReadonlyMap<NoteId, SeenNote>): Promise<void> {
    return this.#enqueue(() => {
      this.#lastSeen.clear();
      this.#index = null;
      for (const [note, seen] of earlier) this.#lastSeen.set(note, seen);
      return this.#options.arrivals.includingEarlierChanges(() => this.#refreshNotes(this.#differingNotes()));
    });
  }

  ownLaptopsChanged(): void {
    const { marks, arrivals } = this.#options;
    void this.#enqueue(async () => {
      await marks.load();
      arrivals.seeOwnLines();
      await marks.save();
    });
  }

  notesChanged(change: NoteListChange): void {
    const { clock } = this.#options;
    const lastMs = clock.awakeMs();
    // The notes that a laptop receives during a repair are not new to its user.
    if (change.type === 'replaced' && this.#lastSeen.size === 0) return this.takeTextsAsKnown();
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
        if (due.length > 0) void this.#refresh(due);
      })
      .unref();
  }

  #takeDue(): (NoteId | null)[] {
    const nowMs = this.#options.clock.awakeMs();
    const due = [...this.#changed]
      .filter(([, { sinceMs, lastMs }]) => nowMs - lastMs >= pauseMs || nowMs - sinceMs >= longestWaitMs)
      .map(([note]) => note);
    for (const note of due) this.#changed.delete(note);
    return due;
  }

  #refresh(notes: readonly (NoteId | null)[]): Promise<void> {
    return this.#enqueue(() => this.#refreshNotes(notes.flatMap((note) => note ?? this.#differingNotes())));
  }

  #enqueue(refresh: () => Promise<void>): Promise<void> {
    return this.#refreshes
      .run(refresh)
      .catch((error: unknown) => logger.error(`a search for mentions failed: ${messageOf(error)}`));
  }

  /** Returns the notes that were changed or deleted since the last scan, with originals before their copies. */
  #differingNotes(): NoteId[] {
    const deleted = new Set(this.#lastSeen.keys());
    const changed: NoteId[] = [];
    for (const { note, text } of localTexts(this.#options)) {
      deleted.delete(note);
      const seen = this.#lastSeen.get(note);
      if (text !== seen?.text || (this.#options.notes.find(note)?.closedThreads ?? noClosedThreads) !== seen.closed)
        changed.push(note);
    }
    return [...deleted, ...changed.reverse()];
  }

  async #refreshNotes(notes: readonly NoteId[]): Promise<void> {
    const { clock, agenda, marks, arrivals } = this.#options;
    await marks.load();
    const changed = await runInSlices(clock, this.#changedSigns(notes), sliceMs, { until: () => !this.#isRunning });
    if (changed === null) return;
    const lines = await agenda.ownLinesIn(changed.edited.flatMap(({ before, after }) => [before, after]));
    if (!this.#isRunning) return;
    const reader = agenda.reader();
    const additions = changed.edited
      .map(({ before, after }) => ({
        after,
        added: arrivals.edited(after.note, lines.get(before) ?? [], lines.get(after) ?? [], reader),
      }))
      .filter(({ added }) => added.length > 0);
    if (additions.length > 0) {
      const newLines = additions.flatMap(({ added }) => added);
      const originals = await this.#originalsBefore(changed, newLines);
      await runInSlices(clock, this.#announce(additions, originals), sliceMs, { until: () => !this.#isRunning });
    }
    if (changed.deleted.size > 0) arrivals.deleted(changed.deleted);
    await marks.save();
  }

  /** Returns the lines from before this scan, or at least those that a new line may have been copied from. */
  async #originalsBefore({ edited }: ChangedNotes, newLines: readonly InboxItem[]): Promise<OriginalLines> {
    const { clock, agenda } = this.#options;
    const { namesKey } = agenda.reader();
    if (this.#index?.namesKey !== namesKey) this.#index = { lines: new OriginalLines(), texts: new Map(), namesKey };
    const { lines, texts } = this.#index;
    const mayBeOriginal = mayContainOriginals(newLines);
    const earlier = new Map(edited.map(({ before }) => [before.note, before]));
    const outdated = [...this.#lastSeen].filter(([note, { text }]) => earlier.has(note) || texts.get(note) !== text);
    const sources: InboxSource[] = [];
    await runInSlices(clock, outdated.values(), sliceMs, {
      each: ([note, { text }]) => {
        const isRead = !earlier.has(note) && mayBeOriginal(text);
        if (isRead) texts.set(note, text);
        else texts.delete(note);
        // Notes that cannot be the source of any new line are blanked, to avoid parsing them.
        sources.push(earlier.get(note) ?? { note, title: '', ...unseen, ...(isRead && { text }) });
      },
    });
    const found = await agenda.ownLinesIn(sources);
    await runInSlices(clock, sources.values(), sliceMs, { each: (each) => lines.replace(each, found.get(each) ?? []) });
    return lines;
  }

  *#announce(
    additions: readonly { readonly after: SearchableNote; readonly added: readonly InboxItem[] }[],
    originals: OriginalLines,
  ): Generator<void, void> {
    for (const { after, added } of additions) {
      yield* this.#options.arrivals.added(after, added, originals);
      originals.add(after, added);
      yield;
    }
  }

  /** Filters out edits that touch neither a comment nor a line with an `@`, so that most edits need no parsing. */
  *#changedSigns(notes: readonly NoteId[]): Generator<void, ChangedNotes> {
    const changed: ChangedNotes = { edited: [], deleted: new Set() };
    for (const note of notes) {
      const before = this.#lastSeen.get(note) ?? unseen;
      const text = this.#textOf(note);
      // Keep a deleted note's last text, because it may be restored.
      if (text === undefined) changed.deleted.add(note);
      const closed = this.#options.notes.find(note)?.closedThreads ?? noClosedThreads;
      if (text === undefined || (text === before.text && closed === before.closed)) continue;
      this.#lastSeen.set(note, { text, closed });
      if (closed !== before.closed || addressingParts(text) !== addressingParts(before.text))
        changed.edited.push({ before: { note, title: '', ...before }, after: { note, title: '', text, closed } });
      yield;
    }
    return changed;
  }

  #textOf(note: NoteId): Text | undefined {
    const { documents, notes } = this.#options;
    const local = documents.local(note);
    return local?.isDeleted === true ? undefined : (local ?? notes.document(note))?.text;
  }
}

const knownParts = new WeakMap<Text, string>();

/**
 * Returns the parts of a text that could address someone. Cached per node of the `Text` tree, so only the changed
 * branch is rescanned after an edit.
 */
function addressingParts(text: Text): string {
  return knownParts.getOrInsertComputed(text, () =>
    (text.children?.map(addressingParts) ?? text.toJSON().map(addressingPart)).join(''),
  );
}

function addressingPart(line: string): string {
  if (hasMentionSign(line)) return line;
  const marks = line.includes('{>>') ? criticMarksIn(line) : [];
  return marks.map(({ source }) => source).join('');
}
