import type { LineOrigin } from '../../api/notes/inbox.ts';
import type { NoteId } from '../../notes/types.ts';
import { fileError } from '../../rpc/file-errors.ts';

/** The local state of an inbox line. */
export interface InboxMark {
  readonly note: NoteId;
  /** The `InboxItem.key` of the line's current text. */
  readonly key: string;
  /** Stable across edits to the line. */
  readonly id: string;
  /** Null if this laptop did not see the line arrive. */
  readonly origin: LineOrigin | null;
  /** The laptop that wrote the line, unless it has a signature or a visitor wrote it. */
  readonly laptop?: string | undefined;
  /** Null while the line is unread. */
  readonly seenAtMs: number | null;
  readonly isDone: boolean;
}

export interface SavedInbox {
  readonly marks: readonly InboxMark[];
}

/** Persists the inbox state. Neither method ever rejects. */
export interface InboxFile {
  read(): Promise<SavedInbox | null>;
  save(saved: SavedInbox): Promise<void>;
}

const maxMarks = 5_000;

/** Tracks which inbox lines are new or done. The file contains no note text, and is loaded without delaying startup. */
export class InboxMarks {
  /** The number of new lines at the last `load` or `save`. */
  newCount = 0;
  readonly #file: InboxFile;
  readonly #events: { updateStatus(): void };
  /** Ordered from least to most recently changed. */
  readonly #marks = new Map<string, InboxMark>();
  #loading: Promise<void> | null = null;
  #isChanged = false;

  constructor(file: InboxFile, events: { updateStatus(): void }) {
    this.#file = file;
    this.#events = events;
  }

  /** Call this before any other method. After a read error, the next call tries again. */
  load(): Promise<void> {
    this.#loading ??= this.#file.read().then(
      (saved) => {
        for (const mark of saved?.marks ?? []) this.#marks.set(placeOf(mark.note, mark.key), mark);
        this.#count();
      },
      (error: unknown) => {
        this.#loading = null;
        throw fileError(error, 'file-unreadable');
      },
    );
    return this.#loading;
  }

  get(note: NoteId, key: string): InboxMark | undefined {
    return this.#marks.get(placeOf(note, key));
  }

  set(mark: InboxMark): void {
    this.take(mark.note, mark.key);
    this.#marks.set(placeOf(mark.note, mark.key), mark);
    this.#isChanged = true;
  }

  /** Removes a mark, and returns it. */
  take(note: NoteId, key: string): InboxMark | undefined {
    const mark = this.get(note, key);
    if (this.#marks.delete(placeOf(note, key))) this.#isChanged = true;
    return mark;
  }

  /** Marks all lines that match `isWanted` as seen. */
  see(seenAtMs: number, isWanted: (mark: InboxMark) => boolean = () => true): void {
    for (const mark of this.#all()) if (mark.seenAtMs === null && isWanted(mark)) this.set({ ...mark, seenAtMs });
  }

  async save(): Promise<void> {
    if (!this.#isChanged) return;
    this.#isChanged = false;
    this.#dropSurplus();
    this.#count();
    await this.#file.save({ marks: this.#all() });
  }

  #all(): InboxMark[] {
    return [...this.#marks.values()];
  }

  /** Evicts the oldest marks, starting with lines that are neither new nor done. */
  #dropSurplus(): void {
    const all = this.#all();
    const matters = ({ isDone, seenAtMs }: InboxMark): boolean => isDone || seenAtMs === null;
    const inOrder = [...all.filter((mark) => !matters(mark)), ...all.filter(matters)];
    for (const { note, key } of inOrder.slice(0, -maxMarks)) this.#marks.delete(placeOf(note, key));
  }

  #count(): void {
    const before = this.newCount;
    this.newCount = this.#all().filter(({ seenAtMs }) => seenAtMs === null).length;
    if (this.newCount !== before) this.#events.updateStatus();
  }
}

/** Returns the default mark for a line. */
export function defaultMark(note: NoteId, key: string, nowMs: number): InboxMark {
  return { note, key, id: `${key}-${nowMs}`, origin: null, seenAtMs: 0, isDone: false };
}

const placeOf = (note: NoteId, key: string): string => `${note} ${key}`;
