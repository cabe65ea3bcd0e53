import type { EditorView } from '@codemirror/view';
import { randomId } from '../../client/random-id.ts';
import { readingPositionOf, restoreReadingPosition, saveReadingPosition } from '../../editor/reading-position.ts';
import type { ReadingPosition } from '../../editor/reading-position.ts';

interface HistoryEntry {
  readonly id: string;
  /** Null for the list. */
  readonly note: string | null;
}

/** The browser history of a visit. Back returns to where the visitor was reading, even after a link within a note. */
export class VisitHistory {
  /** The newest editor. It may have left the screen since. */
  view: EditorView | null = null;
  /** By entry. They are derived from note text, so they stay out of the browser's unencrypted history. */
  readonly #positions: Record<string, ReadingPosition> = {};
  #entry = $state.raw(currentEntry());

  get note(): string | null {
    return this.#entry.note;
  }

  push(note: string | null): void {
    this.#enter({ id: randomId(), note });
    history.pushState(this.#entry, '');
  }

  /** Call this on `popstate`. */
  follow(): void {
    const before = this.note;
    this.#enter(currentEntry());
    const { id, note } = this.#entry;
    const position = this.#positions[id];
    if (position === undefined) return;
    // On a link to a single note, the first entry names none.
    if (this.view?.dom.isConnected === true && (note ?? before) === before) restoreReadingPosition(this.view, position);
    else if (note !== null) saveReadingPosition(note, position);
  }

  #enter(entry: HistoryEntry): void {
    if (this.view?.dom.isConnected === true) this.#positions[this.#entry.id] = readingPositionOf(this.view);
    this.#entry = entry;
  }
}

function currentEntry(): HistoryEntry {
  const { id = '', note = null } = (history.state ?? {}) as Partial<HistoryEntry>;
  return { id, note };
}
