import type { ErasedNote } from '../../../src/api/contract.ts';
import { joinUnsentText } from '../../../src/api/notes/unsent-text.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { OpenNotes, UnsavedText } from '../../session/open-notes.ts';
import type { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
import type { ClosingNotes } from '../closing-state.svelte.ts';
import type { NoticesState } from '../notices-state.svelte.ts';
import type { BinState } from './bin-state.svelte.ts';
import type { NoteListState } from './note-list-state.svelte.ts';
import type { SearchState } from './search-state.svelte.ts';
import { placeholderNoteId, type UnsentInput } from './unsent-input.ts';

interface NoteWindow {
  readonly connection: Pick<MemberConnection, 'call' | 'on' | 'onConnected'>;
  readonly openNotes: OpenNotes;
  readonly notes: Pick<NoteListState, 'panes' | 'titleOf'>;
  readonly unsent: UnsentInput;
  readonly notices: NoticesState;
  readonly search: Pick<SearchState, 'answer' | 'forget'>;
  readonly bin: Pick<BinState, 'erasing'>;
  readonly toast: Pick<ToastState, 'show' | 'shown' | 'close'>;
}

interface KeptTyping {
  readonly text: string;
  /** The ID of the recovered text, or null if the member could not store it. */
  readonly id: Promise<string | null>;
  /** Whether it includes a typed title, which a restore does not send. */
  readonly hasTitle: boolean;
}

/**
 * Handles notes that disappear under the user's hands. Whatever was typed for them becomes recovered text, and an erased
 * note leaves everything that this window shows or remembers.
 */
export class GoneNotes {
  readonly #window: NoteWindow;
  /** The typing that has been handed to the member, while its editor still holds it too. */
  readonly #kept = new Map<string, KeptTyping>();
  #stored: Promise<unknown> = Promise.resolve();
  /** The parts of the status that decide whether the notes can be opened. */
  #availability = '';
  /** Who has erased each note that this window knew, unless it was the user. */
  readonly #erasers = new Map<string, string>();
  #erasureToast: { readonly note: string; readonly shown: ToastState['shown'] } | null = null;

  constructor(window: NoteWindow) {
    this.#window = window;
    const { connection, openNotes } = window;
    connection.on('bin', () => void this.#forgetErased());
    connection.on('notice', (notice) => {
      if (notice.type === 'erased-text-kept') this.#withdrawToast(notice.note);
    });
    connection.onConnected(() => void this.#forgetErased());
    connection.on('status', ({ phase, cluster }) => {
      const availability = `${phase.type} ${cluster?.agreement.state}`;
      if (availability === this.#availability) return;
      this.#availability = availability;
      openNotes.retryAll();
      void this.#forgetErased();
    });
  }

  /** The open notes, without the typing that is safe in recovered text or in a notice. */
  get closingNotes(): ClosingNotes {
    const { openNotes } = this.#window;
    return {
      settled: (limitMs) => openNotes.settled(limitMs),
      unsettled: () => openNotes.unsettled(),
      stranded: () => openNotes.stranded().filter(({ note }) => !this.#kept.has(note)),
    };
  }

  /** Resolves when the member has answered for all typing so far. */
  async stored(): Promise<void> {
    await this.#stored;
  }

  /** Keeps the text and title in an editor whose note has gone. The text stays on the screen, in case the note is restored. */
  keepTyping(note: string): void {
    const { openNotes, notes, unsent } = this.#window;
    const session = openNotes.sessionOf(note);
    session?.publish();
    const typedTitle = unsent.typedTitle(note)?.trim() ?? '';
    const text = session?.isSettled === false ? (session.text ?? '') : '';
    if (text === '' && typedTitle === '') return;
    const version = { note, title: typedTitle || notes.titleOf(note), text: text || typedTitle };
    if (typedTitle === '' && this.#kept.get(note)?.text === text) return;
    this.#kept.set(note, { text, id: this.#keep(version), hasTitle: typedTitle !== '' });
    unsent.keepTitle(note, null);
  }

  /** Keeps the text of a closed editor whose note has gone. */
  keepLost(lost: UnsavedText): void {
    if (this.#kept.get(lost.note)?.text !== lost.text) void this.#keep(lost);
    this.#kept.delete(lost.note);
  }

  /** Someone has restored the note, and the typing has reached it after all. */
  settled(note: string): void {
    const { connection, notices } = this.#window;
    const kept = this.#kept.get(note);
    this.#kept.delete(note);
    if (kept === undefined || kept.hasTitle) return;
    void kept.id.then(async (id) => {
      if (id === null) return;
      notices.dismissThoseNaming(note);
      // If this fails, the user merely has a spare copy.
      await connection.call('found.discard', { id }).catch(() => undefined);
    });
  }

  #keep(version: UnsavedText): KeptTyping['id'] {
    const { connection, notices } = this.#window;
    const { note, title } = version;
    const id = connection.call('found.keep', version).then(
      (kept) => {
        const erasedBy = this.#erasers.get(note);
        notices.add(
          erasedBy === undefined ? { type: 'typing-kept', note, title } : { type: 'erased-text-kept', note, erasedBy },
        );
        this.#withdrawToast(note);
        return kept.id;
      },
      () => {
        notices.add({ type: 'edit-lost', reason: 'note-deleted', ...version });
        return null;
      },
    );
    this.#stored = Promise.all([this.#stored, id]).then(() => undefined);
    return id;
  }

  /** The notice about the kept text takes over, so that one erasure brings one message. */
  #withdrawToast(note: string): void {
    const { toast } = this.#window;
    if (this.#erasureToast?.note === note && this.#erasureToast.shown === toast.shown) toast.close();
  }

  /** If the member cannot answer, the next connection or change of the status asks again. */
  async #forgetErased(): Promise<void> {
    const { connection, openNotes, notes, unsent, notices, search, bin } = this.#window;
    const known = new Set([
      ...notes.panes.notes,
      ...openNotes.held,
      ...notices.namedNotes,
      ...unsent.all.map(({ note }) => note),
      ...search.answer.hits.map(({ line }) => line.note),
      ...(bin.erasing ?? []).slice(0, 1),
    ]);
    known.delete(placeholderNoteId);
    if (known.size === 0) return;
    const erased = await connection.call('bin.erased', { notes: [...known] }).catch(() => null);
    for (const each of erased?.notes ?? []) this.#forget(each);
  }

  #forget({ note, erasedBy }: ErasedNote): void {
    const { openNotes, notes, unsent, notices, search, bin, toast } = this.#window;
    const isOwnErasure = bin.erasing?.includes(note) === true;
    // The dialog shows the title of a single note.
    if (isOwnErasure && bin.erasing?.length === 1) bin.erasing = null;
    if (!isOwnErasure) this.#erasers.set(note, erasedBy);
    const wasOpen = notes.panes.shows(note);
    const hasKeptText = notices.tellsOfKeptText(note);
    // The focus stays out of the other pane, where the user's next keystrokes do not belong.
    notes.panes.close(note);
    openNotes.forget(note);
    search.forget(note);
    notices.dismissThoseNaming(note);
    if (hasKeptText && !isOwnErasure) notices.add({ type: 'erased-text-kept', note, erasedBy });
    else if (wasOpen && !isOwnErasure) {
      toast.show(i18n.messages.bin.gone.erased(erasedBy));
      this.#erasureToast = { note, shown: toast.shown };
    }
    const words = unsent.all.find((each) => each.note === note);
    if (words === undefined) return;
    const text = joinUnsentText(words);
    if (text !== '') void this.#keep({ note, title: words.typedTitle ?? words.knownTitle, text });
    unsent.discard(note);
  }
}
