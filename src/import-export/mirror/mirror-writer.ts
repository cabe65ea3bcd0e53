import type { MirrorLine } from '../../api/contract.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { collectReferences, referencesIn, referencesInHistory } from '../../notebook/attachments/references.ts';
import { lastPurgedNote } from '../../replica/disk/purge-record.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { noteFileStem } from '../shared/file-names.ts';
import { MirrorFiles, type MirroredText } from './mirror-files.ts';
import type { MirrorLedger, MirrorSettings } from './mirror-ledger.ts';
import { mirroredAttachments, removeUnusedAttachments } from './unused-attachments.ts';

/**
 * How long to batch edits. Added to the note list's 250 ms delay, this leaves over a second for writing within the
 * promised two seconds.
 */
const delayMs = 500;
export const retryMs = 5_000;
/** An edit waits for the current batch, which takes about 0.15 s with syncs of 10 ms. */
const notesPerBatch = 32;

export interface MirrorWriterOptions {
  readonly cluster: Cluster;
  readonly lifecycle: Pick<Lifecycle, 'readyCluster'>;
  readonly ledger: MirrorLedger;
  readonly settings: MirrorSettings;
}

/** Keeps the mirrored files in sync with a running cluster. No timer runs while the notes are idle. */
export class MirrorWriter {
  readonly #options: MirrorWriterOptions;
  readonly #files: MirrorFiles;
  readonly #rounds = new SerialQueue();
  readonly #edited = new Set<NoteId>();
  /** The notes that the current full check has yet to compare with their files. */
  readonly #unchecked = new Set<NoteId>();
  readonly #waitingForAttachments = new Set<NoteId>();
  readonly #failed = new Set<NoteId>();
  readonly #subscriptions: readonly (() => void)[];
  #timer: NodeJS.Timeout | null = null;
  #retryTimer: NodeJS.Timeout | null = null;
  #mustCheckAll = true;
  #isStopped = false;

  constructor(options: MirrorWriterOptions) {
    const { cluster, settings, ledger } = options;
    this.#options = options;
    this.#files = new MirrorFiles(settings, ledger);
    this.#subscriptions = [
      cluster.parts.noteListChanges.reported.listen((change) => {
        if (change.type === 'replaced') this.#mustCheckAll = true;
        this.#updateSoon(change.type === 'changed' ? change.notes : []);
      }),
      cluster.parts.attachmentStore.changed.listen(() => this.#updateSoon(this.#waitingForAttachments)),
    ];
    this.#updateSoon([]);
  }

