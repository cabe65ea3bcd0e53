import { basename, join } from 'node:path';
import type { CopyLine, CopyState } from '../../api/notes/copies.ts';
import { NoteSession } from '../../sync/session/note-session.ts';
import { unsentText } from '../../sync/session/saved-session.ts';
import { previewOf } from '../../notes/text/preview.ts';
import type { NoteId, NoteSummary } from '../../notes/types.ts';
import { asMemberId } from '../../raft/types.ts';
import { listArchiveFolders, listIfPresent, parseArchiveFolderName } from '../../storage/archive.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import type { ArchivedCopyRecord } from '../../storage/types.ts';
import { AttachmentStore, type HeldAttachments } from '../../notebook/attachments/attachment-store.ts';
import type { BackupSource } from '../save-backup.ts';
import { copyBeingMerged } from '../repair/self-repair.ts';
import { readArchive, type ArchivePlace } from './archive-contents.ts';
import { eraseInArchive } from './erase-in-archive.ts';
import { deleteArchivedCopy, isInUse } from './archived-copy-deletion.ts';
import { noteLine } from '../../notebook/catalog/note-list.ts';
import type { MemberRecord } from '../../replica/disk/member-record.ts';
import type { ReadableNotes } from '../../replica/disk/salvage-notes.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { fingerprint } from '../../rpc/names.ts';
import { savedSessions } from '../../sync/session/outbox-records.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { SerialQueue } from '../../system/serial-queue.ts';

export interface ArchivedCopiesOptions {
  readonly clock: Clock;
  readonly directory: Pick<DataDirectory, 'leftPath' | 'damagedPath' | 'files' | 'compression'>;
  readonly record: MemberRecord;
  readonly events: Pick<MemberEvents, 'updateStatus' | 'binChanged'>;
  /**
   * Lets us wait until this laptop has finished leaving a cluster, since its archive is listed before the files are
   * moved.
   */
  readonly transitions?: Pick<SerialQueue, 'idle'>;
  /** Returns the notes that a cluster has erased, if this laptop is in that cluster. */
  readonly erasedIn?: (clusterId: string) => readonly NoteId[];
}

/** How long a copy's notes stay cached after the last call. */
const cacheMs = 120_000;

