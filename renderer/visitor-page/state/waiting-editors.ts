import type { EditorView } from '@codemirror/view';

/** The editors that have left the screen during an upload. They stay open but hidden, so that photos reach their places. */
export class WaitingEditors {
  readonly #byNote = new Map<string, { readonly view: EditorView; readonly close: () => void }>();

  add(note: string, view: EditorView, close: () => void): void {
    this.#byNote.set(note, { view, close });
    const holder = Object.assign(document.createElement('div'), { hidden: true });
    holder.append(view.dom);
    document.body.append(holder);
  }

  /** Moves a note's editor back onto the screen. Returns null if it is not waiting. */
  takeInto(parent: HTMLElement, note: string): EditorView | null {
    const view = this.#remove(note);
    if (view !== null) parent.append(view.dom);
    return view;
  }

  /** Closes the editors once they have inserted the last photo. Returns a function that cancels this. */
  closeSoon(): () => void {
    const timer = setTimeout(() => this.closeAll());
    return () => clearTimeout(timer);
  }

  closeAll(): void {
    for (const [note, { close }] of this.#byNote) {
      this.#remove(note);
      close();
    }
  }

  #remove(note: string): EditorView | null {
    const view = this.#byNote.get(note)?.view ?? null;
    this.#byNote.delete(note);
    view?.dom.parentElement?.remove();
    return view;
  }
}
