import { randomBytes } from 'node:crypto';
import { limits, type NoteId } from '../../../notes/types.ts';
import { withSuffix } from '../../../notes/text/names.ts';
import { tagsAndLinksOf } from '../../../notes/markdown/note-contents.ts';
import { titleInLink, titleKey } from '../../../notes/text/tags-and-links.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { ApiError, messageOf } from '../../errors.ts';
import { committedIndex } from '../../raft/proposals.ts';
import type { TimeLimit } from '../../shared/time-limits.ts';
import { TextBudget } from './text-budget.ts';

export interface ImportOptions {
  /** Appended to the title of a note if another text has the same title. */
  readonly mark: string;
  /** Applies to each wait for the majority. */
  readonly timeoutMs: TimeLimit;
  readonly progress: (done: number, total: number) => void;
  /** Ends the import after the notes that it has begun. */
  readonly signal?: AbortSignal;
}

export interface Imported {
  readonly imported: number;
  /** The number of notes whose text already existed. */
  readonly skipped: number;
}

export interface IncomingNote {
  readonly title: string;
  /** The ID of the note in a backup. */
  readonly original?: NoteId;
  /** Absent: the note gets the present time. */
  readonly dateMs?: number | undefined;
  /** Returns the texts that an earlier import may have made of `text`, with the one for this import first. */
  readonly forms?: (text: string) => readonly string[];
  /** Null: the note is left out. */
  readonly text: () => Promise<string | null>;
  readonly created?: (title: string, isChanged: boolean) => void;
}

/** The number of notes that wait for a majority at the same time. */
const concurrency = 16;

/**
 * Skips existing notes, so that an interrupted import can be repeated. Chooses all titles first, because links must follow them.
 *
 * @throws ApiError whose message states the number of imported notes
 */
export async function addNotes(
  cluster: Cluster,
  notes: readonly IncomingNote[],
  options: ImportOptions,
): Promise<Imported> {
  // Checks for a majority, and finds notes that another laptop has just imported.
  await cluster.parts.consensus.read(options.timeoutMs);
  return await new NoteAdder(cluster, notes, options).run();
}

/** The place of an incoming note that the cluster lacks. */
interface ImportTarget {
  readonly title: string;
  /** An empty note with this title, which gets the text. Undefined: a new note is needed. */
  readonly empty: NoteId | undefined;
}

/** One run of `addNotes`. */
class NoteAdder {
  readonly #cluster: Cluster;
  readonly #notes: readonly IncomingNote[];
  readonly #options: ImportOptions;
  readonly #existing: ExistingNotes;
  readonly #incomingKeys: ReadonlySet<string>;
  /** The marked title for the key of each title that was in use. */
  readonly #newTitles = new Map<string, string>();
  readonly #targets = new Map<IncomingNote, ImportTarget>();
  readonly #counts = { imported: 0, skipped: 0 };
  readonly #budget = new TextBudget();
  #failure: unknown = null;

  constructor(cluster: Cluster, notes: readonly IncomingNote[], options: ImportOptions) {
    this.#cluster = cluster;
    this.#notes = notes;
    this.#options = options;
    this.#existing = new ExistingNotes(cluster.parts, options.mark);
    this.#incomingKeys = new Set(notes.map(({ title }) => titleKey(title)));
  }

