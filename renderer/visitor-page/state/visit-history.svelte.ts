import type { EditorView } from '@codemirror/view';
import { randomId } from '../../client/random-id.ts';
import { readingPositionOf, restoreReadingPosition, saveReadingPosition } from '../../editor/reading-position.ts';
import type { ReadingPosition } from '../../editor/reading-position.ts';
import { closeAllDialogs, openDialogs } from '../../ui/dialogs/open-dialogs.ts';

interface HistoryEntry {
  readonly id: string;
  /** Null for the list. */
  readonly note: string | null;
  /** Set on a copy of the entry below, which lets Back close a dialog. It stays if the dialog closes otherwise. */
  readonly isForDialog: boolean;
}

/** The browser history of a visit. Back returns to where the visitor was reading, even after a link within a note. */
export class VisitHistory {
  /** The newest editor. It may have left the screen since. */
  view: EditorView | null = null;
  /** By entry. They are derived from note text, so they stay out of the browser's unencrypted history. */
  readonly #positions: Record<string, ReadingPosition> = {};
  readonly #link = location.hash;
  #entry = $state.raw(currentEntry());

  get note(): string | null {
    return this.#entry.note;
  }

  push(note: string | null): void {
    const { isForDialog } = this.#entry;
    this.#enter({ id: randomId(), note, isForDialog: false });
    if (isForDialog) history.replaceState(this.#entry, '');
    else history.pushState(this.#entry, '');
  }

  /** Call this when a dialog opens. */
  letBackCloseDialog(): void {
    if (this.#entry.isForDialog) return;
    this.#entry = { ...this.#entry, isForDialog: true };
    history.pushState(this.#entry, '');
  }

  /** Call this on `popstate`. */
  follow(): void {
    const left = this.#entry;
    const before = left.note;
    const hadDialog = openDialogs.size > 0;
    closeAllDialogs();
    this.#enter(currentEntry());
    if (this.#entry.id === left.id) {
      // The dialog was already closed, so Back was meant for the screen.
      if (left.isForDialog && !hadDialog && location.hash === this.#link) history.back();
      return;
    }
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
  const { id = '', note = null, isForDialog = false } = (history.state ?? {}) as Partial<HistoryEntry>;
  return { id, note, isForDialog };
}
