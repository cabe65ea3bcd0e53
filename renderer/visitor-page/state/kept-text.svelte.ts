import type { MemberConnection } from '../../client/rpc.ts';
import { OpenNotes } from '../../state/sync/open-notes.ts';
import { unsentFromJson, unsentLines, unsentToJson } from '../../state/sync/unsent-edits.ts';
import type { UnsentEdits, UnsentJson } from '../../state/sync/unsent-edits.ts';
import type { LinkStorage } from './link-storage.ts';

/** Lines of a note that a person can copy. */
export interface TextToCopy {
  readonly title: string;
  readonly lines: string;
}

/** One value of the storage, so that a text moves from `waiting` to `returned` in one step. */
interface KeptJson {
  readonly waiting: readonly { readonly note: string; readonly title: string; readonly unsent: UnsentJson }[];
  readonly returned: readonly TextToCopy[];
}

const checkMs = 250;
/** Edits are late if the member has persisted none for this long. */
const lateMs = 2_000;

/** The open notes of a visitor. Each typed text arrives once, also after the tab was closed, or is shown for copying. */
export class KeptText {
  readonly openNotes: OpenNotes;
  readonly #storage: LinkStorage;
  readonly #titleInList: (note: string) => string | undefined;
  /** A note that is not shared any more has left the list. */
  readonly #titles: Record<string, string> = {};
  #waiting = $state.raw<readonly (readonly [note: string, UnsentEdits])[]>([]);
  #returned = $state.raw<readonly TextToCopy[]>([]);
  #isLate = $state(false);
  #isStored = $state(true);
  #isConnected = false;
  #progress = { persisted: '', atMs: 0 };
  /** Identifies the stored edits. Empty: there are none. */
  #storedEdits = '';
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(connection: MemberConnection, storage: LinkStorage, titleInList: (note: string) => string | undefined) {
    this.#storage = storage;
    this.#titleInList = titleInList;
    this.openNotes = new OpenNotes({
      connection,
      notices: { add: (notice) => notice.type === 'edit-lost' && this.#giveBack(notice.note) },
      titleOf: (note) => this.#titleOf(note),
      unkeptChanged: () => undefined,
      onDoubt: (note, unsent) => this.#giveBack(note, unsent),
    });
    connection.onConnected(() => (this.#isConnected = true));
    connection.onDisconnected(() => {
      this.#isConnected = false;
      this.#check();
    });
    this.#resume(JSON.parse(storage.getItem('text') ?? '{"waiting":[],"returned":[]}') as KeptJson);
  }

  /** True if edits wait, and are not merely on their way. */
  get isLate(): boolean {
    return this.#isLate;
  }

  /** False if the browser has refused to keep the text. */
  get isStored(): boolean {
    return this.#isStored;
  }

  /** The texts that the page still tries to send. */
  get waiting(): readonly TextToCopy[] {
    return this.#waiting.map(([note, unsent]) => this.#toCopy(note, unsent));
  }

  /** The texts that will never be sent. */
  get returned(): readonly TextToCopy[] {
    return this.#returned;
  }

  discardReturned(): void {
    this.#returned = [];
    this.store();
  }

  /** To be called after each local change. */
  changed(): void {
    this.#timer ??= setTimeout(() => this.#check(), checkMs);
  }

  /** Call it when the page is hidden, because a phone then ends it without a warning. */
  store(): void {
    const unsent = this.openNotes.unsent();
    const waiting = unsent.map(([note, edits]) => ({ note, title: this.#titleOf(note), unsent: unsentToJson(edits) }));
    this.#isStored = this.#storage.setItem('text', JSON.stringify({ waiting, returned: this.#returned }));
    this.#storedEdits = identify(unsent);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.store();
  }

  #resume({ waiting, returned }: KeptJson): void {
    this.#returned = returned;
    for (const { note, title, unsent } of waiting) {
      this.#titles[note] = title;
      this.openNotes.resume(note, unsentFromJson(unsent));
    }
    this.#check();
  }

  /** Storing encrypts the whole note, so it waits until edits are late. Outdated edits in the storage are harmless: the member counts. */
  #check(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const unsent = this.openNotes.unsent();
    for (const [note] of unsent) this.#titleOf(note);
    const persisted = unsent.map(([note, { count }]) => `${note} ${count}`).join();
    if (persisted !== this.#progress.persisted) this.#progress = { persisted, atMs: performance.now() };
    this.#isLate = unsent.length > 0 && (!this.#isConnected || performance.now() - this.#progress.atMs >= lateMs);
    if (identify(unsent) !== identify(this.#waiting)) this.#waiting = unsent;
    if ((this.#isLate || unsent.length === 0) && identify(unsent) !== this.#storedEdits) this.store();
    if (unsent.length > 0) this.changed();
  }

  #giveBack(note: string, unsent = this.openNotes.sessionOf(note)?.unsent ?? null): void {
    const text = unsent && this.#toCopy(note, unsent);
    if (text !== null && text.lines !== '') this.#returned = [...this.#returned, text];
    // The session still has the edits until this call returns.
    queueMicrotask(() => this.store());
  }

  #toCopy(note: string, unsent: UnsentEdits): TextToCopy {
    return { title: this.#titleOf(note), lines: unsentLines(unsent) };
  }

  #titleOf(note: string): string {
    return (this.#titles[note] = this.#titleInList(note) ?? this.#titles[note] ?? '');
  }
}

function identify(unsent: readonly (readonly [note: string, UnsentEdits])[]): string {
  return unsent.map(([note, { count, edits }]) => `${note} ${count} ${edits.length}`).join();
}
