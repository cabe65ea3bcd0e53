import { Text } from '@codemirror/state';
import { parserSkipping } from '../markdown/grammar/note-parser.ts';
import { criticMarksOf } from '../markdown/note-comments.ts';
import { ParsedNote } from '../markdown/parsed-note.ts';
import { ShownText } from '../markdown/shown-text.ts';
import { readComment, type CriticMark } from '../text/critic-marks.ts';
import type { TextRange } from './fold.ts';
import { FoldedText } from './folded-text.ts';
import { excerptAround, wordPlace } from './words.ts';

export interface TextMatch {
  /** A range of the Markdown. */
  readonly place: TextRange;
  /** The text around the place. */
  readonly context: string;
}

/** With such punctuation, a person may look for Markdown or for the address of a link. */
const sourcePunctuation = /[[\]*`|=~<>]|\w[./:]+\w/;

/** Each hidden mark contains one of these characters, or is the marker of a list or a rule. Many texts have none. */
const markCharacter = /[!#-&*<->[-`{-~]/;
const lineMarker = /^[ \t]*(?:[-+]|\d+[.)])/m;
const parser = parserSkipping((text) => !markCharacter.test(text));

/** The text of one note as readers see it, followed by one line for each comment. */
export class SearchedText {
  readonly #source: Text;
  /** Null: the source has no marks. */
  readonly #shown: ShownText | null;
  readonly #folded: FoldedText;
  readonly #comments: readonly CriticMark[];

  private constructor(source: Text, shown: ShownText | null, folded: FoldedText, comments: readonly CriticMark[]) {
    this.#source = source;
    this.#shown = shown;
    this.#folded = folded;
    this.#comments = comments;
  }

  /** Parses and folds a text in short steps. */
  static *of(source: Text): Generator<void, SearchedText> {
    const text = source.toString();
    const isPlain = !markCharacter.test(text) && !lineMarker.test(text);
    if (isPlain) return new SearchedText(source, null, yield* FoldedText.of(source), []);
    const note = yield* ParsedNote.inSteps(text, parser);
    const shown = new ShownText(note);
    const comments = text.includes('{>>') ? criticMarksOf(note).filter(({ type }) => type === 'comment') : [];
    const remarks = comments.map((mark) => readComment(mark.source).text.replaceAll('\n', ' '));
    const lines = Text.of(shown.text.split('\n').concat(remarks));
    return new SearchedText(source, shown, yield* FoldedText.of(lines), comments);
  }

  get length(): number {
    return this.#source.length;
  }

  /** Returns null if a word is missing. */
  *find(words: readonly string[]): Generator<void, TextMatch | null> {
    const shown = matchIn(this.#folded, words);
    if (this.#shown === null) return shown;
    if (shown !== null) {
      const { text } = this.#folded;
      const comment = this.#comments[text.lineAt(shown.place[0]).number - 1 - (text.lines - this.#comments.length)];
      const { from, to } = comment ? { from: comment.to, to: comment.to } : this.#shown.sourceOf(...shown.place);
      return { ...shown, place: [from, to] };
    }
    const wantsSource = words.some((word) => sourcePunctuation.test(word));
    return wantsSource ? matchIn(yield* FoldedText.of(this.#source), words) : null;
  }
}

function matchIn(text: FoldedText, words: readonly string[]): TextMatch | null {
  const found = wordPlace(text.folded, words);
  const place = found === null ? null : text.unfold(found);
  return place === null ? null : { place, context: excerptAround(text.text, place) };
}