  /** Compares all files with their notes, and updates them. */
  async check(): Promise<MirrorLine> {
    this.#mustCheckAll = true;
    const isFailing = !(await this.#round());
    return { folder: this.#options.settings.folder, changedFiles: this.#files.changedFiles(), isFailing };
  }

  binChanged(): void {
    if (!this.#isStopped) this.#updateSoon([]);
  }

  /** Writes the latest edits immediately, abandoning any full check. */
  async flush(): Promise<void> {
    this.#mustCheckAll = false;
    this.#unchecked.clear();
    for (const note of this.#options.cluster.parts.documents.openNotes()) this.#edited.add(note);
    await this.#round();
  }

  /** Resolves once the current batch is finished. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const unsubscribe of this.#subscriptions) unsubscribe();
    for (const timer of [this.#timer, this.#retryTimer]) if (timer !== null) clearTimeout(timer);
    await this.#rounds.idle();
  }

  #updateSoon(notes: Iterable<NoteId>): void {
    for (const note of notes) this.#edited.add(note);
    this.#timer ??= setTimeout(() => {
      this.#timer = null;
      void this.#round();
    }, delayMs);
  }

  /** Returns false if work is left for a retry. */
  async #round(): Promise<boolean> {
    const isDone = await this.#rounds
      .run(() => this.#updateFiles())
      .catch(() => {
        // An unplugged disk may have lost writes, or kept partial ones.
        this.#mustCheckAll = true;
        return false;
      });
    if (isDone || this.#isStopped) return isDone;
    this.#retryTimer ??= setTimeout(() => {
      this.#retryTimer = null;
      this.#updateSoon(this.#failed);
    }, retryMs);
    return false;
  }

  async #updateFiles(): Promise<boolean> {
    const { cluster, lifecycle } = this.#options;
    await this.#files.restoreMarker();
    await this.#files.requireFolder();
    if (this.#mustCheckAll) {
      await this.#files.checkLeftovers();
      this.#mustCheckAll = false;
      for (const note of this.#files.notes()) this.#unchecked.add(note);
      for (const { note } of cluster.parts.noteList.lines()) this.#unchecked.add(note);
    }
    for (;;) {
      if (this.#isStopped || lifecycle.readyCluster !== cluster || cluster.parts.divergence.hasDiverged) return false;
      // Edits come first, so that they do not wait for thousands of other files.
      const batch = this.#takeBatch(this.#edited.size > 0 ? this.#edited : this.#unchecked);
      if (batch.length === 0) break;
      await this.#update(batch);
    }
    await this.#purgeIfDue();
    return this.#failed.size === 0;
  }

  /** Removes the attachments and titles of permanently deleted notes. The ledger records this last, so an interrupted purge is repeated. */
  async #purgeIfDue(): Promise<void> {
    const { cluster, ledger, settings } = this.#options;
    const { notes, documents, clock } = cluster.parts;
    const purged = lastPurgedNote(notes);
    if (purged === (ledger.settings?.purged ?? '')) return;
    for (const note of [...this.#files.notes()].filter((each) => notes.isDeleted(each)))
      await this.#removeIfDeleted(note);
    await ledger.compact();

    const names = await mirroredAttachments(settings.folder);
    const remaining = referencesInHistory(notes, [...notes.notes(), ...notes.deletedNotes()]);
    const used = await collectReferences(clock, remaining, new Set(names));
    for (const { text } of documents.waitingNotes().flatMap((note) => documents.local(note) ?? []))
      for (const name of referencesIn(text)) used.add(name);
    await removeUnusedAttachments(
      settings.folder,
      names.filter((name) => !used.has(name)),
    );
    await this.#files.requireFolder();
    await ledger.configure({ ...settings, purged });
  }

  #takeBatch(due: ReadonlySet<NoteId>): NoteId[] {
    const batch: NoteId[] = [];
    for (const note of due) {
      for (const notes of [this.#edited, this.#unchecked, this.#failed]) notes.delete(note);
      if (batch.push(note) === notesPerBatch) break;
    }
    return batch;
  }

  async #update(notes: readonly NoteId[]): Promise<void> {
    const { cluster, settings } = this.#options;
    const { noteList } = cluster.parts;
    const texts: MirroredText[] = [];
    for (const note of notes) {
      const line = noteList.line(note);
      if (line === null) await this.#attempt(note, () => this.#removeIfDeleted(note));
      else texts.push({ note, stem: noteFileStem(line.title, settings.untitled), text: noteList.textOf(note) });
    }
    const failed = await this.#files.write(texts);
    for (const { note, text } of texts) {
      if (failed.has(note)) this.#failed.add(note);
      else await this.#attempt(note, () => this.#copyImages(note, text));
    }
  }

  /** One file's failure must not hold up the others, unless the whole folder is gone. */
  async #attempt(note: NoteId, step: () => Promise<void>): Promise<void> {
    await step().catch(async () => {
      this.#failed.add(note);
      await this.#files.requireFolder();
    });
  }

  /** A laptop that is still catching up does not know every note, so a note must be known to be deleted. */
  async #removeIfDeleted(note: NoteId): Promise<void> {
    const { notes, documents, noteList } = this.#options.cluster.parts;
    if (noteList.line(note) !== null) return;
    this.#waitingForAttachments.delete(note);
    if (notes.isDeleted(note) || documents.local(note)?.isDeleted === true) await this.#files.remove(note);
  }

  async #copyImages(note: NoteId, text: string): Promise<void> {
    this.#waitingForAttachments.add(note); // an image may arrive while we are copying
    const missing = await this.#files.copyImages(text, this.#options.cluster.parts.attachmentStore);
    if (missing.length === 0) this.#waitingForAttachments.delete(note);
  }
}
