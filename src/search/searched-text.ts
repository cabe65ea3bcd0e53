import { Text } from '@codemirror/state';
import { parserSkipping } from '../markdown/grammar/note-parser.ts';
import { criticMarksOf } from '../markdown/note-comments.ts';
import { ParsedNote } from '../markdown/parsed-note.ts';
import { readableComment } from '../markdown/readable-comments.ts';
import { VisibleText } from '../markdown/visible-text.ts';
import { CommentFreeText } from '../text/comment-free-text.ts';
import { readComment, signaturePattern, type CriticMark } from '../notes/text/critic-marks.ts';
import type { TextBounds } from '../text/fold.ts';
import { FoldedText } from './folded-text.ts';
import { excerptAround, findBestMatch } from './words.ts';

export interface TextMatch {
  /** The match's range in the Markdown source. */
  readonly place: TextBounds;
  /** An excerpt around the match. */
  readonly context: string;
}

/** Text to exclude from searches. Attachment hashes and comment signatures would match almost any short number. */
const generatedText = new RegExp(String.raw`[\da-f]{64}|${signaturePattern}`, 'gi');
/** A query containing a hash or such punctuation may really be looking for generated text. */
const technicalWord = /[\da-f]{8}|[[\]*`|=~<>]|\w[./:]+\w/;

/** Each hidden mark contains one of these characters, or is the marker of a list or a rule. Many texts have none. */
const markCharacter = /[!#-&*<->[-`{-~]/;
const lineMarker = /^[ \t]*(?:[-+]|\d+[.)])/m;
const parser = parserSkipping((text) => !markCharacter.test(text));

/** Formatting a suggestion is a single step, which must stay short. */
const maxFormattedLength = 5_000;

/** The text of one note as readers see it, followed by one line for each comment. */
export class SearchedText {
  readonly #source: Text;
  /** Null if the source has no marks. */
  readonly #shown: VisibleText | null;
  readonly #folded: FoldedText;
  readonly #comments: readonly CriticMark[];

  private constructor(source: Text, shown: VisibleText | null, folded: FoldedText, comments: readonly CriticMark[]) {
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
    const shown = new VisibleText(note);
    const comments = text.includes('{>>') ? criticMarksOf(note).filter(({ type }) => type === 'comment') : [];
    const remarks: string[] = [];
    for (const mark of comments) {
      const remark = readComment(mark.source).text;
      remarks.push((remark.length > maxFormattedLength ? remark : readableComment(remark)).replaceAll('\n', ' '));
      yield;
    }
    const lines = Text.of(shown.text.split('\n').concat(remarks));
    return new SearchedText(source, shown, yield* FoldedText.of(lines), comments);
  }

  get length(): number {
    return this.#source.length;
  }

  /** Searches the shown text. Returns null if a word is missing. */
  find(words: readonly string[]): TextMatch | null {
    const match = matchIn(this.#folded, words);
    if (this.#shown === null || match === null) return match;
    const { text } = this.#folded;
    const comment = this.#comments[text.lineAt(match.place[0]).number - 1 - (text.lines - this.#comments.length)];
    const { from, to } = comment ? { from: comment.to, to: comment.to } : this.#shown.sourceOf(...match.place);
    return { ...match, place: [from, to] };
  }

  /** Searches the Markdown with its marks and addresses, after `find` has found nothing. */
  *findInSource(words: readonly string[]): Generator<void, TextMatch | null> {
    if (this.#shown === null) return null;
    const source = yield* FoldedText.of(this.#source);
    const searched = words.some((word) => technicalWord.test(word))
      ? source.folded
      : source.folded.replace(generatedText, (generated) => '\0'.repeat(generated.length));
    const match = matchIn(source, words, searched);
    if (match === null || this.#comments.length === 0) return match;
    const line = this.#source.lineAt(match.place[0]);
    const bare = new CommentFreeText(line.text);
    const at = bare.positionOf(match.place[0] - line.from);
    return { ...match, context: excerptAround(Text.of([bare.text]), [at, at]) };
  }
}

function matchIn(text: FoldedText, words: readonly string[], folded = text.folded): TextMatch | null {
  const found = findBestMatch(folded, words);
  const place = found === null ? null : text.unfold(found);
  return place === null ? null : { place, context: excerptAround(text.text, place) };
}
