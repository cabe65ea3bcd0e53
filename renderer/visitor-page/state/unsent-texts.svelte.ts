import type { NoteLine } from '../../../src/api/contract.ts';
import type { UnsentInNote } from '../../../src/api/notes/unsent.ts';
import { joinUnsentText } from '../../../src/api/notes/unsent-text.ts';
import type { NoteListState } from '../../state/notes/note-list-state.svelte.ts';
import { UnsentInput } from '../../state/notes/unsent-input.ts';
import type { VisitorNotes, TextToCopy } from './visitor-notes.svelte.ts';
import { HostStorage, type LinkStorage } from './link-storage.ts';

/**
 * Everything that a visitor typed that hasn't reached the notes: edits and comment drafts, including those from the
 * host's earlier links.
 */
export class UnsentTexts {
  readonly comments: UnsentInput;
  readonly #storage: LinkStorage;
  readonly #edits: VisitorNotes;
  readonly #notes: NoteListState;
  /** Null until the host has sent its key. */
  #ofHost = $state.raw<HostStorage | null>(null);
  #ofOtherLinks = $state.raw<readonly TextToCopy[]>([]);
  #areCommentsStored = $state(true);

  constructor(storage: LinkStorage, edits: VisitorNotes, notes: NoteListState) {
    this.#storage = storage;
    this.#edits = edits;
    this.#notes = notes;
    const inBrowser = {
      // `LinkStorage` returns only values that this page has written.
      read: () => Promise.resolve(JSON.parse(storage.getItem('unsent-words') ?? '[]') as UnsentInNote[]),
      write: (all: readonly UnsentInNote[]) => {
        this.#areCommentsStored = storage.setItem('unsent-words', JSON.stringify(all)) || all.length === 0;
        return Promise.resolve();
      },
    };
    this.comments = new UnsentInput(inBrowser, (note) => notes.find(note)?.title);
    void this.comments.load();
    this.takeHandedOver();
  }

  /** False if some of the text is only in this tab. */
  get isStored(): boolean {
    return this.#edits.isStored && this.#areCommentsStored;
  }

  get all(): readonly TextToCopy[] {
    return [...this.#ofOtherLinks, ...this.#ofThisLink];
  }

  /** The text that can't be delivered to its note, even with a connection. */
  get stranded(): readonly TextToCopy[] {
    return [...this.#ofOtherLinks, ...this.#edits.stranded, ...this.#commentsOfClosedNotes.map(toCopy)];
  }

  get #ofThisLink(): readonly TextToCopy[] {
    return [...this.#edits.stranded, ...this.#edits.waiting, ...this.comments.all.map(toCopy)];
  }

  get #commentsOfClosedNotes(): readonly UnsentInNote[] {
    return this.comments.all.filter(({ note }) => this.#notes.find(note) === null);
  }

  /** Whether a note has a comment draft, or edits that aren't simply on their way. */
  isHeldIn({ note, paused }: NoteLine): boolean {
    return this.comments.has(note) || ((paused || this.#edits.isLate) && this.#edits.isWaitingIn(note));
  }

  /** Offers the text that an older tab had not stored when this one took over. Call this when the storage changes. */
  takeHandedOver(): void {
    for (const json of this.#storage.takeHandedOver()) this.#edits.offer(JSON.parse(json) as TextToCopy[]);
  }

  discardStranded(): void {
    this.#ofHost?.forgetOtherLinks();
    this.#ofOtherLinks = [];
    this.#edits.discardStranded();
    for (const { note } of this.#commentsOfClosedNotes) this.comments.discard(note);
  }

  /** To be called with each `VisitorWelcome.hostKey`. */
  welcomed(hostKey: string): void {
    this.#ofHost = new HostStorage(hostKey, this.#storage.id);
    this.#ofOtherLinks = this.#ofHost.readOtherLinks().flatMap((json) => JSON.parse(json) as TextToCopy[]);
  }

  /**
   * Call this whenever the texts change. It stores them under the host's key, because the next link's page won't have
   * this link's secret. If a newer tab has taken over without them, they are handed over to it instead.
   */
  storeForNextPage(): void {
    const texts = this.#ofThisLink.filter(({ lines }) => lines !== '');
    // Read this in any case, so that the calling effect depends on it.
    const { isStored } = this;
    if (!this.#storage.isTakenOver) this.#ofHost?.write(texts.length === 0 ? null : JSON.stringify(texts));
    else if (!isStored) this.#storage.handOver(JSON.stringify(texts));
  }

  /** Call this when the visitor leaves the page, because a phone may then discard it, or another tab take over. */
  store(): void {
    this.#edits.store();
    this.storeForNextPage();
  }
}

const toCopy = (words: UnsentInNote): TextToCopy => ({ title: words.knownTitle, lines: joinUnsentText(words) });
