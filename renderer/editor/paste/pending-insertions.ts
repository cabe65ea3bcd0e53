/** Tracks the position of a slow drop or paste through further edits, and shows a progress indicator there. */
import { isolateHistory } from '@codemirror/commands';
import { EditorSelection, RangeSet, Transaction } from '@codemirror/state';
import type { Extension, TransactionSpec } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, WidgetType } from '@codemirror/view';
import type { DecorationSet, ViewUpdate } from '@codemirror/view';
import type { InsertionTarget } from './insertion-target.ts';

/** The delay before showing progress. Most files are ready sooner, and the indicator would only flicker. */
const quietMs = 200;
const compositionPollMs = 100;

/** The selection at the start of a slow action. The action must end with `finish`. */
export class PendingInsertion {
  readonly #view: EditorView;
  readonly #timer: ReturnType<typeof setTimeout>;
  #from: number;
  #to: number;
  /** The selected text, which the insertion replaces. */
  #replaced: string;
  #progress = '';
  #isQuiet = true;

  constructor(view: EditorView) {
    this.#view = view;
    ({ from: this.#from, to: this.#to } = view.state.selection.main);
    this.#replaced = view.state.sliceDoc(this.#from, this.#to);
    view.plugin(places)?.all.push(this);
    this.#timer = setTimeout(() => {
      this.#isQuiet = false;
      this.#redraw();
    }, quietMs);
  }

  showProgress(sentence: string): void {
    this.#progress = sentence;
    if (!this.#isQuiet) this.#redraw();
  }

  /**
   * Calls `insert` with a target whose selection is the tracked range. If the user has moved on, their cursor and
   * scroll position are preserved. Resolves to false if the note was closed or deleted meanwhile.
   */
  async finish(insert: (target: InsertionTarget, hasCursor: boolean) => void): Promise<boolean> {
    const view = this.#view;
    // A change next to an IME composition would break it.
    while (view.composing && view.dom.isConnected) await new Promise((done) => setTimeout(done, compositionPollMs));
    clearTimeout(this.#timer);
    const plugin = view.plugin(places);
    if (plugin === null || !view.dom.isConnected) return false;
    const { from, to } = view.state.selection.main;
    const hasCursor = from === this.#from && to === this.#to;
    const { readOnly } = view.state;
    try {
      plugin.inserting = this;
      if (!readOnly) insert(hasCursor ? view : this.#standIn(), hasCursor);
      return !readOnly;
    } finally {
      plugin.inserting = null;
      plugin.all = plugin.all.filter((place) => place !== this);
      if (!this.#isQuiet) this.#redraw();
    }
  }

  /**
   * Maps the range through an update. Text typed there ends up after the insertion. If the selected text changes, it
   * won't be replaced.
   */
  follow({ changes, state }: ViewUpdate, staysInFront: boolean): void {
    const from = changes.mapPos(this.#from, this.#replaced === '' && staysInFront ? -1 : 1);
    const to = Math.max(from, changes.mapPos(this.#to, -1));
    if (state.sliceDoc(from, to) !== this.#replaced) this.#replaced = '';
    this.#from = from;
    this.#to = from + this.#replaced.length;
  }

  get sign(): DecorationSet {
    if (this.#isQuiet) return Decoration.none;
    return Decoration.set(Decoration.widget({ widget: new Progress(this.#progress), side: -1 }).range(this.#from));
  }

  /** Returns a proxy that runs the editor's filters as if the tracked range were selected, then dispatches the result. */
  #standIn(): InsertionTarget {
    const view = this.#view;
    const { state } = view.state.update({ selection: EditorSelection.single(this.#from, this.#to) });
    const dispatch = (...specs: TransactionSpec[]): void => {
      const annotations = [isolateHistory.of('full'), Transaction.userEvent.of('input.drop')];
      view.dispatch({ changes: state.update(...specs).changes, annotations, filter: false });
    };
    return { state, dispatch };
  }

  #redraw(): void {
    if (this.#view.dom.isConnected) this.#view.dispatch({});
  }
}

class KeptPlaces {
  /** Oldest first. */
  all: PendingInsertion[] = [];
  inserting: PendingInsertion | null = null;

  update(update: ViewUpdate): void {
    if (!update.docChanged) return;
    // Two pastes at one place keep their order.
    const insertingAt = this.inserting === null ? Infinity : this.all.indexOf(this.inserting);
    for (const [index, place] of this.all.entries()) place.follow(update, index < insertingAt);
  }
}

const places = ViewPlugin.fromClass(KeptPlaces, {
  decorations: ({ all }) => (all.length === 0 ? Decoration.none : RangeSet.join(all.map(({ sign }) => sign))),
});

class Progress extends WidgetType {
  readonly #sentence: string;

  constructor(sentence: string) {
    super();
    this.#sentence = sentence;
  }

  override eq(other: Progress): boolean {
    return other.#sentence === this.#sentence;
  }

  toDOM(): HTMLElement {
    const sign = Object.assign(document.createElement('span'), { className: 'cm-progress', role: 'status' });
    sign.append(this.#sentence);
    return sign;
  }
}

export const pendingInsertions: Extension = [
  places,
  EditorView.theme({
    '.cm-progress': {
      marginInline: '4px',
      padding: '3px 10px 3px 8px',
      borderRadius: '8px',
      background: 'var(--paper-2)',
      color: 'var(--ink-2)',
      font: '13px var(--sans)',
    },
    '.cm-progress::before': {
      content: '""',
      display: 'inline-block',
      width: '12px',
      height: '12px',
      marginInlineEnd: '6px',
      border: '2px solid var(--line)',
      borderTopColor: 'var(--accent)',
      borderRadius: '50%',
      verticalAlign: '-2px',
      animation: 'cm-progress-turn .9s linear infinite',
    },
    '@keyframes cm-progress-turn': { to: { transform: 'rotate(1turn)' } },
  }),
];
