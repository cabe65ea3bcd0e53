/** Turns the tracked changes and comments of a Word file into threads of a note. */
import type { ReviewSummary } from '../../api/import-export/word-import.ts';
import { commentedNote } from '../../notes/markdown/only-comments.ts';
import type { SourceRange } from '../../notes/markdown/parsed-note.ts';
import type { BareText } from '../../notes/text/bare-text.ts';
import { numbering, replySplices } from '../../notes/text/comment-threads.ts';
import { writeComment } from '../../notes/text/critic-marks.ts';
import { finish } from '../../notes/text/finish.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { shortHash } from '../fingerprints.ts';
import type { WordComment, WordDocument } from '../reader/document.ts';
import { TextAlignment } from './alignment.ts';
import { fileTextOf, replacementOf, textOfSegment, type FileText, type TrackedChange } from './file-text.ts';
import { KnownThreads } from './known-threads.ts';
import { MarkdownEdits } from './markdown-edits.ts';
import { NoteText } from './note-text.ts';
import { ReviewPassages } from './passages.ts';
import { contextOf, quoteAmendments, quoteChange, quoted, type AttributedText } from './quotes.ts';
import { addsOnlyComments, withSplices } from './review-edit.ts';
import { nameOf, signatureTime, utcTimeOf } from './signatures.ts';
import { threadMarks, type NewThread } from './thread-marks.ts';

export interface ReviewPlan extends ReviewSummary {
  /** Only insertions of marks, in ascending order. */
  readonly splices: readonly Splice[];
}

/** `savedAt`: the time for changes and comments that have none. Null: the note has no text that can take comments. */
export function planReview(document: WordDocument, source: string, savedAt: Date): ReviewPlan | null {
  return new ReviewPlanner(document, source, savedAt).plan();
}

interface PlannedThread {
  readonly id: string;
  readonly type: 'suggestions' | 'unplaced' | 'comments';
  readonly passage: SourceRange | null;
  readonly comments: readonly AttributedText[];
  /** The comments for any other place. They quote what the thread is about. */
  readonly displaced: readonly AttributedText[];
}

interface LocatedChange {
  readonly id: string;
  readonly change: TrackedChange;
  /** In the note's plain text. */
  readonly range: SourceRange;
  readonly edit: Splice | null;
}

type FileThread = [WordComment, ...WordComment[]];

class ReviewPlanner {
  readonly #document: WordDocument;
  readonly #source: string;
  readonly #savedAt: Date;
  readonly #bare: BareText;
  readonly #note: NoteText;
  readonly #file: FileText;
  readonly #alignment: TextAlignment;
  readonly #known: KnownThreads;
  readonly #numbered = numbering();
  readonly #replies: Splice[] = [];
  readonly #counts = { suggestions: 0, unplaced: 0, comments: 0, skipped: 0 };

  constructor(document: WordDocument, source: string, savedAt: Date) {
    const { bare, threads } = finish(commentedNote(source));
    this.#document = document;
    this.#source = source;
    this.#savedAt = savedAt;
    this.#bare = bare;
    this.#note = new NoteText(bare.text);
    this.#file = fileTextOf(document);
    this.#alignment = new TextAlignment(this.#file, this.#note);
    this.#known = new KnownThreads(threads, bare, document.exported);
  }