  async run(): Promise<Imported> {
    await this.#forEachNote((incoming) => this.#chooseTitle(incoming));
    await this.#forEachNote((incoming) => this.#add(incoming));
    if (this.#failure !== null) throw this.#errorOf(this.#failure);
    return this.#counts;
  }

  /** Begins no further note after a failure or a cancellation. */
  async #forEachNote(step: (incoming: IncomingNote) => Promise<void>): Promise<void> {
    const queue = this.#notes.values();
    const worker = async (): Promise<void> => {
      for (const note of queue) {
        if (this.#isOver) return;
        await step(note).catch((error: unknown) => (this.#failure ??= error));
      }
    };
    await Promise.all(Array.from({ length: concurrency }, worker));
  }

  /** Tries `Plan`, `Plan (imported)`, `Plan (imported) 2` and so on, until a title is free or has this text already. */
  async #chooseTitle(incoming: IncomingNote): Promise<void> {
    const { original, title: wanted } = incoming;
    const forms = await this.#textsToLookFor(incoming);
    if (forms === null) return;
    for (let attempt = 0; ; attempt += 1) {
      const title = markedTitle(wanted, this.#options.mark, attempt);
      const exists = forms.some((form) => this.#existing.has(original, title, form));
      const target = exists ? null : this.#claim(title, wanted, attempt);
      if (!exists && target === null) continue;
      if (title !== wanted) this.#newTitles.set(titleKey(wanted), title);
      if (target === null) this.#count('skipped');
      else this.#targets.set(incoming, target);
      return;
    }
  }

  /** Returns the texts that an earlier import may have made of a note. Null: the note is left out. */
  async #textsToLookFor(incoming: IncomingNote): Promise<readonly string[] | null> {
    // Reading a file takes time, and most titles are free.
    if (incoming.original === undefined && !this.#existing.knowsTitle(incoming.title)) return [];
    const text = await incoming.text();
    return text === null ? null : (incoming.forms?.(text) ?? [text]);
  }

  /** Returns null if the title belongs to another note, in the cluster or in this import. */
  #claim(title: string, wanted: string, attempt: number): ImportTarget | null {
    if (attempt > 0 && this.#incomingKeys.has(titleKey(title))) return null;
    const empty = this.#existing.takeEmpty(title);
    const mayShareTitle = wanted === '' || this.#options.mark === '';
    const isFree = empty !== undefined || mayShareTitle || !this.#existing.knowsTitle(title);
    return isFree ? { title, empty } : null;
  }

  async #add(incoming: IncomingNote): Promise<void> {
    const target = this.#targets.get(incoming);
    if (target === undefined) return;
    const text = await incoming.text();
    if (text === null) return;
    const insert = this.#finalText(incoming, text);
    await this.#budget.spend(insert.length, async () => {
      if (this.#isOver) return;
      await this.#write(incoming, target, insert).catch((error: unknown) => { this.#failure ??= error; throw error; });
    incoming.created?.(target.title, insert !== text);
    this.#count('imported');
    });
  }

  async #write(incoming: IncomingNote, target: ImportTarget, insert: string): Promise<void> {
    // Each imported note is dated, also a fresh one, because windows mark no such note as unread.
    const dateMs = incoming.dateMs ?? Date.now();
    const note = target.empty ?? (await this.#create(target.title, dateMs));
    if (insert === '') return;
    await this.#cluster.parts.documents.edit(note, [{ from: 0, to: 0, insert }], this.#options.timeoutMs, dateMs);
  }

  /** Links follow the new titles: `[[Plan]]` becomes `[[Plan (imported)]]`. A text that would get too long stays as it is. */
  #finalText(incoming: IncomingNote, text: string): string {
    const [form = text] = incoming.forms?.(text) ?? [];
    const titles = this.#newTitles;
    const linked = titles.size === 0 ? form : withLinkTitles(form, (title) => titles.get(titleKey(title)));
    return linked.length > limits.noteLength ? text : linked;
  }

  async #create(title: string, dateMs: number): Promise<NoteId> {
    const note = randomBytes(16).toString('hex');
    const command = { type: 'create-note', note, title, atMs: dateMs, dated: true } as const;
    committedIndex(await this.#cluster.run(command, 'A note', this.#options.timeoutMs));
    return note;
  }

  get #isOver(): boolean {
    return this.#failure !== null || this.#options.signal?.aborted === true;
  }

  get #done(): number {
    return this.#counts.imported + this.#counts.skipped;
  }

  #count(outcome: keyof Imported): void {
    this.#counts[outcome] += 1;
    this.#options.progress(this.#done, this.#notes.length);
  }

  #errorOf(failure: unknown): Error {
    if (!(failure instanceof ApiError)) return new Error(messageOf(failure), { cause: failure });
    return new ApiError(
      failure.code,
      `${this.#done} of ${this.#notes.length} notes were imported. Then the import stopped: ${failure.message} ` +
        'Repeat the import to continue. Existing notes are skipped.',
    );
  }
}

function markedTitle(title: string, mark: string, attempt: number): string {
  if (attempt === 0) return title;
  return withSuffix(title, attempt === 1 ? mark : `${mark} ${attempt}`);
}

/** `titleFor` returns undefined for a link that stays. */
function withLinkTitles(text: string, titleFor: (title: string) => string | undefined): string {
  let result = '';
  let end = 0;
  for (const { from, title } of tagsAndLinksOf(text).links) {
    const newTitle = titleFor(title);
    if (newTitle === undefined) continue;
    result += `${text.slice(end, from)}[[${titleInLink(newTitle)}`;
    end = from + '[['.length + title.length;
  }
  return result + text.slice(end);
}

/** The notes that existed before the import. Compares titles as links do. */
class ExistingNotes {
  readonly #notes: NotesState;
  readonly #markKey: string;
  readonly #byTitle = new Map<string, NoteId[]>();
  /** The values are titles. */
  readonly #empty = new Map<NoteId, string>();

  constructor({ notes, documents }: Cluster['parts'], mark: string) {
    this.#notes = notes;
    this.#markKey = titleKey(mark);
    for (const { note, title, version } of notes.notes()) {
      if (version === 0 && !documents.isWaiting(note)) this.#empty.set(note, title);
      const known = this.#byTitle.get(titleKey(title));
      if (known === undefined) this.#byTitle.set(titleKey(title), [note]);
      else known.push(note);
    }
  }

  /** Returns each note that never had text once. An interrupted import leaves such notes behind. */
  takeEmpty(title: string): NoteId | undefined {
    return this.#byTitle
      .get(titleKey(title))
      ?.find((note) => this.#empty.get(note) === title && this.#empty.delete(note));
  }

  knowsTitle(title: string): boolean {
    return this.#byTitle.has(titleKey(title));
  }

  /** Finds the text in the original note or in any note with the title. An earlier import may have marked its links. */
  has(original: NoteId | undefined, title: string, text: string): boolean {
    const candidates = [original, ...(this.#byTitle.get(titleKey(title)) ?? [])];
    return candidates.some((note) => {
      const known = note === undefined ? undefined : this.#notes.document(note)?.text;
      if (known === undefined) return false;
      if (known.length === text.length) return known.toString() === text;
      return this.#markKey !== '' && text.includes('[[') && this.#unmarked(known.toString()) === this.#unmarked(text);
    });
  }

  #unmarked(text: string): string {
    return withLinkTitles(text, (title) => titleKey(title).split(this.#markKey)[0]);
  }
}
