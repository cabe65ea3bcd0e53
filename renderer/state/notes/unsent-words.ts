import { SvelteMap } from 'svelte/reactivity';
import type { UnsentComment, UnsentInNote } from '../../../src/api/notes/unsent.ts';
import type { Member } from '../../client/rpc.ts';
import type { DraftKeeper } from '../../editor/comments/kept-drafts.ts';

/** Outlives the page. Both calls may reject. */
export interface UnsentStorage {
  read(): Promise<readonly UnsentInNote[]>;
  write(notes: readonly UnsentInNote[]): Promise<void>;
}

/** Stands for the note that a dialog is about to create. */
export const futureNote = '';
export const maxUnsentNotes = 200;

/** The words that the person has typed into a field and has not sent. Each change goes to the storage at once. */
export class UnsentWords {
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

  /** Call this before a field appears, and for each new connection. Later calls repeat a failed write. */
  async load(): Promise<void> {
    if (!this.#isLoaded) await this.#read();
    await this.save();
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

  commentsOf(note: string): DraftKeeper {
    return {
      read: () => this.#notes.get(note)?.comments ?? [],
      write: (comments: UnsentComment[]) => this.#change(note, { comments }),
    };
  }

  discard(note: string): void {
    this.#change(note, { typedTitle: null, comments: [] });
  }

  /** Resolves with false if the storage lacks a change. */
  save(): Promise<boolean> {
    if (this.#hasChanges) this.#saving ??= this.#writeChanges();
    return this.#saving ?? Promise.resolve(true);
  }

  /** Words that were typed after a failed read are newer than the stored ones. */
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
    for (const oldest of [...this.#notes.keys()].slice(0, -maxUnsentNotes)) this.#notes.delete(oldest);
    this.#hasChanges = true;
    void this.save();
  }

  /** All letters that are typed during one write share the next. */
  async #writeChanges(): Promise<boolean> {
    try {
      // A write replaces all stored words.
      if (!this.#isLoaded) await this.#read();
      while (this.#hasChanges) {
        this.#hasChanges = false;
        await this.#storage.write(this.all);
      }
    } catch {
      this.#hasChanges = true;
    }
    this.#saving = null;
    return !this.#hasChanges;
  }
}

/** A page belongs to its first cluster. The member refuses the words of this page if the laptop has entered another one. */
export function storageAtMember(member: Member, presentCluster: () => string | undefined): UnsentStorage {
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
  };
}

/** Returns all words as one text, for the clipboard. */
export function textOfUnsent({ typedTitle, comments }: UnsentInNote): string {
  const texts = [typedTitle, ...comments.flatMap(({ edit, text }) => [edit?.text, text])];
  return texts.filter(Boolean).join('\n\n');
}