/** The archived copies of the clusters that this laptop has left. People can read and delete them, but not change them. */
export class ArchivedCopies {
  readonly #options: ArchivedCopiesOptions;
  /** Caches the most recently read copy, because people usually read several of its notes. */
  #open: {
    readonly copy: string;
    readonly lastErased: NoteId | undefined;
    readonly notes: Promise<ArchivedCopyNotes>;
  } | null = null;
  #cacheTimer: Timer | null = null;
  /** Deleted copies that `member.json` may still contain. */
  readonly #deleted = new Set<string>();
  readonly #deleting = new Map<string, Promise<string | null>>();
  /** The notes that other clusters have erased, by cluster ID. They stay hidden even if the files cannot be changed. */
  readonly #erasedElsewhere = new Map<string, readonly NoteId[]>();
  /** Serialises the access to the files. Among other reasons, Windows cannot move open files. */
  readonly #access = new SerialQueue();

  constructor(options: ArchivedCopiesOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#records().length;
  }

  /** Newest first. */
  list(): CopyLine[] {
    return [...this.#records()].reverse().map((record) => this.#line(record));
  }

  /** Rereads the files, bypassing the cache. Throws ApiError. */
  async open(copy: string): Promise<CopyState> {
    this.#open = null;
    const notes = await this.notes(copy);
    return { ...this.#line(this.#record(copy)), ...notes.state() };
  }

  /** Throws ApiError. */
  notes(copy: string): Promise<ArchivedCopyNotes> {
    this.#restartCacheTimer();
    const record = this.#record(copy);
    const lastErased = this.#erasedFrom(record).at(-1);
    if (this.#open?.copy === copy && this.#open.lastErased === lastErased) return this.#open.notes;
    const notes = this.#read(record);
    const open = { copy, lastErased, notes };
    this.#open = open;
    notes.catch(() => {
      if (this.#open === open) this.#open = null; // the user may yet restore the files
    });
    return notes;
  }

  /** Reads the notes of a copied data directory from a folder of `left/`, under a new cluster name. Throws ApiError. */
  copiedNotes(folder: string, clusterName: string): Promise<ArchivedCopyNotes> {
    return this.#read({ folder, clusterName, by: null, atMs: 0 });
  }

  /**
   * Returns null if everything was deleted, or else the folder of leftovers to be removed at the next startup. Throws
   * ApiError.
   */
  delete(copy: string): Promise<string | null> {
    return this.#deleting.getOrInsertComputed(copy, () =>
      this.#delete(copy).finally(() => this.#deleting.delete(copy)),
    );
  }

  async #delete(copy: string): Promise<string | null> {
    const { record } = this.#options;
    await this.#filesMoved();
    const { folder } = this.#record(copy);
    if (folder === copyBeingMerged(record.file.repair)?.folder)
      throw new ApiError(
        'refused',
        'These notes have not been merged yet, so they were kept. Try again after rejoining.',
      );
    return await this.deleteFolder(folder);
  }

  /** Like `delete`, but also accepts a redundant copy, which is not listed. */
  async deleteFolder(folder: string): Promise<string | null> {
    const { directory, record, events } = this.#options;
    const remainsIn = await this.#access.run(() =>
      deleteArchivedCopy(directory, record, folder, () => {
        this.#deleted.add(folder);
        if (this.#open?.copy === folder) this.#open = null;
        events.updateStatus();
      }),
    );
    // Names only differ by the second, so the next copy may get this one.
    if (remainsIn === null) this.#deleted.delete(folder);
    return remainsIn;
  }

  /** Removes erased notes from a folder in `left/`, even if it is too old to be listed. Throws disk errors. */
  erase(folder: string, purged: readonly NoteId[]): Promise<void> {
    const { clock, directory } = this.#options;
    return this.#access.run(async () => {
      if (this.#deleted.has(folder)) return;
      const place = this.#placeOf(this.#records().find((each) => each.folder === folder) ?? { folder });
      if (await this.#hasNotes(place)) await eraseInArchive(place, purged, { ...directory, clock });
      if (this.#open?.copy === folder && this.#open.lastErased !== purged.at(-1)) this.#open = null;
    });
  }

  /** Like `erase`, for all copies of a cluster that another member of this app is in. */
  async eraseOf(clusterId: string, purged: readonly NoteId[]): Promise<void> {
    const { directory, record, events } = this.#options;
    this.#erasedElsewhere.set(clusterId, purged);
    await this.#filesMoved();
    const folders = (await listArchiveFolders(directory))
      .map((path) => basename(path))
      .filter((folder) => parseArchiveFolderName(folder).clusterId === clusterId && !isInUse(record.file, folder));
    // A window may be showing one of these copies.
    if (folders.length > 0) events.binChanged.emit();
    for (const folder of folders) await this.erase(folder, purged);
  }

  stop(): void {
    this.#cacheTimer?.cancel();
    this.#open = null;
  }

  #restartCacheTimer(): void {
    this.#cacheTimer?.cancel();
    this.#cacheTimer = this.#options.clock.after(cacheMs, () => (this.#open = null)).unref();
  }

  async #read(record: ArchivedCopyRecord): Promise<ArchivedCopyNotes> {
    const { clock, directory } = this.#options;
    await this.#filesMoved();
    const { clusterId } = this.#line(record);
    const place = this.#placeOf(record);
    try {
      const { readable, outbox } = await this.#access.run(async () => {
        if (!(await this.#hasNotes(place))) throw new Error('it contains neither a log nor a snapshot');
        return await readArchive(place, this.#erasedFrom(record), { ...directory, clock });
      });
      const attachmentStore = new AttachmentStore(join(place.keptIn, 'attachments'), directory.files, clock);
      return new ArchivedCopyNotes({ id: clusterId, name: record.clusterName }, readable, outbox, attachmentStore);
    } catch (error) {
      throw new ApiError('copy-unreadable', `The copy in ${place.notesIn} cannot be read: ${messageOf(error)}`);
    }
  }

  #placeOf({
    folder,
    damaged,
    appliedIndex,
  }: Pick<ArchivedCopyRecord, 'folder' | 'damaged' | 'appliedIndex'>): ArchivePlace {
    const { leftPath, damagedPath } = this.#options.directory;
    const keptIn = join(leftPath, folder);
    return { keptIn, notesIn: damaged === undefined ? keptIn : join(damagedPath, damaged), appliedIndex };
  }

  async #hasNotes({ notesIn }: ArchivePlace): Promise<boolean> {
    const names = await listIfPresent(notesIn, this.#options.directory.files);
    return names.includes('log') || names.includes('snapshots');
  }

  #erasedFrom({ folder }: ArchivedCopyRecord): readonly NoteId[] {
    const { clusterId } = parseArchiveFolderName(folder);
    const own = this.#options.erasedIn?.(clusterId) ?? [];
    return own.length > 0 ? own : (this.#erasedElsewhere.get(clusterId) ?? []);
  }

  async #filesMoved(): Promise<void> {
    const { record, transitions } = this.#options;
    if (record.file.leaving === true || record.file.repair?.letIn === false) await transitions?.idle();
  }

  #record(copy: string): ArchivedCopyRecord {
    const record = this.#records().find(({ folder }) => folder === copy);
    if (record === undefined) throw new ApiError('unknown-copy', 'This copy does not exist.');
    return record;
  }

  #records(): readonly ArchivedCopyRecord[] {
    const { kept = [], repair } = this.#options.record.file;
    const all = kept.concat(copyBeingMerged(repair) ?? []);
    return all.filter(({ folder, isRedundant }) => isRedundant !== true && !this.#deleted.has(folder));
  }

  #line({ folder, cameOver = false, damaged, clusterName, by, atMs }: ArchivedCopyRecord): CopyLine {
    const { leftPath, damagedPath } = this.#options.directory;
    const { clusterId, copiedAtMs } = parseArchiveFolderName(folder);
    const alsoIn = damaged === undefined ? null : join(damagedPath, damaged);
    return {
      copy: folder,
      clusterId,
      clusterName,
      by,
      cameOver,
      atMs,
      keptIn: join(leftPath, folder),
      alsoIn,
      ...(copiedAtMs !== null && { copied: true }),
    };
  }
}

