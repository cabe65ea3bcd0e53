import { SvelteMap } from 'svelte/reactivity';
import type { DayPage } from '../../src/api/contract.ts';
import { addDays, type Day } from '../../src/api/shared/calendar.ts';
import { dayOfTitle } from '../../src/markdown/agenda/written-dates.ts';
import type { MemberConnection } from '../client/rpc.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import { TypeAheadBuffer } from '../ui/input/type-ahead-buffer.ts';
import { firstBlankOrEnd, focusEditorWhenReady, type EditingWindow } from './editor-focus.ts';
import type { NoteListState } from './notes/note-list-state.svelte.ts';

interface DayWindow extends EditingWindow {
  readonly connection: Pick<MemberConnection, 'call'>;
  readonly notes: Pick<NoteListState, 'find' | 'titleOf' | 'expect' | 'selected' | 'panes'>;
}

/**
 * Opens daily notes. A day without a note gets an ordinary editor under its future ID, which shows the template. The
 * first edit creates the note, so the editor is never replaced and no keystroke has to be handed over.
 */
export class DayPages {
  readonly #window: DayWindow;
  /** The date of each note that was opened as a day, which its title may no longer tell. */
  readonly #dates = new SvelteMap<string, Day>();
  /** The day that is about to open, and what has been typed for it. */
  #wanted: { readonly date: Day; readonly keys: TypeAheadBuffer } | null = null;

  constructor(window: DayWindow) {
    this.#window = window;
  }

  /** Returns null unless the note is a day's. */
  dateOf(note: string | null): Day | null {
    return note === null ? null : (dayOfTitle(this.#window.notes.titleOf(note)) ?? this.#dates.get(note) ?? null);
  }

  /** Whether this is the page of a day that has no note in the list. */
  lacksNote(note: string | null): boolean {
    return note !== null && this.#dates.has(note) && this.#window.notes.find(note) === null;
  }

  async open(date: Day, { isBeside = false } = {}): Promise<void> {
    const keys = new TypeAheadBuffer(i18n.messages.notes.text, this.#wanted?.keys.end());
    const wanted = { date, keys };
    this.#wanted = wanted;
    const page = await this.#window.connection.call('notes.day', { date }).catch((error: unknown) => {
      if (this.#wanted === wanted) this.#wanted = null;
      keys.end();
      throw error;
    });
    if (this.#wanted !== wanted) return;
    this.#wanted = null;
    this.#prepare(date, page);
    this.#window.navigation.showNote(page.note, { isBeside });
    const cursor = page.state === 'unwritten' ? firstBlankOrEnd(page.template) : 'blank';
    if (page.state === 'in-bin') keys.end();
    else focusEditorWhenReady(this.#window, page.note, { cursor, keys });
  }

  async openToday(): Promise<void> {
    i18n.readClock();
    await this.open(i18n.currentDay);
  }

  /** Opens the day before or after the selected one. */
  async step(days: 1 | -1): Promise<void> {
    const date = this.#wanted?.date ?? this.dateOf(this.#window.notes.selected);
    if (date !== null) await this.open(addDays(date, days));
  }

  /** Updates an untouched page, whose template may have changed, or whose day may now belong to an imported journal. */
  async refresh(note: string, date: Day): Promise<void> {
    const { connection, openNotes, notes } = this.#window;
    const page = await connection.call('notes.day', { date });
    const session = openNotes.sessionOf(note);
    if (session?.state.type !== 'unwritten') return;
    if (page.note !== note) {
      if (notes.selected === note) await this.open(date);
    } else if (page.state !== 'unwritten') session.appeared();
    else if (page.template !== session.text) {
      this.#prepare(date, page);
      const view = notes.panes.all.find((pane) => pane.note === note)?.edited?.view;
      view?.dispatch({ selection: { anchor: firstBlankOrEnd(page.template) } });
    }
  }

  #prepare(date: Day, page: DayPage): void {
    const { connection, notes, openNotes } = this.#window;
    this.#dates.set(page.note, date);
    notes.expect(page.note, date);
    if (page.state !== 'unwritten') return;
    const { note, template } = page;
    openNotes.prepareUnwritten(note, template, () => connection.call('notes.startDay', { date, note, template }));
  }
}
