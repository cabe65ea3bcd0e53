import type { MemberConnection } from '../../client/rpc.ts';
import { OpenNotes } from '../../session/open-notes.ts';
import { unsentFromJson, unsentLines, unsentToJson } from '../../session/unsent-edits.ts';
import type { UnsentEdits, UnsentJson } from '../../session/unsent-edits.ts';
import type { LinkStorage } from './link-storage.ts';

/** Lines of a note that a person can copy. */
export interface TextToCopy {
  readonly title: string;
  readonly lines: string;
}

/** Stored as a single value, so that text moves from `waiting` to `returned` atomically. */
interface KeptJson {
  readonly waiting: readonly { readonly note: string; readonly title: string; readonly unsent: UnsentJson }[];
  readonly returned: readonly TextToCopy[];
}

type UnsentOfNote = readonly [note: string, unsent: UnsentEdits];

const checkMs = 250;
/** Edits are late if the member has persisted none for this long. */
const lateMs = 2_000;

/**
 * A visitor's open notes. Everything typed is either delivered exactly once, even after its tab or note closes, or
 * offered for copying.
 */
export class VisitorNotes {
  readonly openNotes: OpenNotes;
  readonly #storage: LinkStorage;
  readonly #titleInList: (note: string) => string | undefined;
  /** Cached, because a note disappears from the list when it is no longer shared. */
  readonly #titles: Record<string, string> = {};
  #waiting = $state.raw<readonly UnsentOfNote[]>([]);
  /** Edits to notes that were deleted or are no longer shared. They are sent if the note comes back. */
  #parked = $state.raw<readonly UnsentOfNote[]>([]);
  /** The texts that were refused or may have arrived, and so are never sent again. */
  #returned = $state.raw<readonly TextToCopy[]>([]);
  #isSending = $state(false);
  #isLate = $state(false);
  #isStored = $state(true);
  #isConnected = false;
  #progress = { persisted: '', atMs: 0 };
  /** A fingerprint of the stored edits, or empty if there are none. */
  #storedEdits = '';
  #storedHeld = '[]';
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: MemberConnection, storage: LinkStorage, titleInList: (note: string) => string | undefined) {
    this.#storage = storage;
    this.#titleInList = titleInList;
    this.openNotes = new OpenNotes({
      connection,
      onLost: ({ note }) => this.#park(note),
      titleOf: (note) => this.#titleOf(note),
      unsavedChanged: () => undefined,
      onUnconfirmed: (note, unsent) => this.#giveBack(note, unsent),
      onRefused: (note, texts) => this.offer(texts.map((lines) => ({ title: this.#titleOf(note), lines }))),
    });
    connection.onConnected(() => {
      this.#isConnected = true;
      this.#unpark(() => true);
    });
    connection.on('notes', (change) =>
      this.#unpark((note) => change.type === 'replaced' || change.notes.some((line) => line.note === note)),
    );
    // Trying a note that has disappeared parks its edits.
    connection.on('notes', (change) =>
      this.openNotes.retry(
        'note-paused',
        (note) =>
          change.type === 'replaced' ||
          change.deleted.includes(note) ||
          change.notes.some((line) => line.note === note && !line.paused),
      ),
    );
    connection.onDisconnected(() => {
      this.#isConnected = false;
      this.#check();
    });
    this.#resume(JSON.parse(storage.getItem('text') ?? '{"waiting":[],"returned":[]}') as KeptJson);
  }

  /** True from a keystroke until the host has confirmed that it is on its disk. */
  get isSending(): boolean {
    return this.#isSending;
  }

  /** Whether edits are stuck, rather than just in flight. */
  get isLate(): boolean {
    return this.#isLate;
  }

  /** False if the browser refused to store the text. */
  get isStored(): boolean {
    return this.#isStored;
  }

  /** The text that the page is still trying to send. */
  get waiting(): readonly TextToCopy[] {
    return this.#waiting.map(([note, unsent]) => this.#toCopy(note, unsent));
  }

  /** The text that the page has stopped trying to send. */
  get stranded(): readonly TextToCopy[] {
    const parked = this.#parked.map(([note, unsent]) => this.#toCopy(note, unsent));
    return [...this.#returned, ...parked];
  }

  isWaitingIn(note: string): boolean {
    return this.#waiting.some(([waiting]) => waiting === note);
  }

  /** The refused suggestions that an editor still holds. They are offered only if the page closes before a correction. */
  get #awaitingCorrection(): TextToCopy[] {
    return this.openNotes.held.flatMap((note) =>
      (this.openNotes.sessionOf(note)?.refusedWordings ?? []).map((lines) => ({ title: this.#titleOf(note), lines })),
    );
  }

  /** Adds texts to `stranded`, unless they are there already. */
  offer(texts: readonly TextToCopy[]): void {
    for (const text of texts) {
      const isKnown = this.#returned.some(({ title, lines }) => title === text.title && lines === text.lines);
      if (text.lines !== '' && !isKnown) this.#returned = [...this.#returned, text];
    }
    this.#storeWithoutSession();
  }

  discardStranded(): void {
    this.#returned = [];
    this.#parked = [];
    this.store();
  }

  /** To be called after each local change. */
  changed(): void {
    this.#isSending = true;
    this.#timer ??= setTimeout(() => this.#check(), checkMs);
  }

  store(): void {
    const unsent = this.#refreshWaiting();
    if (this.#storage.isTakenOver) {
      // The newer tab has only what was stored before.
      this.#isStored &&= unsent.length === 0 || identify(unsent) === this.#storedEdits;
      return;
    }
    const waiting = [...unsent, ...this.#parked].map(([note, edits]) => ({
      note,
      title: this.#titleOf(note),
      unsent: unsentToJson(edits),
    }));
    const held = this.#awaitingCorrection;
    const returned = [...this.#returned, ...held];
    const isEmpty = waiting.length + returned.length === 0;
    this.#isStored = this.#storage.setItem('text', JSON.stringify({ waiting, returned })) || isEmpty;
    this.#storedHeld = JSON.stringify(held);
    this.#storedEdits = identify(unsent);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #resume({ waiting, returned }: KeptJson): void {
    this.#returned = returned;
    for (const { note, title, unsent } of waiting) {
      this.#titles[note] = title;
      this.openNotes.resume(note, unsentFromJson(unsent));
    }
    this.#check();
  }

  /**
   * Only stores edits once they are late, because that encrypts the whole note. Stale stored edits are harmless, since
   * the member counts what it has received from each editor.
   */
  #check(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const unsent = this.#refreshWaiting();
    for (const [note] of unsent) this.#titleOf(note);
    const persisted = unsent.map(([note, { count }]) => `${note} ${count}`).join();
    if (persisted !== this.#progress.persisted) this.#progress = { persisted, atMs: performance.now() };
    this.#isSending = unsent.length > 0;
    this.#isLate = unsent.length > 0 && (!this.#isConnected || performance.now() - this.#progress.atMs >= lateMs);
    const areEditsDue = (this.#isLate || unsent.length === 0) && identify(unsent) !== this.#storedEdits;
    if (areEditsDue || JSON.stringify(this.#awaitingCorrection) !== this.#storedHeld) this.store();
    if (unsent.length > 0) this.changed();
  }

  #refreshWaiting(): readonly UnsentOfNote[] {
    const unsent = this.openNotes.unsent();
    if (identify(unsent) !== identify(this.#waiting)) this.#waiting = unsent;
    return unsent;
  }

  #park(note: string): void {
    const unsent = this.openNotes.sessionOf(note)?.unsent ?? null;
    if (unsent !== null) this.#parked = [...this.#parked, [note, unsent]];
    this.#storeWithoutSession();
  }

  /** Retries parked edits. If their note is still unavailable, they are parked again. */
  #unpark(mayBeBack: (note: string) => boolean): void {
    for (const entry of this.#parked.filter(([note]) => mayBeBack(note))) {
      const [note, unsent] = entry;
      this.#parked = this.#parked.filter((other) => other !== entry);
      if (this.openNotes.sessionOf(note) === undefined) {
        this.openNotes.resume(note, unsent);
        void this.openNotes.sessionOf(note)?.open();
      } else this.#giveBack(note, unsent); // a note has only one editor
      this.#check();
      this.store();
    }
  }

  #giveBack(note: string, unsent: UnsentEdits): void {
    this.offer([this.#toCopy(note, unsent)]);
  }

  /** Deferred, because the session still holds the edits until its callback returns. */
  #storeWithoutSession(): void {
    queueMicrotask(() => this.store());
  }

  #toCopy(note: string, unsent: UnsentEdits): TextToCopy {
    return { title: this.#titleOf(note), lines: unsentLines(unsent) };
  }

  #titleOf(note: string): string {
    return (this.#titles[note] = this.#titleInList(note) ?? this.#titles[note] ?? '');
  }
}

function identify(unsent: readonly UnsentOfNote[]): string {
  return unsent.map(([note, { count, edits }]) => `${note} ${count} ${edits.length}`).join();
}