  plan(): ReviewPlan | null {
    const changes = this.#newChanges();
    const passages = new ReviewPassages(
      this.#note,
      changes.flatMap(({ edit }) => edit ?? []),
    );
    const wanted = [
      ...changes.map((change) => this.#threadOfChange(change, passages)),
      ...this.#fileThreads().flatMap((comments) => this.#threadOfComments(comments, passages) ?? []),
    ];

    const fitting = this.#fitting(wanted, []);
    const lastResort = passages.forComment({ from: 1, to: 1 }) ?? fitting[0]?.passage ?? null;
    const threads = wanted.map((thread): PlannedThread => {
      if (fitting.includes(thread)) return thread;
      const type = thread.type === 'comments' ? 'comments' : 'unplaced';
      return { ...thread, type, passage: lastResort, comments: thread.displaced };
    });
    if (fitting.length < threads.length && !this.#fits(threads)) return null;

    for (const { type, comments } of threads) this.#counts[type] += type === 'comments' ? comments.length : 1;
    return { ...this.#counts, textDiffers: this.#alignment.differs(), splices: this.#marksOf(threads) };
  }

  #newChanges(): LocatedChange[] {
    const edits = new MarkdownEdits(this.#note, this.#file, this.#document.pictures);
    return this.#file.changes.flatMap((change) => {
      const words = contextOf(change, this.#file.text).join(change.segments.map(textOfSegment).join(''));
      const id = this.#idOf({ ...change.by, text: words });
      const range = this.#locate(change);
      const isKnown = this.#known.withId(id) ?? this.#known.hasChange(change, range && this.#note.sourceOf(range));
      if (isKnown || this.#isApplied(change)) {
        this.#counts.skipped += 1;
        return [];
      }
      return {
        id,
        change,
        range: range ?? this.#alignment.nearest(change),
        edit: range && edits.editFor(change, range),
      };
    });
  }

  /** If the line above new lines is gone, they go before the line below them. */
  #locate(change: TrackedChange): SourceRange | null {
    const { from, to, segments } = change;
    const isInLabel = from === to && segments.some(({ inserted }) => inserted === undefined);
    if (isInLabel) return null;
    if (this.#file.text === '') return { from, to };
    const range = this.#alignment.exact(change);
    if (range !== null || from < to || segments[0]?.type !== 'line' || this.#file.text[from] !== '\n') return range;
    const boundary = (this.#alignment.exact({ from: from + 1, to: from + 1 })?.from ?? 0) - 1;
    return this.#note.text[boundary] === '\n' ? { from: boundary, to: boundary } : null;
  }

  /** True if someone has accepted the change after an earlier import, or has made the same edit. */
  #isApplied(change: TrackedChange): boolean {
    const { text, accepted } = this.#file;
    const inserted = replacementOf(change).map(textOfSegment).join('');
    const { acceptedFrom } = change;
    const alone = contextOf(change, text).join(inserted);
    const withOthers = contextOf({ from: acceptedFrom, to: acceptedFrom + inserted.length }, accepted).join(inserted);
    const { from, to } = this.#alignment.nearest(change);
    const isNear = (result: string): boolean =>
      this.#note.text.slice(Math.max(0, from - result.length), to + result.length).includes(result);
    return [alone, withOthers].some((result) => isNear(result) && !text.includes(result));
  }

  #threadOfChange({ id, change, range, edit }: LocatedChange, passages: ReviewPassages): PlannedThread {
    const { pictures } = this.#document;
    const replies = quoteAmendments(change, pictures);
    const displaced = [{ ...change.by, text: quoteChange(change, this.#file.text, pictures) }, ...replies];
    const passage = edit && passages.forSuggestion(edit, range);
    if (passage === null)
      return { id, type: 'unplaced', passage: passages.forComment(range), comments: displaced, displaced };
    return {
      id,
      type: 'suggestions',
      passage,
      comments: [{ ...change.by, text: passage.rewording }, ...replies],
      displaced,
    };
  }

  /** If the file does not record replies, the comments that end at the same place form a thread. */
  #fileThreads(): FileThread[] {
    const threads = new Map<string | number, FileThread>();
    const keys = new Map<string | null | undefined, string | number>();
    for (const comment of this.#document.comments) {
      const { id, parent } = comment;
      const key = (parent === undefined ? this.#file.passages.get(id)?.to : (keys.get(parent) ?? parent)) ?? id;
      keys.set(id, key);
      const earlier = threads.get(key);
      if (earlier === undefined) threads.set(key, [comment]);
      else earlier.splice(parent === null ? 0 : earlier.length, 0, comment);
    }
    return [...threads.values()];
  }

  /** Returns null if the note needs no new thread. New replies to an existing thread are added to it. */
  #threadOfComments(all: FileThread, passages: ReviewPassages): PlannedThread | null {
    const inFile = this.#file.passages.get(all[0].id) ?? { from: 0, to: 0 };
    const range = this.#alignment.exact(inFile);
    const id = this.#idOf(all[0]);
    const existing = this.#known.withId(id) ?? this.#known.withComment(all[0], range && this.#note.sourceOf(range));
    const comments = all.filter((comment) => !this.#known.hasComment(existing, comment));
    this.#counts.skipped += all.length - comments.length;
    const [first, ...replies] = comments;
    if (first === undefined) return null;
    if (existing !== undefined) {
      const thread = existing.comments[0]?.signature?.thread ?? id;
      this.#replies.push(...replySplices(existing, this.#signed(thread, comments)));
      this.#counts.comments += comments.length;
      return null;
    }
    const words = this.#file.text
      .slice(inFile.from, inFile.to)
      .replaceAll('\n', ' ')
      .replace(/^(.{200}).+/u, '$1…');
    const displaced =
      words.trim() === '' ? comments : [{ ...first, text: `${quoted(words)}\n${first.text}` }, ...replies];
    const passage = passages.forComment(range ?? this.#alignment.nearest(inFile));
    const isInPlace = range !== null && passage?.from !== passage?.to;
    return { id, type: 'comments', passage, comments: isInPlace ? comments : displaced, displaced };
  }

  /** Each passage was only tried in an excerpt. This tries them together in the whole note, and bisects to find any that fail. */
  #fitting(threads: readonly PlannedThread[], accepted: readonly PlannedThread[]): readonly PlannedThread[] {
    if (this.#fits([...accepted, ...threads])) return [...accepted, ...threads];
    if (threads.length <= 1) return accepted;
    const half = Math.floor(threads.length / 2);
    return this.#fitting(threads.slice(half), this.#fitting(threads.slice(0, half), accepted));
  }

  #fits(threads: readonly PlannedThread[]): boolean {
    if (threads.some(({ passage }) => passage === null)) return false;
    const marks = this.#marksOf(threads);
    return marks.length === 0 || finish(addsOnlyComments(this.#source, withSplices(this.#source, marks), marks));
  }

  #marksOf(threads: readonly PlannedThread[]): Splice[] {
    const placed = threads.flatMap(({ id, passage, comments }): NewThread[] =>
      passage === null ? [] : [{ id, passage, comments: this.#signed(id, comments) }],
    );
    return threadMarks(this.#bare, placed, this.#replies);
  }

  #signed(thread: string, comments: readonly AttributedText[]): string {
    const marks = comments.map((comment) => {
      const time = utcTimeOf(comment) ?? signatureTime(this.#savedAt);
      return writeComment({ name: nameOf(comment), time, thread }, comment.text);
    });
    return marks.join('');
  }

  /** Depends only on the file, so that a second import recognises the thread. */
  #idOf({ author, minute, text }: AttributedText): string {
    return shortHash(this.#numbered([author, minute, text].join(' ')));
  }
}
