/** A calendar that replaces a range of the note with the chosen date. */
import { ViewPlugin, type EditorView, type ViewUpdate } from '@codemirror/view';
import { mount, unmount } from 'svelte';
import { dayAt, type Day } from '../../../src/api/shared/calendar.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/** `current` is the date in `range`, or null if the user is typing a new one there. */
export function pickDate(view: EditorView, range: TextRange, current: Day | null): void {
  view.plugin(datePicker)?.open(range, current).catch(reportError);
}

/** Adds a space on either side where the date would otherwise run into its neighbour, and stop counting as one. */
export function insertDate(view: EditorView, range: TextRange, day: Day): void {
  const { state } = view;
  const before = /[\w/=.#-]/.test(state.sliceDoc(Math.max(0, range.from - 1), range.from)) ? ' ' : '';
  const following = state.sliceDoc(range.to, state.doc.lineAt(range.to).to);
  const after = /^(?:[\s,;)，。]|\.(?!\w))/.test(following) ? '' : ' ';
  replace(view, range, before + day + after);
}

/** A cursor further along the line stays where it is, because the user is still typing there. */
function replace(view: EditorView, { from, to }: TextRange, insert: string): void {
  const beyond = Math.max(0, view.state.selection.main.head - to);
  const isNear = view.state.doc.lineAt(to).to >= to + beyond;
  const selection = { anchor: from + insert.length + (isNear ? beyond : 0) };
  view.dispatch({ changes: { from, to, insert }, selection, userEvent: 'input.complete', scrollIntoView: true });
}

class DatePicker {
  readonly #view: EditorView;
  #open: { range: TextRange; readonly text: string; calendar?: Record<string, unknown> } | null = null;

  constructor(view: EditorView) {
    this.#view = view;
  }

  async open(range: TextRange, current: Day | null): Promise<void> {
    this.destroy();
    const view = this.#view;
    this.#open = { range, text: view.state.sliceDoc(range.from, range.to) };
    const open = this.#open;
    const { default: Calendar } = await import('../../ui/calendar/Calendar.svelte');
    if (this.#open !== open) return;
    const { left: x = 0, bottom = 0 } = view.coordsAtPos(open.range.from) ?? {};
    const onchoose = (day: Day): void => {
      const place = this.#open?.range;
      this.#close();
      if (place !== undefined) (current === null ? insertDate : replace)(view, place, day);
    };
    const props = { chosen: current ?? dayAt(Date.now()), x, y: bottom + 4, onchoose, onclose: () => this.#close() };
    open.calendar = mount(Calendar, { target: view.dom, props });
  }

  /** Follows the date while others type, and closes if they change it. */
  update({ changes, state, docChanged }: ViewUpdate): void {
    const open = this.#open;
    if (open === null || !docChanged) return;
    open.range = { from: changes.mapPos(open.range.from, 1), to: changes.mapPos(open.range.to, -1) };
    if (state.sliceDoc(open.range.from, open.range.to) !== open.text) queueMicrotask(() => this.#close());
  }

  destroy(): void {
    const open = this.#open;
    this.#open = null;
    if (open?.calendar !== undefined) void unmount(open.calendar);
  }

  #close(): void {
    const hadFocus = this.#open !== null && this.#view.dom.contains(document.activeElement);
    this.destroy();
    if (hadFocus) this.#view.focus();
  }
}

export const datePicker = ViewPlugin.define((view) => new DatePicker(view));
