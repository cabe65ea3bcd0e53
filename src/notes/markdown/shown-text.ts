import type { SyntaxNode } from '@lezer/common';
import { hiddenMarksOf, type HiddenMark } from './hidden-marks.ts';
import { isAmong, type NodeNames } from './node-kinds.ts';
import type { ParsedNote, SourceRange } from './parsed-note.ts';

/** The text of a note as the editor shows it away from the cursor. A formula is its TeX, and an image its description. */
export class ShownText {
  readonly text: string;
  /** The hidden marks in the order of the note, without overlaps. */
  readonly marks: readonly HiddenMark[];
  readonly #from: number;
  /** The position in `text` at which each mark stands. */
  readonly #places: number[] = [];

  /** `range`: the whole note or one node. `omitted`: the names of nodes to leave out altogether. */
  constructor(note: ParsedNote, range: SyntaxNode = note.tree.topNode, omitted: NodeNames = []) {
    const found: HiddenMark[] = [];
    range.cursor().iterate((node) => {
      const isOmitted = isAmong(node.name, omitted);
      for (const mark of isOmitted ? [{ from: node.from, to: node.to, shown: '' }] : hiddenMarksOf(node, note))
        found.push(mark);
      return !isOmitted;
    });
    const marks: HiddenMark[] = [];
    let text = '';
    let end = range.from;
    for (const mark of found.sort((a, b) => a.from - b.from || b.to - a.to)) {
      if (mark.to <= end) continue;
      text += note.slice(end, Math.max(end, mark.from));
      this.#places.push(text.length);
      marks.push(mark.from < end ? { ...mark, from: end } : mark);
      text += mark.shown;
      end = mark.to;
    }
    this.text = text + note.slice(end, range.to);
    this.marks = marks;
    this.#from = range.from;
  }

  /** Returns the shortest range of the note that shows a range of `text`. */
  sourceOf(from: number, to: number): SourceRange {
    return { from: this.#characterAt(from).from, to: this.#characterAt(Math.max(from, to - 1)).to };
  }

  /** Returns the shown text of a range of the note. */
  textOf({ from, to }: SourceRange): string {
    return this.text.slice(this.positionOf(from), this.positionOf(to));
  }

  /** Returns the position in `text` of a position in the note. */
  positionOf(position: number): number {
    const index = lastIndexWhere(this.marks, ({ from }) => from < position);
    const mark = this.marks[index];
    if (mark === undefined) return position - this.#from;
    return (this.#places[index] ?? 0) + mark.shown.length + Math.max(0, position - mark.to);
  }

  #characterAt(position: number): SourceRange {
    const index = lastIndexWhere(this.#places, (place) => place <= position);
    const mark = this.marks[index];
    const afterMark = position - (this.#places[index] ?? 0) - (mark?.shown.length ?? 0);
    if (mark !== undefined && afterMark < 0) return mark;
    const from = (mark?.to ?? this.#from) + afterMark;
    return { from, to: from + 1 };
  }
}

/** Finds the last of the items at the start of a list for which `holds` is true, or -1. */
function lastIndexWhere<Item>(items: readonly Item[], holds: (item: Item) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}
