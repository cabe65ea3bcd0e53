/** Marks that the grammar cannot find. A keystroke only maps them, and the viewport is rescanned shortly afterwards. */
import { syntaxTree } from '@codemirror/language';
import type { EditorState, Extension, Range, Transaction } from '@codemirror/state';
import { Decoration, ViewPlugin, type DecorationSet, type EditorView, type ViewUpdate } from '@codemirror/view';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/** Returns the marks within a range, in order. */
type MarkFinder = (state: EditorState, range: TextRange) => readonly Range<Decoration>[];
type TransactionTest = (transaction: Transaction) => boolean;

/** `needsRescan` recognises the transactions that affect the marks without changing the text. */
export function delayedMarks(find: MarkFinder, needsRescan: TransactionTest = () => false): Extension {
  return ViewPlugin.define((view) => new DelayedMarks(view, find, needsRescan), { decorations: ({ marks }) => marks });
}

const delayMs = 120;

class DelayedMarks {
  marks: DecorationSet = Decoration.none;
  readonly #view: EditorView;
  readonly #find: MarkFinder;
  readonly #needsRescan: TransactionTest;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(view: EditorView, find: MarkFinder, needsRescan: TransactionTest) {
    this.#view = view;
    this.#find = find;
    this.#needsRescan = needsRescan;
    this.#markLater();
  }

  update({ changes, docChanged, viewportChanged, startState, state, transactions }: ViewUpdate): void {
    if (docChanged) this.marks = this.marks.map(changes);
    const hasOtherText = docChanged || viewportChanged || syntaxTree(startState) !== syntaxTree(state);
    if (hasOtherText || transactions.some(this.#needsRescan)) this.#markLater();
  }

  destroy(): void {
    clearTimeout(this.#timer);
  }

  #markLater(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#mark();
    }, delayMs);
  }

  #mark(): void {
    const view = this.#view;
    // A new element around the composed word would end the composition.
    if (view.composing) return this.#markLater();
    const found = view.visibleRanges.flatMap((range) => this.#find(view.state, range));
    if (this.#isMarked(found)) return;
    this.marks = Decoration.set(found);
    view.dispatch({});
  }

  #isMarked(found: readonly Range<Decoration>[]): boolean {
    const mark = this.marks.iter();
    for (const { from, to, value } of found) {
      if (mark.from !== from || mark.to !== to || mark.value?.eq(value) !== true) return false;
      mark.next();
    }
    return mark.value === null;
  }
}
