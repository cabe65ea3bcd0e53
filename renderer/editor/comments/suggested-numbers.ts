/** Counts suggested items in their numbered lists, so that each number appears once. */
import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { closest, nodeAround } from '../../../src/markdown/typing/nodes.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import type { RemovedLine, RemovedText } from './line-comparison.ts';

export class SuggestedNumbers {
  /** The new numbers of the existing items that follow a suggested one, keyed by the item's position. */
  readonly shifted = new Map<number, number>();
  readonly #state: EditorState;
  /** The number of suggested items so far, keyed by the position of their list. */
  readonly #added = new Map<number, number>();

  constructor(state: EditorState) {
    this.#state = state;
  }

  /** Renumbers the items in a suggested text, which is drawn at `at`. Call this in document order. */
  add(at: number, text: RemovedText): RemovedText {
    if (text.type === 'lines') {
      const { from, to } = this.#state.doc.lineAt(at);
      return { ...text, lines: this.#addLines(text.side < 0 ? from - 1 : to, text.lines) };
    }
    // Splitting an item puts the new number inside the text.
    const list = nodeAround(this.#state, at, -1, ['OrderedList']);
    if (list === null) return text;
    const renumber = (words: string): string => words.replace(/(?<=\n)\d+(?=[.)] )/g, () => this.#addItem(list, at));
    return { ...text, runs: text.runs.map((run) => ({ ...run, text: renumber(run.text) })) };
  }

  /** `at` is the end of the line above, or -1 at the top of the note. */
  #addLines(at: number, lines: readonly RemovedLine[]): RemovedLine[] {
    let lists = [at, at + 1].flatMap((position) => this.#listsAround(position));
    return lines.map((line) => {
      const isNumbered = /^\d/.test(line.marker);
      // Anything but a numbered item ends the list at its own indentation, and any text ends the deeper ones.
      if (line.runs.length > 0) lists = lists.filter(({ column }) => column < line.column + Number(isNumbered));
      const list = lists.find(({ column }) => column === line.column)?.list;
      if (list === undefined) return line;
      return { ...line, marker: line.marker.replace(/^\d+/, () => this.#addItem(list, at)) };
    });
  }

  /** Returns the numbered lists that contain a position's line, and the columns of their numbers. */
  #listsAround(position: number): { list: SyntaxNode; column: number }[] {
    const { doc } = this.#state;
    if (position < 0 || position > doc.length) return [];
    const lists = [];
    let list = nodeAround(this.#state, doc.lineAt(position).to, -1, ['OrderedList']);
    for (; list !== null; list = closest(list.parent, ['OrderedList'])) {
      const { from } = list.firstChild?.getChild('ListMark') ?? list;
      lists.push({ list, column: from - doc.lineAt(from).from });
    }
    return lists;
  }

  /** Returns the new item's number. */
  #addItem(list: SyntaxNode, at: number): string {
    const items = list.getChildren('ListItem');
    const first = parsedNoteOf(this.#state).numberOf(items[0] ?? list) ?? 1;
    const earlier = this.#added.get(list.from) ?? 0;
    this.#added.set(list.from, earlier + 1);
    for (const [index, { from }] of items.entries()) if (from > at) this.shifted.set(from, first + index + earlier + 1);
    return String(first + items.filter(({ from }) => from <= at).length + earlier);
  }
}
