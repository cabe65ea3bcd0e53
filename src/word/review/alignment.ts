import type { TextRange } from '../../notes/text/text-range.ts';
import { wordDifferences } from '../../text/word-diff.ts';
import type { FileText } from './file-text.ts';
import type { NoteText } from './note-text.ts';
import { endsLine } from '../plain-text.ts';

/** A shorter match, in characters, may be a coincidence unless it is a whole line or cell. */
const minMatchLength = 10;
const unmatched = -1;

/** Finds the text of a Word file in a note, which may have been edited since the export. Positions refer to their plain texts. */
export class TextAlignment {
  readonly #file: string;
  readonly #note: NoteText;
  /** The position in the note for each character of the file. */
  readonly #positions: Int32Array;

  constructor(file: FileText, note: NoteText) {
    this.#file = withoutAddedTitle(file, note);
    this.#note = note;
    this.#positions = new Int32Array(this.#file.length).fill(unmatched);
    let from = 0;
    let target = 0;
    for (const { fromA, toA, toB } of wordDifferences(this.#file, note.text)) {
      this.#match({ from, to: fromA }, target);
      from = toA;
      target = toB;
    }
    this.#match({ from, to: this.#file.length }, target);
    this.#matchMovedLines();
  }

  /**
   * Maps a range of the file to the note, or returns null if its text has changed. For an empty range, the adjacent
   * characters in the line must be unchanged instead.
   */
  exact({ from, to }: TextRange): TextRange | null {
    const first = from < to || this.#file[from - 1] === '\n' ? from : from - 1;
    const end = from < to || endsLine(this.#file, to) ? to : to + 1;
    const target = this.#positions[first] ?? unmatched;
    const isIntact = this.#positions.subarray(first, end).every((position, index) => position === target + index);
    return target === unmatched || !isIntact ? null : { from: target + from - first, to: target + to - first };
  }

  /** Returns what is left of a range, or else the nearest matched position. */
  nearest({ from, to }: TextRange): TextRange {
    const isMatched = (position: number): boolean => position !== unmatched && this.#note.text[position] !== '\n';
    const inner = this.#positions.subarray(from, to);
    const first = inner.find(isMatched);
    const last = inner.findLast(isMatched);
    if (first !== undefined && last !== undefined) return { from: Math.min(first, last), to: last + 1 };
    const after = (this.#positions.subarray(0, from).findLast(isMatched) ?? 0) + 1;
    return { from: after, to: after };
  }

  #match({ from, to }: TextRange, target: number): void {
    const isShort = to - from < minMatchLength;
    const isWhole = /[\n\t][^\n\t]+[\n\t]/.test(this.#file.slice(Math.max(0, from - 1), to) + (this.#file[to] ?? '\n'));
    if (isShort && !isWhole) return;
    for (let at = from; at < to; at += 1) this.#positions[at] = target + at - from;
  }

  /** Matches lines that occur exactly once in each text, even if they have moved. */
  #matchMovedLines(): void {
    const targets = lineStarts(this.#note.text);
    for (const [line, [from = 0, repeated]] of lineStarts(this.#file)) {
      const [target, rival] = targets.get(line) ?? [];
      if (target !== undefined && (repeated ?? rival) === undefined)
        this.#match({ from, to: from + line.length }, target);
    }
  }
}

function lineStarts(text: string): Map<string, number[]> {
  const starts = new Map<string, number[]>();
  for (const { 0: line, index } of text.matchAll(/\n[^\n]*/g)) {
    if (!starts.has(line)) starts.set(line, []);
    starts.get(line)?.push(index);
  }
  return starts;
}

/** Blanks out the title that an export puts above the text, so that it is not mistaken for a heading with the same words. */
export function withoutAddedTitle({ text: file, hasTitle }: FileText, { text: note }: NoteText): string {
  if (!hasTitle) return file;
  const [title = ''] = /^\n[^\n]*/.exec(file) ?? [];
  const countIn = (text: string): number => lineStarts(text).get(title)?.length ?? 0;
  return countIn(file) > countIn(note) ? '\n'.padEnd(title.length, '\f') + file.slice(title.length) : file;
}
