import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { threadSplices } from '../../text/comment-threads.ts';
import { writeComment } from '../../notes/text/critic-marks.ts';
import { runToCompletion } from '../../notes/text/run-to-completion.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { changeAt, readRewording, writeRewording } from '../../text/suggestions.ts';
import { headlessEditor } from '../../markdown/typing/headless-editor.ts';
import { passageIn, nearestTextPosition } from '../../markdown/typing/passages.ts';
import { noteExcerptAround } from './excerpts.ts';
import type { NoteText } from './note-text.ts';
import { addsOnlyComments } from './review-edit.ts';

interface SuggestedPassage extends TextRange {
  /** The text of the suggestion's first comment. */
  readonly rewording: string;
}

/** A character that continues a word. A surrogate counts too, so that no passage splits a pair. */
const letter = /[\p{L}\p{M}\p{N}](?<![\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}])|\p{Cs}/u;
const sample = { name: 'A', time: '2000-01-01T00:00:00Z', thread: 'sample' };

/** Chooses the passages of new threads. Takes ranges of the note's plain text, and returns ranges of its source. */
export class ReviewPassages {
  readonly #note: NoteText;
  readonly #state: EditorState;
  /** The ranges already claimed by new suggestions. They must not overlap, or accepting one would invalidate the other. */
  readonly #taken: Set<TextRange>;
  /** The passages of the note's open suggestions. They are avoided if possible, but two reviewers may well change the same word. */
  readonly #open: readonly TextRange[];

  constructor(note: NoteText, edits: readonly Splice[], open: readonly TextRange[]) {
    this.#open = open;
    this.#note = note;
    this.#state = headlessEditor(note.source, note.parsed.tree);
    this.#taken = new Set(edits);
  }

  /**
   * Chooses the passage for one of the edits passed to the constructor. Returns null if it cannot be expressed as a
   * suggestion.
   */
  forSuggestion(edit: Splice, range: TextRange): SuggestedPassage | null {
    this.#taken.delete(edit);
    const rivals = [...this.#taken];
    const apart = this.#open.length === 0 ? null : this.#take(edit, range, [...rivals, ...this.#open]);
    return apart ?? this.#take(edit, range, rivals);
  }

  #take(edit: Splice, range: TextRange, rivals: readonly TextRange[]): SuggestedPassage | null {
    const { source } = this.#note;
    for (const { from: start, to: end, insert } of [edit, ...withinLastCell(edit, source)])
      for (const words of this.#wordsAround(range)) {
        const passage = { from: Math.min(start, words.from), to: Math.max(end, words.to) };
        const before = source.slice(passage.from, passage.to);
        const edited = source.slice(passage.from, start) + insert + source.slice(end, passage.to);
        // The single space of an empty cell cannot pad both sides of the new text.
        const after = source.slice(passage.from - 1, passage.to + 1) === '| |' ? ` ${edited.trim()} ` : edited;
        const rewording = writeRewording({ before, after });
        const isFree = !rivals.some(({ from, to }) => from < passage.to && passage.from < to);
        const isAcceptable =
          readRewording({ text: rewording }) !== null && changeAt(passage, { before, after }, source) !== null;
        if (!isFree || !isAcceptable || !this.#takesThread(passage)) continue;
        this.#taken.add(passage);
        return { ...passage, rewording };
      }
    return null;
  }

  /** Falls back to an empty passage at the nearest text, for example above a code block. Returns null if there is none. */
  forComment(range: TextRange): TextRange | null {
    for (const passage of this.#wordsAround(range)) if (this.#takesThread(passage)) return passage;
    const at = nearestTextPosition(this.#state, this.#note.sourceOf(range).from);
    return at === null ? null : { from: at, to: at };
  }

  /** Yields the best passage first: whole words, then a neighbouring word too, then as few characters as possible. */
  *#wordsAround({ from, to }: TextRange): Generator<TextRange> {
    const { text } = this.#note;
    const emptyCell = this.#note.emptyCellAt({ from, to });
    if (emptyCell !== null) yield emptyCell;
    const wordEdge = (position: number, step: 1 | -1): number => {
      while (letter.test(text.charAt(position - 1)) && letter.test(text.charAt(position))) position += step;
      return position;
    };
    const start = wordEdge(from, -1);
    const end = wordEdge(to, 1);
    const previous = Math.max(0, text.slice(0, start).trimEnd().length - 1);
    const next = Math.min(text.length, end + text.slice(end).search(/\S|$/) + 1);
    const followsPunctuation = /\p{P}/u.test(text.charAt(previous));
    const neighbours = [
      { from: wordEdge(followsPunctuation ? previous - 1 : previous, -1), to: end },
      { from: start, to: wordEdge(next, 1) },
    ];
    if (/[\n\t]/.test(text.charAt(from - 1))) neighbours.reverse();
    const tight = [
      { from, to },
      { from: previous, to },
      { from: start, to },
      { from, to: end },
      { from: previous, to: next },
    ];
    for (const range of [{ from: start, to: end }, ...neighbours, ...tight]) {
      const isUsable = range.from < range.to && text.slice(range.from, range.to).isWellFormed();
      const passage = isUsable ? passageIn(this.#state, this.#note.sourceOf(range)) : null;
      if (passage !== null) yield passage;
    }
  }

  #takesThread({ from, to }: TextRange): boolean {
    const passage = this.#note.source.slice(from, to);
    const marks = threadSplices(from, passage, sample.thread, writeComment(sample, 'A'));
    const excerpt = noteExcerptAround(this.#note, {
      from,
      to,
      insert: marks.map(({ insert }) => insert).join(passage),
    });
    return runToCompletion(addsOnlyComments(excerpt.source, excerpt.edited, marks));
  }
}

/**
 * Moves an edit that adds or removes table rows to before the row's last pipe. The result is the same, and comment
 * markup cannot follow that pipe.
 */
function withinLastCell({ from, to, insert }: Splice, source: string): Splice[] {
  // The space of an empty cell must be part of the passage, because another suggestion may replace it.
  const endsInEmptyCell = /\| *\|$/.test(source.slice(source.lastIndexOf('\n', to - 1) + 1, to));
  const bar = (endsInEmptyCell ? ['|'] : [' |', '|']).find(
    (each) => source.endsWith(each, to) && (insert === '' ? source.endsWith(each, from) : insert.endsWith(each)),
  );
  if (bar === undefined) return [];
  const start = from === to || insert === '' ? from - bar.length : from;
  return [{ from: start, to: to - bar.length, insert: (source.slice(start, from) + insert).slice(0, -bar.length) }];
}
