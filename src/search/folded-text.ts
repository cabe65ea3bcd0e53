import type { Text } from '@codemirror/state';
import { surrogateSafeLength } from '../notes/text/unicode.ts';
import { fold, unfoldRange, type TextBounds } from '../text/fold.ts';

/** A chunk of this length takes under a millisecond to fold. */
const partLength = 16_384;

/** A note's text with case and accents folded, for searching. */
export class FoldedText {
  readonly folded: string;
  readonly text: Text;
  /** The start of each part, in the text and in the folded text. */
  readonly #parts: readonly TextBounds[];

  private constructor(text: Text, folded: string, parts: readonly TextBounds[]) {
    this.folded = folded;
    this.text = text;
    this.#parts = parts;
  }

  /** Folds a text, yielding after each chunk. */
  static *of(text: Text): Generator<void, FoldedText> {
    let folded = '';
    const parts: TextBounds[] = [];
    for (let from = 0; from < text.length;) {
      const piece = text.sliceString(from, from + partLength + 1);
      const length = surrogateSafeLength(piece, Math.min(partLength, piece.length));
      parts.push([from, folded.length]);
      folded += fold(piece.slice(0, length));
      from += length;
      yield;
    }
    return new FoldedText(text, folded, parts);
  }

  /** Maps a range of the folded text back to the note's text. */
  unfold([from, to]: TextBounds): TextBounds {
    const [start, foldedStart] = this.#parts.filter(([, foldedFrom]) => foldedFrom <= from).at(-1) ?? [0, 0];
    const piece = this.text.sliceString(start, start + 2 * partLength);
    const [unfoldedFrom, unfoldedTo] = unfoldRange(piece, [from - foldedStart, to - foldedStart]);
    return [start + unfoldedFrom, start + unfoldedTo];
  }
}
