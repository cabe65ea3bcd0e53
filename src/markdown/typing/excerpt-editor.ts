import { ChangeSet, Text, type EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { ComposedChanges } from '../../text/indexed-changes.ts';
import { excerptOf, keepsContextAt, type Excerpt, type ExcerptStep } from './excerpts.ts';
import { isBlankOrEmptyQuote } from './line-marks.ts';
import { contains } from './nodes.ts';
import { checkedLines } from './preserve-node-kinds.ts';

/** Makes one edit in an excerpt. `original` maps the positions of the note before all edits into it. */
type ExcerptEdit = (excerpt: EditorState, original: Pick<ComposedChanges, 'mapPos'>) => ExcerptStep;

/**
 * Makes many edits to a note, each in its own excerpt. Heads come from the note's last parse, so either work upwards, or
 * call `reparse` after an edit that has moved later lines into other blocks.
 */
export class ExcerptEditor {
  /** All edits so far. */
  readonly changes: ComposedChanges;
  readonly #empty: EditorState;
  #note: EditorState;
  #sinceParse: ComposedChanges;
  #doc: Text;

  /** @param empty a headless editor without text, whose typing rules apply in the excerpts */
  constructor(note: EditorState, empty: EditorState) {
    this.changes = new ComposedChanges(note.doc.length);
    this.#sinceParse = this.changes;
    this.#note = note;
    this.#empty = empty;
    this.#doc = note.doc;
  }

  get doc(): Text {
    return this.#doc;
  }

  /** Changes the current text without any typing rule. */
  apply(changes: ChangeSet): void {
    for (const composed of new Set([this.changes, this.#sinceParse])) composed.add(changes);
    this.#doc = changes.apply(this.#doc);
  }

  /** The note must be a headless editor. */
  reparse(): void {
    this.#note = this.#note.update({ changes: this.#sinceParse.toChangeSet(), filter: false }).state;
    this.#sinceParse = new ComposedChanges(this.#doc.length);
  }

  /** Runs `edit` around a range of the original note, in ever larger excerpts until one holds all that it changes. */
  edit(range: TextRange, edit: ExcerptEdit): ExcerptStep {
    const current = moved(range, this.changes);
    const read = (part: TextRange): string => this.#textOf(part);
    for (let lines = 1; ; lines *= 4) {
      // The typing rules look further down than up.
      const from = this.#sinceParse.unmapPos(limitOf(this.#doc, current.from, -lines), -1);
      const to = this.#sinceParse.unmapPos(limitOf(this.#doc, current.to, 2 * lines), 1);
      const excerpt = excerptOf(this.#note, { from, to }, read);
      if (excerpt.openings.some((opening) => this.#isChanged(opening))) continue;
      const step = this.#tryIn(excerpt, current, edit);
      if (step !== null) return step;
    }
  }

  /** Does nothing and returns null if the edit has an effect on an edge of the excerpt, beyond which it might continue. */
  #tryIn(excerpt: Excerpt, range: TextRange, edit: ExcerptEdit): ExcerptStep | null {
    const doc = this.#doc;
    const { from, to } = moved(excerpt, this.#sinceParse);
    const insert = Text.of((excerpt.head + doc.sliceString(from, to) + excerpt.tail).split('\n'));
    const { state } = this.#empty.update({ changes: { from: 0, insert }, filter: false });
    const offset = from - excerpt.head.length;
    const changes: (TextRange & { readonly insert: Text })[] = [];
    const step = edit(state, { mapPos: (position, side) => this.changes.mapPos(position, side) - offset });
    step.changes.iterChanges(
      (start, end, _from, _to, text) => changes.push({ from: start + offset, to: end + offset, insert: text }),
      true,
    );
    const lastLine = doc.lineAt(to).from;
    const inside = {
      from: excerpt.from === 0 ? 0 : from + 1,
      to: excerpt.to === this.#note.doc.length ? to : (lastLine > range.to ? lastLine : to) - 1,
    };
    if (!changes.every((change) => contains(inside, change))) return null;
    // The rules check the lines below an edit for as long as these may be in other items.
    const isShort =
      to < doc.length && lastLine > range.to && doc.lineAt(to).number - doc.lineAt(range.to).number < checkedLines;
    const lastCharacter = from + doc.sliceString(from, to).trimEnd().length - 1;
    if (isShort && !keepsContextAt(step, lastCharacter - offset)) return null;
    this.apply(ChangeSet.of(changes, doc.length));
    return step;
  }

  #isChanged(range: TextRange): boolean {
    return this.#textOf(range) !== this.#note.sliceDoc(range.from, range.to);
  }

  #textOf(range: TextRange): string {
    const { from, to } = moved(range, this.#sinceParse);
    return this.#doc.sliceString(from, to);
  }
}

const moved = ({ from, to }: TextRange, changes: ComposedChanges): TextRange => ({
  from: changes.mapPos(from, -1),
  to: changes.mapPos(to, 1),
});

/** Longer lines are cut. */
const charactersPerLine = 100;

/** Moves a position by a number of lines with text, to the far end of the last one. */
function limitOf(doc: Text, position: number, lines: number): number {
  const step = Math.sign(lines);
  const farthest = Math.max(0, Math.min(doc.length, position + lines * charactersPerLine));
  let line = doc.lineAt(position);
  for (let left = Math.abs(lines); left > 0 && !contains(line, { from: farthest, to: farthest });) {
    line = doc.line(line.number + step);
    if (!isBlankOrEmptyQuote(line)) left -= 1;
  }
  return lines < 0 ? Math.max(line.from, farthest) : Math.min(line.to, farthest);
}
