import type { EditorView } from '@codemirror/view';
import { untrack } from 'svelte';
import { readingPositionOf, restoreReadingPosition } from '../editor/reading-position.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import type { OpenNotes } from '../session/open-notes.ts';
import type { ToastState } from '../ui/feedback/toast-state.svelte.ts';
import type { OpenedFilesState } from './files/opened-files-state.svelte.ts';
import type { CopiesState } from './group/copies-state.svelte.ts';
import type { MemberState } from './group/member-state.svelte.ts';
import type { ListFilter } from './notes/list-filter.svelte.ts';
import type { NavigationDirection, NavigationEntry } from './notes/navigation-history.svelte.ts';
import type { NoteListState } from './notes/note-list-state.svelte.ts';
import type { EditedNote, Pane, Panes } from './notes/panes.svelte.ts';

/** `missing` is for when too few laptops are online, and `recovered-text` lists recovered text. */
export type Screen =
  | 'notes'
  | 'for-me'
  | 'bin'
  | 'laptops'
  | 'raft'
  | 'settings'
  | 'network'
  | 'missing'
  | 'recovered-text'
  | 'practice';

/** Screens that open from a message and return to the previous screen. All others return to the notes. */
const detours: readonly Screen[] = ['network', 'missing', 'recovered-text'];

interface NavigatedWindow {
  readonly member: Pick<MemberState, 'status'>;
  readonly notes: Pick<NoteListState, 'select' | 'selected'>;
  readonly panes: Panes;
  readonly openNotes: Pick<OpenNotes, 'reveal'>;
  readonly listFilter: Pick<ListFilter, 'makeRoomFor'>;
  readonly copies: Pick<CopiesState, 'show' | 'shown' | 'putAway'>;
  readonly openedFiles: Pick<OpenedFilesState, 'recording'>;
  readonly toast: Pick<ToastState, 'show'>;
}

type EditorTask = (edited: EditedNote, view: EditorView) => void;

/** Which screen and note the window shows, and the way back. */
export class Navigation {
  /** The closed thread to show as soon as its note is open. */
  requestedThread = $state.raw<{ readonly note: string; readonly thread: string } | null>(null);
  readonly #window: NavigatedWindow;
  /** The stack of screens covering the notes. The last one is visible. */
  #screens = $state.raw<readonly Screen[]>([]);
  #onArrival: { readonly note: string; readonly run: EditorTask } | null = null;

  constructor(window: NavigatedWindow) {
    this.#window = window;
  }

  get screen(): Screen {
    return this.#screens.at(-1) ?? 'notes';
  }

  /** Also true on a detour from the practice lab. */
  get isPractising(): boolean {
    return this.#screens[0] === 'practice';
  }

  show(screen: Screen): void {
    const below = detours.includes(screen) ? untrack(() => this.#screens).filter((each) => each !== screen) : [];
    this.#screens = screen === 'notes' ? [] : [...below, screen];
    this.#window.copies.show(null);
    this.#window.openedFiles.recording = null;
  }

  /** Returns to the previous screen. Returns false if the notes are already showing. */
  back(): boolean {
    const { member, copies, openedFiles, notes, openNotes } = this.#window;
    const { status } = member;
    const copy = status === null || detours.includes(this.screen) || this.isPractising ? null : copies.shown(status);
    if (openedFiles.recording !== null) openedFiles.recording = null;
    else if (copy !== null) copies.putAway(copy.copy);
    else if (this.#screens.length > 0) this.#screens = this.#screens.slice(0, -1);
    else return false;
    if (this.screen === 'notes' && notes.selected !== null) openNotes.reveal(notes.selected);
    return true;
  }

  /** Opens a link to a moment in the practice lab. */
  async openMoment(link: string): Promise<void> {
    const { appPractice } = await import('../lab/practice/app-practice.ts');
    if (appPractice.openMoment(link)) this.show('practice');
    else this.#window.toast.show(i18n.messages.lab.openMoment.invalid);
  }

  /** Shows a note without moving the keyboard focus. Back then returns to the previous note. */
  showNote(note: string, { isBeside = false } = {}): void {
    const { panes } = this.#window;
    if (isBeside) panes.turnAsideFor(note);
    if (!panes.shows(note)) this.markPlace();
    this.#select(note);
  }

  /** Opens a note in the editor. `place` is a range to highlight and scroll to. */
  openNote(note: string, place?: readonly [from: number, to: number], { isBeside = false } = {}): void {
    const isJump = place !== undefined && this.#window.panes.shows(note);
    this.showNote(note, { isBeside });
    if (isJump) this.markPlace();
    this.#window.openNotes.reveal(note, place);
  }

  /** Closes a note's pane, and focuses the other one. */
  closeNote(note: string): void {
    const { panes } = this.#window;
    panes.close(note);
    panes.edited?.view?.focus();
  }

  editTitle(note: string): void {
    if (note !== this.#window.panes.edited?.note) this.showNote(note);
    this.whenEdited(note, (edited) => edited.editTitle());
  }

  /** Records the current position in the navigation history. Call this before a jump. */
  markPlace(): void {
    const { focused } = this.#window.panes;
    const here = stopIn(focused);
    if (here !== null) focused.trail.leave(here);
  }

  /** Navigates back or forward. Back first closes any screen that covers the notes. */
  go(direction: NavigationDirection): void {
    if (direction === 'back' && this.back()) return;
    const { focused } = this.#window.panes;
    const stop = focused.trail.step(direction, stopIn(focused));
    if (stop === undefined) return;
    this.#select(stop.note);
    this.whenEdited(stop.note, (_edited, view) => {
      if (stop.place !== null) restoreReadingPosition(view, stop.place);
      view.focus();
    });
  }

  /** Calls `run` as soon as the text of the note is on the screen, unless another note is selected first. */
  whenEdited(note: string, run: EditorTask): void {
    this.#onArrival = { note, run };
    this.#arrive();
  }

  /** A pane's editor calls this when it appears, changes or goes. */
  setEdited(pane: Pane, edited: EditedNote | null): void {
    pane.edited = edited;
    untrack(() => this.#arrive());
  }

  #select(note: string): void {
    this.#onArrival = null;
    this.#window.listFilter.makeRoomFor(note);
    this.#window.notes.select(note);
    this.show('notes');
  }

  #arrive(): void {
    const waiting = this.#onArrival;
    const edited = this.#window.panes.all.find((pane) => pane.edited?.note === waiting?.note)?.edited;
    if (waiting === null || !edited?.view) return;
    this.#onArrival = null;
    waiting.run(edited, edited.view);
  }
}

/** Returns a pane's note, and the place that the user is reading in it. */
export function stopIn({ note, edited }: Pane): NavigationEntry | null {
  const view = edited?.note === note ? edited.view : null;
  return note === null ? null : { note, place: view && readingPositionOf(view) };
}
