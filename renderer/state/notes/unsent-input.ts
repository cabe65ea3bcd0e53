import { SvelteMap } from 'svelte/reactivity';
import { joinUnsentText } from '../../../src/api/notes/unsent-text.ts';
import type { UnsentComment, UnsentInNote } from '../../../src/api/notes/unsent.ts';
import type { Member } from '../../client/rpc.ts';
import type { CommentDraftStore } from '../../editor/comments/kept-drafts.ts';

/** Storage that outlives the page. All methods may reject. */
export interface UnsentStorage {
  read(): Promise<readonly UnsentInNote[]>;
  write(notes: readonly UnsentInNote[]): Promise<void>;
  /** Keeps the text of a note that loses its place in the list. Without this, the list has no limit. */
  setAside?(unsent: UnsentInNote): Promise<void>;
}

/** The placeholder ID for a note that a dialog is about to create. */
export const placeholderNoteId = '';
export const maxUnsentNotes = 200;

/** Text that the user has typed into a field but not submitted. Every change is persisted immediately. */
export class UnsentInput {
  readonly #storage: UnsentStorage;
  readonly #titleOf: (note: string) => string | undefined;
  /** The oldest note comes first. */
  readonly #notes = new SvelteMap<string, UnsentInNote>();
  #isLoaded = false;
  #hasChanges = false;
  #saving: Promise<boolean> | null = null;

  constructor(storage: UnsentStorage, titleOf: (note: string) => string | undefined) {
    this.#storage = storage;
    this.#titleOf = titleOf;
  }

  /** Call this before showing a field, and on every new connection. Later calls retry any failed write. */
  async load(): Promise<void> {
    if (!this.#isLoaded) await this.#read();
    await this.save();
  }

  /** Replaces the first read. */
  takeRecorded(notes: readonly UnsentInNote[]): void {
    for (const unsent of notes) this.#notes.set(unsent.note, unsent);
    this.#isLoaded = true;
  }

  get all(): readonly UnsentInNote[] {
    return [...this.#notes.values()];
  }

  has(note: string): boolean {
    return this.#notes.has(note);
  }

  typedTitle(note: string): string | null {
    return this.#notes.get(note)?.typedTitle ?? null;
  }

  /** Null forgets the title. */
  keepTitle(note: string, typedTitle: string | null): void {
    this.#change(note, { typedTitle });
  }

  commentsOf(note: string): CommentDraftStore {
    return {
      read: () => this.#notes.get(note)?.comments ?? [],
      write: (comments: UnsentComment[]) => this.#change(note, { comments }),
    };
  }

  discard(note: string): void {
    this.#change(note, { typedTitle: null, comments: [] });
  }

  /** Resolves to false if any change could not be stored. */
  save(): Promise<boolean> {
    if (this.#hasChanges) this.#saving ??= this.#writeChanges();
    return this.#saving ?? Promise.resolve(true);
  }

  /** Text typed after a failed read takes precedence, since it is newer than what is stored. */
  async #read(): Promise<void> {
    for (const unsent of await this.#storage.read()) if (!this.has(unsent.note)) this.#notes.set(unsent.note, unsent);
    this.#isLoaded = true;
  }

  #change(note: string, words: Partial<UnsentInNote>): void {
    const before = this.#notes.get(note) ?? { note, knownTitle: '', typedTitle: null, comments: [] };
    const after = { ...before, ...words };
    if (JSON.stringify(after) === JSON.stringify(before)) return;
    if (after.typedTitle === null && after.comments.length === 0) this.#notes.delete(note);
    else this.#notes.set(note, { ...after, knownTitle: this.#titleOf(note) ?? before.knownTitle });
    this.#hasChanges = true;
    void this.save();
  }

  /** A note only leaves the list once its text is safe elsewhere. */
  async #makeRoom(): Promise<void> {
    for (const oldest of this.all.slice(0, -maxUnsentNotes)) {
      const isKept = await this.#storage.setAside?.(oldest).then(
        () => true,
        () => false,
      );
      if (isKept === true && this.#notes.get(oldest.note) === oldest) this.#notes.delete(oldest.note);
    }
  }

  /** Changes made during one write are batched into the next. */
  async #writeChanges(): Promise<boolean> {
    try {
      // Read first, because a write replaces everything stored.
      if (!this.#isLoaded) await this.#read();
      while (this.#hasChanges) {
        this.#hasChanges = false;
        if (this.#notes.size > maxUnsentNotes) await this.#makeRoom();
        await this.#storage.write(this.all);
      }
    } catch {
      this.#hasChanges = true;
    }
    this.#saving = null;
    return !this.#hasChanges;
  }
}

/**
 * Storage tied to the first cluster that this page sees. The member rejects its writes once the laptop has joined a
 * different one.
 */
export function memberBackedStorage(member: Member, presentCluster: () => string | undefined): UnsentStorage {
  let clusterId: string | undefined;
  return {
    async read() {
      const stored = await member.call('unsent.read', {});
      clusterId = stored.clusterId ?? undefined;
      return stored.notes;
    },
    async write(notes) {
      clusterId ??= presentCluster();
      await member.call('unsent.write', { clusterId: clusterId ?? '', notes: [...notes] });
    },
    async setAside(unsent) {
      const { note, knownTitle: title } = unsent;
      const text = joinUnsentText(unsent);
      if (text.trim() !== '') await member.call('found.keep', { note, title, text });
    },
  };
}
