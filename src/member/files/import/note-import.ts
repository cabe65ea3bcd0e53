import { randomBytes } from 'node:crypto';
import type { ImportPreview, ImportReport } from '../../../api/contract.ts';
import { limits, type NoteId } from '../../../notes/types.ts';
import { withSuffix } from '../../../notes/text/names.ts';
import { tagsAndLinksOf } from '../../../notes/markdown/note-contents.ts';
import { titleInLink, titleKey } from '../../../notes/text/tags-and-links.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { ApiError, messageOf } from '../../errors.ts';
import { FolderNotes } from './folder-notes.ts';
import { withFolderTag } from './folder-tags.ts';
import { openSource } from './sources/open-source.ts';
import { committedIndex } from '../../raft/proposals.ts';
import { fileError } from '../../shared/file-errors.ts';

export interface ImportOptions {
  /** Appended to the title of a note if another text has the same title. */
  readonly mark: string;
  /** Applies to each note. */
  readonly timeoutMs: number;
  readonly progress: (done: number, total: number) => void;
  /** Ends the import after the notes that it has begun. */
  readonly signal?: AbortSignal;
}

export interface FolderImportOptions extends ImportOptions {
  readonly folderTags?: boolean;
}

export interface Imported {
  readonly imported: number;
  /** The number of notes whose text already existed. */
  readonly skipped: number;
}

/** The number of notes that wait for a majority at the same time. */
const concurrency = 16;

interface IncomingNote {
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

/** Adds the notes of a backup, in the order of their last change. Throws like `addNotes`. */
export function importNotes(cluster: Cluster, source: NotesState, options: ImportOptions): Promise<Imported> {
  const notes = source.notes().map(({ note, title }) => ({
    title,
    original: note,
    text: () => Promise.resolve(source.note(note)?.text ?? null),
  }));
  return addNotes(cluster, notes.reverse(), options);
}

/** Throws like `withFolder`. */
export function previewFolder(path: string): Promise<ImportPreview> {
  return withFolder(path, undefined, (folder) => Promise.resolve(folder.preview()));
}

/** Adds the Markdown files of a folder or a ZIP file, and their attachments. Throws like `withFolder` and `addNotes`. */
export function importFolder(cluster: Cluster, path: string, options: FolderImportOptions): Promise<ImportReport> {
  const { signal, folderTags = false } = options;
  return withFolder(path, signal, async (folder) => {
    const imported: string[] = [];
    const notes = folder.notes().map(({ file, title, dateMs, folder: name, tag }): IncomingNote => ({
      title,
      dateMs,
      text: () => folder.textOf(file, cluster.parts.images),
      forms: (text) => (folderTags ? [withFolderTag(text, tag), text] : [text, withFolderTag(text, tag)]),
      created: (newTitle, isChanged) => {
        imported.push(newTitle);
        if (newTitle !== title) folder.remarks.add({ kind: 'renamed', file, detail: newTitle });
        if (isChanged) folder.remarks.add({ kind: 'converted', file });
        if (!folderTags && name !== '') folder.remarks.add({ kind: 'folder', file: name });
      },
    }));
    // The list of notes shows the last one first.
    const { skipped } = await addNotes(cluster, notes.reverse(), options);
    const isCancelled = signal?.aborted === true;
    if (!isCancelled) folder.remarkUnusedFiles();
    return { imported: imported.sort(), skipped, ...folder.report(), ...(isCancelled ? { cancelled: true } : {}) };
  });
}

/** @throws ApiError `file-unreadable` or `too-many-files` */
async function withFolder<T>(
  path: string,
  signal: AbortSignal | undefined,
  use: (folder: FolderNotes) => Promise<T>,
): Promise<T> {
  const source = await openSource(path).catch((error: unknown) => {
    throw fileError(error, 'file-unreadable');
  });
  try {
    return await use(await FolderNotes.read(source, signal));
  } finally {
    await source.close();
  }
}

/**
 * Skips existing notes, so that an interrupted import can be repeated. Chooses all titles first, because links must follow them.
 *
 * @throws ApiError whose message states the number of imported notes
 */
async function addNotes(
  cluster: Cluster,
  notes: readonly IncomingNote[],
  { mark, timeoutMs, progress, signal }: ImportOptions,
): Promise<Imported> {
  await cluster.parts.consensus.read(timeoutMs); // checks for a majority, and finds notes that another laptop has just imported
  const present = new PresentNotes(cluster.parts, mark);
  const incomingKeys = new Set(notes.map(({ title }) => titleKey(title)));
  /** The marked title for the key of each title that was in use. */
  const newTitles = new Map<string, string>();
  const missing = new Map<IncomingNote, { readonly title: string; readonly empty: NoteId | undefined }>();
  const counts = { imported: 0, skipped: 0 };
  let failure: unknown = null;

  const create = async (title: string, dateMs?: number): Promise<NoteId> => {
    const note = randomBytes(16).toString('hex');
    const time = dateMs === undefined ? { atMs: Date.now() } : ({ atMs: dateMs, dated: true } as const);
    committedIndex(await cluster.run({ type: 'create-note', note, title, ...time }, 'A note', timeoutMs));
    return note;
  };
  const count = (outcome: keyof Imported): void => {
    counts[outcome] += 1;
    progress(counts.imported + counts.skipped, notes.length);
  };
  const chooseTitle = async (incoming: IncomingNote): Promise<void> => {
    const { original, title: wanted } = incoming;
    // Reading a file takes time, and most titles are free.
    const isInDoubt = original !== undefined || present.knowsTitle(wanted);
    const text = isInDoubt ? await incoming.text() : '';
    if (text === null) return;
    const forms = isInDoubt ? (incoming.forms?.(text) ?? [text]) : [];
    for (let attempt = 0; ; attempt += 1) {
      const title = attempt === 0 ? wanted : withSuffix(wanted, attempt === 1 ? mark : `${mark} ${attempt}`);
      const isPresent = forms.some((form) => present.has(original, title, form));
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
    const [form = text] = incoming.forms?.(text) ?? [];
    const linked = newTitles.size === 0 ? form : withLinkTitles(form, (title) => newTitles.get(titleKey(title)));
    const insert = linked.length > limits.noteLength ? text : linked;
    const note = place.empty ?? (await create(place.title, incoming.dateMs));
    if (insert !== '')
      await cluster.parts.documents.edit(note, [{ from: 0, to: 0, insert }], timeoutMs, incoming.dateMs);
    incoming.created?.(place.title, insert !== text);
    count('imported');
  };
  for (const step of [chooseTitle, bringIn]) {
    const queue = notes.values();
    const worker = async (): Promise<void> => {
      for (const note of queue) {
        if (failure !== null || signal?.aborted === true) return;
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
class PresentNotes {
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