/** The notes in an archived copy, including uncommitted edits and drafts. */
export class ArchivedCopyNotes {
  readonly #cluster: { readonly id: string; readonly name: string };
  readonly #readable: ReadableNotes;
  readonly #attachments: HeldAttachments;
  readonly #waiting: ReadonlyMap<NoteId, NoteSession>;
  /** The text inserted by pending edits that do not apply to what is readable of their note. */
  readonly #unplaced: ReadonlyMap<NoteId, string>;

  constructor(
    cluster: { readonly id: string; readonly name: string },
    readable: ReadableNotes,
    outbox: ReadonlyMap<string, Uint8Array>,
    attachments: HeldAttachments,
  ) {
    this.#cluster = cluster;
    this.#readable = readable;
    this.#attachments = attachments;
    const waiting = new Map<NoteId, NoteSession>();
    const unplaced = new Map<NoteId, string>();
    for (const [note, kept] of savedSessions(outbox)) {
      const opened = NoteSession.open(readable.notes, { note, editor: '', epoch: '', saved: kept });
      const text = (opened.type === 'open' ? opened.lost?.text : unsentText(kept)) ?? '';
      if (text !== '') unplaced.set(note, text);
      if (opened.type === 'open' && opened.session.isWaiting) waiting.set(note, opened.session);
    }
    this.#waiting = waiting;
    this.#unplaced = unplaced;
  }

  state(): Omit<CopyState, keyof CopyLine> {
    const { notes, completeUpTo, reached, missing } = this.#readable;
    const nameOf = (member: string): string => notes.member(member)?.name ?? fingerprint(asMemberId(member));
    const isWaiting = (note: NoteId): boolean => this.#waiting.has(note) || this.#unplaced.has(note);
    const added = [...this.#waiting.values()].filter(({ note }) => notes.document(note) === null).map(summaryOf);
    const lines = [...added, ...notes.notes()].map((each) =>
      noteLine({ ...each, title: this.#waiting.get(each.note)?.title ?? each.title }, nameOf, isWaiting(each.note)),
    );
    return { notes: lines, completeUpTo, reached, missing };
  }

  /** Throws ApiError `unknown-note`. */
  read(note: NoteId): { title: string; text: string; pending: readonly (readonly [number, number])[] } {
    const found = this.#readable.notes.note(note);
    const session = this.#waiting.get(note);
    if (found === null && session === undefined)
      throw new ApiError('unknown-note', 'This copy does not contain the note.');
    const title = session?.title ?? found?.title ?? '';
    const { text, pending } = session?.state() ?? { text: found?.text ?? '', pending: [] };
    const unplaced = this.#unplaced.get(note);
    if (unplaced === undefined) return { title, text, pending };
    // Text without a known position is appended.
    const whole = `${text}\n\n${unplaced}`;
    return { title, text: whole, pending: [...pending, [whole.length - unplaced.length, whole.length]] };
  }

  /** A backup only contains committed text. An export also includes the pending edits. */
  source(): BackupSource {
    const { notes, index, missing } = this.#readable;
    return {
      notes,
      attachments: this.#attachments,
      capture: () => ({ index, state: notes.capture() }),
      cluster: { ...this.#cluster, members: notes.roster().flatMap(({ name }) => (name === '' ? [] : [name])) },
      waiting: new Set([...this.#waiting.keys(), ...this.#unplaced.keys()]).size,
      missing: missing.length === 0 ? null : missing,
      shown: { lines: () => this.state().notes, textOf: (note) => this.read(note).text },
    };
  }
}

/** Summarises a note that only exists in the outbox. */
function summaryOf({ note, title, text, changedBy, changedAtMs }: NoteSession): NoteSummary {
  const change = { changedIndex: 0, changedBy: changedBy?.editor ?? '', changedAtMs: changedAtMs ?? 0 };
  return { note, title: title ?? '', pinned: false, version: 0, preview: previewOf(text), ...change };
}
