import { inListOrder } from '../../../src/api/notes/note-order.ts';
import type { NoteLine } from '../../../src/api/contract.ts';
import { Action } from '../../ui/action.svelte.ts';
import { failureCode } from '../../client/failure.ts';
import { ignoreTagRename, isBulkChange, type ListChange } from './note-list.ts';
import type { FailureCode, MemberConnection } from '../../client/rpc.ts';
import { Panes } from './panes.svelte.ts';
import { SortedNotes } from './sorted-notes.ts';

/** The list of notes and which of them are open. */
export class NoteListState {
  /** Resolves when the first connection has answered the request for the list. */
  readonly whenLoaded: Promise<void>;
  readonly #connection: MemberConnection;
  #sorted = $state.raw<SortedNotes | null>(null);
  readonly #notes = $derived(this.#sorted?.lines() ?? null);
  readonly #order = $derived(this.#sorted?.order ?? null);
  #failure = $state.raw<FailureCode | null>(null);
  readonly panes = new Panes((note) => this.find(note) !== null);
  #fresh = $state<string | null>(null);
  /** The note that was open before the last restart or switch, until its editor is shown. */
  #resumed: string | null = null;
  /** Tracks the creation of an untitled note. */
  readonly creating = new Action();
  /** The notes that this window created and has not renamed, with the title and text that they were given. */
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- no screen shows it
  readonly unnamed = new Map<string, { readonly title: string; readonly text: string }>();
  /** Called for each list entry that a change replaces. */
  onReplace: (before: NoteLine, after: NoteLine) => void = () => undefined;
  readonly #lastTitles: Record<string, string> = {};
  #unsaved = $state.raw<readonly string[]>([]);
  /** Changes batched during an import. Rendering new rows four times a second would take as long as the import itself. */
  #heldBack: ListChange[] = [];
  #holding: ReturnType<typeof setTimeout> | null = null;

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    connection.on('notes', (event) => {
      if (event.type === 'replaced') void this.load();
      else this.#changed(event);
    });
    this.whenLoaded = new Promise((resolve) => connection.onConnected(() => void this.load().then(resolve)));
  }

  /** Most recently changed first. Null until loaded. */
  get notes(): readonly NoteLine[] | null {
    return this.#notes;
  }

  /** See `SortedNotes.order`. Unlike `notes`, this does not change during typing, so use it for anything shown next to the editor. */
  get order(): readonly NoteLine[] | null {
    return this.#order;
  }

  get sorted(): SortedNotes | null {
    return this.#sorted;
  }

  get failure(): FailureCode | null {
    return this.#failure;
  }

  /** The note of the focused pane. */
  get selected(): string | null {
    return this.panes.focused.note;
  }

  /** The IDs of notes whose latest changes couldn't be saved to disk, and so exist only in this window. */
  get unsaved(): readonly string[] {
    return this.#unsaved;
  }

  takeUnsaved(notes: ReadonlySet<string>): void {
    this.#unsaved = [...notes];
  }

  select(note: string): void {
    this.#showHeldBack();
    this.panes.show(note);
    this.#fresh = null;
    this.#resumed = null;
  }

  /** True if the history is open beside the selected note. */
  get showsHistory(): boolean {
    return this.panes.focused.showsHistory;
  }

  toggleHistory(isShown = !this.showsHistory): void {
    this.panes.focused.showsHistory = isShown;
  }

  /** A newly created untitled note, which opens with its title focused. */
  get fresh(): string | null {
    return this.#fresh;
  }

  beginWithTitle(note: string): void {
    this.#fresh = note;
  }

  /** Returns true once, for the note that the window reopened at startup, so that the user can carry on typing there. */
  takeResumed(note: string): boolean {
    const isResumed = this.#resumed === note;
    if (isResumed) this.#resumed = null;
    return isResumed;
  }

  find(note: string): NoteLine | null {
    return this.#sorted?.find(note) ?? null;
  }

  /** Also knows the title of a note that has left the list while it was open. */
  titleOf(note: string): string {
    return this.find(note)?.title ?? this.#lastTitles[note] ?? '';
  }

  /** Gives `titleOf` the title of a note that is about to open, but may not be in the list. */
  expect(note: string, title: string): void {
    this.#lastTitles[note] = title;
  }

  takeRecorded(notes: readonly NoteLine[]): void {
    this.#take(sortedOf(notes));
  }

  async load(): Promise<void> {
    try {
      const { notes } = await this.#connection.call('notes.list', {});
      this.#take(sortedOf(notes));
    } catch (error) {
      // Other screens explain these states. A stored error would flash in the list when they end.
      const isWithoutNotes = ['not-a-member', 'damaged'].includes(failureCode(error));
      if (isWithoutNotes) this.#replace(null);
      this.#failure = isWithoutNotes ? null : failureCode(error);
    }
  }

  /** Creates a note, and returns its ID. */
  async add(title: string, text: string): Promise<string> {
    const { note } = await this.#connection.call('notes.create', { title, timeoutMs: writeTimeoutMs });
    if (text !== '') await this.#connection.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }] });
    return note;
  }

  async rename(note: string, title: string): Promise<void> {
    this.unnamed.delete(note);
    await this.#connection.call('notes.rename', { note, title, timeoutMs: writeTimeoutMs });
  }

  async pin(note: string, pinned: boolean): Promise<void> {
    await this.#connection.call('notes.pin', { note, pinned, timeoutMs: writeTimeoutMs });
  }

  async delete(note: string, reason: { readonly moved?: true } = {}): Promise<void> {
    await this.#connection.call('notes.delete', { note, ...reason, timeoutMs: writeTimeoutMs });
    this.panes.close(note);
  }

  #changed(event: ListChange): void {
    if (this.#sorted === null) return;
    const change = { ...event, notes: event.notes.map(ignoreTagRename) };
    for (const after of change.notes) {
      const before = this.find(after.note);
      if (before !== null) this.onReplace(before, after);
    }
    this.#heldBack.push(change);
    const isUrgent = !isBulkChange(change) || change.notes.some(({ note }) => this.panes.shows(note));
    if (isUrgent || this.#holding === null) this.#showHeldBack();
    if (!isBulkChange(change)) return;
    this.#holding ??= setTimeout(() => this.#hold(), bulkIntervalMs);
  }

  #hold(): void {
    this.#holding = this.#heldBack.length === 0 ? null : setTimeout(() => this.#hold(), bulkIntervalMs);
    this.#showHeldBack();
  }

  #showHeldBack(): void {
    if (this.#sorted !== null && this.#heldBack.length > 0) this.#take(this.#sorted.with(this.#heldBack));
  }

  #replace(sorted: SortedNotes | null): void {
    for (const note of this.panes.notes) this.#lastTitles[note] = this.titleOf(note);
    this.#sorted = sorted;
  }

  #take(sorted: SortedNotes): void {
    this.#heldBack = [];
    this.#replace(sorted);
    this.#failure = null;
    if (this.selected !== null) return;
    if (this.panes.restore()) this.#resumed = this.selected;
    else if (sorted.order[0] !== undefined) this.panes.show(sorted.order[0].note);
  }
}

const sortedOf = (notes: readonly NoteLine[]): SortedNotes => SortedNotes.of(inListOrder(notes.map(ignoreTagRename)));

/** After this long, a change is shown as pending: saved on this disk, but not yet on a majority. */
const writeTimeoutMs = 1_000;
const bulkIntervalMs = 3_000;
