import { randomBytes } from 'node:crypto';
import type { ImportReport } from '../../api/contract.ts';
import { limits, type NoteId } from '../../notes/types.ts';
import { withSuffix } from '../../notes/text/names.ts';
import { frontMatterLength, tagsAndLinksOf, titleInLink, titleKey } from '../../notes/text/tags-and-links.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { ApiError, messageOf } from '../errors.ts';
import { FolderNotes } from '../folders/folder-notes.ts';
import { committedIndex } from '../raft/proposals.ts';
import { SerialQueue } from '../shared/serial-queue.ts';
import { fileError } from '../snapshots/save-backup.ts';

export interface ImportOptions {
  /** Appended to the title of a note if another text has the same title. */
  readonly mark: string;
  /** Applies to each note. */
  readonly timeoutMs: number;
  readonly progress: (done: number, total: number) => void;
}

export interface Imported {
  readonly imported: number;
  /** The number of notes whose text already existed. */
  readonly skipped: number;
}

/** The number of notes that wait for a majority at the same time. */
const concurrency = 16;

type ImportTarget = Pick<Cluster, 'notes' | 'documents' | 'run' | 'consensus'>;

interface IncomingNote {
  readonly title: string;
  /** The ID of the note in a backup. */
  readonly original?: NoteId;
  /** Null: the note is left out. */
  readonly text: () => Promise<string | null>;
  readonly created?: (title: string, hasNewLinks: boolean) => void;
}

/** Adds the notes of a backup, in the order of their last change. Throws like `addNotes`. */
export function importNotes(cluster: ImportTarget, source: NotesState, options: ImportOptions): Promise<Imported> {
  const notes = source.notes().map(({ note, title }) => ({
    title,
    original: note,
    text: () => Promise.resolve(source.note(note)?.text ?? null),
  }));
  return addNotes(cluster, notes.reverse(), options);
}

/** Adds the Markdown files of a folder and their images. Throws ApiError `file-unreadable`, and like `addNotes`. */
export async function importFolder(cluster: Cluster, path: string, options: ImportOptions): Promise<ImportReport> {
  const folder = await FolderNotes.read(path, cluster.attachments).catch((error: unknown) => {
    throw fileError(error, 'file-unreadable');
  });
  const imported: string[] = [];
  const conversions = new SerialQueue();
  const notes = [...folder.titles].map(([file, title]): IncomingNote => ({
    title,
    text: () => conversions.run(() => folder.textOf(file)),
    created: (newTitle, hasNewLinks) => {
      imported.push(newTitle);
      if (newTitle !== title) folder.remark({ kind: 'renamed', file, detail: newTitle });
      if (hasNewLinks) folder.remark({ kind: 'converted', file });
    },
  }));
  // The list of notes shows the last one first.
  const { skipped } = await addNotes(cluster, notes.reverse(), options);
  return { imported: imported.sort(), skipped, ...folder.finish() };
}

/**
 * Skips existing notes, so that an interrupted import can be repeated. Chooses all titles first, because links must follow them.
 *
 * @throws ApiError whose message states the number of imported notes
 */
async function addNotes(
  cluster: ImportTarget,
  notes: readonly IncomingNote[],
  { mark, timeoutMs, progress }: ImportOptions,
): Promise<Imported> {
  await cluster.consensus.read(timeoutMs); // checks for a majority, and finds notes that another laptop has just imported
  const present = new PresentNotes(cluster, mark);
  const incomingKeys = new Set(notes.map(({ title }) => titleKey(title)));
  /** The marked title for the key of each title that was in use. */
  const newTitles = new Map<string, string>();
  const missing = new Map<IncomingNote, { readonly title: string; readonly empty: NoteId | undefined }>();
  const counts = { imported: 0, skipped: 0 };
  let failure: unknown = null;

  const create = async (title: string): Promise<NoteId> => {
    const note = randomBytes(16).toString('hex');
    committedIndex(await cluster.run({ type: 'create-note', note, title, atMs: Date.now() }, 'A note', timeoutMs));
    return note;
  };
  const count = (outcome: keyof Imported): void => {
    counts[outcome] += 1;
    progress(counts.imported + counts.skipped, notes.length);
  };
  const chooseTitle = async (incoming: IncomingNote): Promise<void> => {
    const { original, title: wanted } = incoming;
    // Reading a file takes time, and most titles are free.
    const text = original !== undefined || present.knowsTitle(wanted) ? await incoming.text() : '';
    if (text === null) return;
    for (let attempt = 0; ; attempt += 1) {
      const title = attempt === 0 ? wanted : withSuffix(wanted, attempt === 1 ? mark : `${mark} ${attempt}`);
      const isPresent = present.has(original, title, text);
      if (!isPresent && attempt > 0 && incomingKeys.has(titleKey(title))) continue;
      const empty = isPresent ? undefined : present.takeEmpty(title);
      if (!isPresent && empty === undefined && present.knowsTitle(title) && wanted !== '' && mark !== '') continue;
      if (title !== wanted) newTitles.set(titleKey(wanted), title);
      if (isPresent) count('skipped');
      else missing.set(incoming, { title, empty });
      return;
    }
  };
  const bringIn = async (incoming: IncomingNote): Promise<void> => {
    const place = missing.get(incoming);
    const text = place === undefined ? null : await incoming.text();
    if (place === undefined || text === null) return;
    const linked = newTitles.size === 0 ? text : withLinkTitles(text, (title) => newTitles.get(titleKey(title)));
    const insert = linked.length > limits.noteLength ? text : linked;
    const note = place.empty ?? (await create(place.title));
    if (insert !== '') await cluster.documents.edit(note, [{ from: 0, to: 0, insert }], timeoutMs);
    incoming.created?.(place.title, insert !== text);
    count('imported');
  };
  for (const step of [chooseTitle, bringIn]) {
    const queue = notes.values();
    const worker = async (): Promise<void> => {
      for (const note of queue) {
        if (failure !== null) return;
        await step(note).catch((error: unknown) => (failure ??= error));
      }
    };
    await Promise.all(Array.from({ length: concurrency }, worker));
  }
  if (failure === null) return counts;
  if (!(failure instanceof ApiError)) throw new Error(messageOf(failure), { cause: failure });
  throw new ApiError(
    failure.code,
    `${counts.imported + counts.skipped} of ${notes.length} notes were imported. Then the import stopped: ${failure.message} ` +
      'Repeat the import to continue. Existing notes are skipped.',
  );
}

/** `titleFor` returns undefined for a link that stays. */
function withLinkTitles(text: string, titleFor: (title: string) => string | undefined): string {
  const bodyStart = frontMatterLength(text);
  let result = '';
  let end = 0;
  for (const { from, title } of tagsAndLinksOf(text).links) {
    const newTitle = titleFor(title);
    if (newTitle === undefined || from < bodyStart) continue;
    result += `${text.slice(end, from)}[[${titleInLink(newTitle)}`;
    end = from + '[['.length + title.length;
  }
  return result + text.slice(end);
}

/** The notes that existed before the import. Compares titles as links do. */
class PresentNotes {
  readonly #notes: NotesState;
  readonly #markKey: string;
  readonly #byTitle = new Map<string, NoteId[]>();
  /** The values are titles. */
  readonly #empty = new Map<NoteId, string>();

  constructor({ notes, documents }: ImportTarget, mark: string) {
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
