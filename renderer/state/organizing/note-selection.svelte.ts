import { SvelteSet } from 'svelte/reactivity';

/** The note list's multi-selection, made with Shift or Ctrl. It is usually empty. */
export class NoteSelection {
  readonly #notes = new SvelteSet<string>();
  /** The fixed end of a range. */
  #anchor: string | null = null;

  has(note: string): boolean {
    return this.#notes.has(note);
  }

  /** Returns the listed notes that are selected. A note that has left the list no longer counts. */
  among(listed: () => readonly string[]): readonly string[] {
    return this.#notes.size === 0 ? [] : listed().filter((note) => this.#notes.has(note));
  }

  /** The first Ctrl+click also selects the open note, since it is already highlighted in the list. */
  toggle(note: string, open: string | null): void {
    if (this.#notes.size === 0 && open !== null && open !== note) this.#notes.add(open);
    if (!this.#notes.delete(note)) this.#notes.add(note);
    this.#anchor = note;
  }

  /** Selects the notes from the last clicked one, or else from `start`, to `note`. */
  extendTo(note: string, start: string | null, listed: readonly string[]): void {
    const anchor = [this.#anchor, start].find((each) => each !== null && listed.includes(each)) ?? note;
    const ends = [listed.indexOf(anchor), listed.indexOf(note)];
    this.set(listed.slice(Math.min(...ends), Math.max(...ends) + 1));
    this.#anchor = anchor;
  }

  set(notes: readonly string[]): void {
    this.#anchor = null;
    this.#notes.clear();
    for (const note of notes) this.#notes.add(note);
  }
}
