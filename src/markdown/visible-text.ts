import type { SyntaxNode, SyntaxNodeRef } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import { countLeading } from '../raft/binary-search.ts';
import { hiddenMarksOf, type HiddenMark } from './hidden-marks.ts';
import { isOneOf, type NodeNames } from './node-kinds.ts';
import type { ParsedNote } from './parsed-note.ts';

/**
 * A note's visible text, as the editor shows it away from the cursor. Formulas appear as their TeX, and images as their
 * alt text.
 */
export class VisibleText {
  readonly text: string;
  /** The hidden marks, sorted and non-overlapping. */
  readonly marks: readonly HiddenMark[];
  readonly #from: number;
  /** Each mark's position in `text`. */
  readonly #places: number[] = [];

  /** `range` is a single node, or any part of the note. Nodes named in `omitted` are dropped, and the `cuts` dropped or replaced. */
  constructor(
    note: ParsedNote,
    range: SyntaxNode | TextRange = note.tree.topNode,
    omitted: NodeNames = [],
    cuts: readonly (TextRange & Partial<HiddenMark>)[] = [],
  ) {
    const found: HiddenMark[] = cuts.map(({ from, to, shown = '' }) => ({ from, to, shown }));
    const enter = (node: SyntaxNodeRef): boolean => {
      const isOmitted = isOneOf(node.name, omitted);
      for (const mark of isOmitted ? [{ from: node.from, to: node.to, shown: '' }] : hiddenMarksOf(node, note))
        found.push(mark);
      return !isOmitted;
    };
    if ('cursor' in range) range.cursor().iterate(enter);
    else note.tree.iterate({ from: range.from, to: range.to, enter });
    const marks: HiddenMark[] = [];
    let text = '';
    let end = range.from;
    for (const mark of found.sort((a, b) => a.from - b.from || b.to - a.to)) {
      if (mark.to <= end || mark.from > range.to) continue;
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

  /** Maps a range of `text` to the shortest corresponding source range. */
  sourceOf(from: number, to: number): TextRange {
    return { from: this.#characterAt(from).from, to: this.#characterAt(Math.max(from, to - 1)).to };
  }

  /** Returns the visible text of a source range. */
  textOf({ from, to }: TextRange): string {
    return this.text.slice(this.positionOf(from), this.positionOf(to));
  }

  /** Maps a source position to a position in `text`. */
  positionOf(position: number): number {
    const index = lastIndexWhere(this.marks, ({ from }) => from < position);
    const mark = this.marks[index];
    if (mark === undefined) return position - this.#from;
    return (this.#places[index] ?? 0) + mark.shown.length + Math.max(0, position - mark.to);
  }

  #characterAt(position: number): TextRange {
    const index = lastIndexWhere(this.#places, (place) => place <= position);
    const mark = this.marks[index];
    const afterMark = position - (this.#places[index] ?? 0) - (mark?.shown.length ?? 0);
    if (mark !== undefined && afterMark < 0) return mark;
    const from = (mark?.to ?? this.#from) + afterMark;
    return { from, to: from + 1 };
  }
}

/** Returns the index of the last item that satisfies `holds`, or -1. All such items must come first. */
function lastIndexWhere<Item>(items: readonly Item[], holds: (item: Item) => boolean): number {
  return countLeading(items.length, (index) => holds(items[index] as Item)) - 1;
}
