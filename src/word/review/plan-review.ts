/**
 * Turns a Word file's tracked changes and comments into threads in a note.
 *
 * The note may have been edited since the export, so both are reduced to plain text and aligned (`alignment.ts`). Each
 * new change is translated into a Markdown edit and becomes a suggestion, or a comment that quotes it if that fails.
 * The plan only inserts comment marks, so an import never changes the note's text (`review-edit.ts`).
 */
import type { ReviewSummary } from '../../api/import-export/word-import.ts';
import type { ClosedThreadLine } from '../../api/notes/threads.ts';
import { commentedNote } from '../../markdown/only-comments.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import { createUniqueNamer, replySplices } from '../../text/comment-threads.ts';
import { writeComment } from '../../notes/text/critic-marks.ts';
import { runToCompletion } from '../../notes/text/run-to-completion.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { shortHash } from '../fingerprints.ts';
import type { WordComment, WordDocument } from '../reader/document.ts';
import { TextAlignment } from './alignment.ts';
import { EarlierRounds } from './earlier-rounds.ts';
import { replacementOf, segmentText, type FileText, type TrackedChange } from './file-text.ts';
import { isDecided, isSameComment, KnownThreads, type KnownThread } from './known-threads.ts';
import { MarkdownEdits } from './markdown-edits.ts';
import { NoteText } from './note-text.ts';
import { ReviewPassages } from './passages.ts';
import { changeContextOf, quoteAmendments, quoteChange, quoteText, type AttributedText } from './quotes.ts';
import { addsOnlyComments, applySplices } from './review-edit.ts';
import { authorNameOf, signatureTime, utcTimeOf } from './signatures.ts';
import { threadMarks, type NewThread } from './thread-marks.ts';
import { untrackedEdits } from './untracked-edits.ts';

export interface ReviewPlan extends ReviewSummary {
  /** The edits to apply, in document order. They only insert comment markup. */
  readonly splices: readonly Splice[];
}

/**
 * Plans the import. Returns null if the note has no text that a comment can be attached to.
 *
 * @param savedAt the fallback time for undated changes and comments
 * @param closed the note's closed threads, which must not be imported again
 */
export function planReview(
  document: WordDocument,
  source: string,
  savedAt: Date,
  closed: readonly ClosedThreadLine[] = [],
): ReviewPlan | null {
  return new ReviewPlanner(document, source, savedAt, closed).plan();
}

interface PlannedThread {
  readonly id: string;
  readonly type: 'suggestions' | 'unplaced' | 'comments';
  readonly passage: TextRange | null;
  readonly comments: readonly AttributedText[];
  /** The comments to use if the thread has to go elsewhere. They quote what it refers to. */
  readonly displaced: readonly AttributedText[];
}

interface LocatedChange {
  readonly id: string;
  readonly change: TrackedChange;
  /** In the note's plain text. */
  readonly range: TextRange;
  readonly edit: Splice | null;
}

type FileThread = [WordComment, ...WordComment[]];

class ReviewPlanner {
  readonly #document: WordDocument;
  readonly #source: string;
  readonly #savedAt: Date;
  readonly #bare: CommentFreeText;
  readonly #note: NoteText;
  readonly #file: FileText;
  readonly #alignment: TextAlignment;
  readonly #known: KnownThreads;
  readonly #earlier: EarlierRounds;
  readonly #replies: Splice[] = [];
  readonly #counts = { suggestions: 0, unplaced: 0, comments: 0, skipped: 0, decided: 0 };

  constructor(document: WordDocument, source: string, savedAt: Date, closed: readonly ClosedThreadLine[]) {
    const commented = runToCompletion(commentedNote(source));
    this.#document = document;
    this.#source = source;
    this.#savedAt = savedAt;
    this.#bare = commented.bare;
    this.#note = new NoteText(commented.bare.text);
    this.#known = new KnownThreads(commented, closed, document.exported);
    this.#earlier = new EarlierRounds(document, this.#known);
    this.#file = this.#earlier.file;
    this.#alignment = new TextAlignment(this.#file, this.#note);
  }

  plan(): ReviewPlan | null {
    for (const thread of this.#earlier.threads) this.#countSkipped(thread);
    const fileThreads = this.#fileThreads();
    const changes = this.#newChanges();
    const passages = new ReviewPassages(
      this.#note,
      changes.flatMap(({ edit }) => edit ?? []),
      this.#known.suggestedPassages(),
    );
    const wanted = [
      ...changes.map((change) => this.#threadOfChange(change, passages)),
      ...[...fileThreads].flatMap((thread) => this.#threadOfComments(thread, fileThreads, passages) ?? []),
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
    return { ...this.#counts, ...untrackedEdits(this.#file, this.#note), splices: this.#marksOf(threads) };
  }

  #newChanges(): LocatedChange[] {
    const edits = new MarkdownEdits(this.#note, this.#file, this.#document.pictures);
    return this.#file.changes.flatMap((change) => {
      const id = this.#earlier.newId(change);
      const range = this.#locate(change);
      const isDeletedWithText = range === null && this.#known.withId(id)?.state === 'removed';
      const isKnown = this.#known.hasChange(change, range && this.#note.sourceOf(range), this.#earlier.threads);
      if (isDeletedWithText || isKnown || this.#isApplied(change)) {
        this.#countSkipped();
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

  #countSkipped(thread?: KnownThread): void {
    this.#counts.skipped += 1;
    if (thread !== undefined && isDecided(thread)) this.#counts.decided += 1;
  }

  /** If the line above inserted lines no longer exists, anchors them to the line below. */
  #locate(change: TrackedChange): TextRange | null {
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
    const inserted = replacementOf(change).map(segmentText).join('');
    const { acceptedFrom } = change;
    const alone = changeContextOf(change, text).join(inserted);
    const withOthers = changeContextOf({ from: acceptedFrom, to: acceptedFrom + inserted.length }, accepted).join(
      inserted,
    );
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

  /** Returns the threads by their IDs. If the file does not record replies, the comments that end at the same place form a thread. */
  #fileThreads(): Map<string, FileThread> {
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
    // Derive IDs from the file alone, so that a later import recognises the same thread.
    const numbered = createUniqueNamer();
    const idOf = ([{ author, minute, text }]: FileThread): string =>
      shortHash(numbered([author, minute, text].join(' ')));
    return new Map([...threads.values()].map((thread) => [idOf(thread), thread]));
  }

  /** Returns null if the note needs no new thread. New replies join their thread if it is open, and otherwise start one. */
  #threadOfComments(
    [ownId, all]: [string, FileThread],
    fileThreads: ReadonlyMap<string, FileThread>,
    passages: ReviewPassages,
  ): PlannedThread | null {
    const inFile = this.#file.passages.get(all[0].id) ?? { from: 0, to: 0 };
    const range = this.#alignment.exact(inFile);
    const followUpId = shortHash(ownId, 'replies');
    const related = [
      ...[ownId, followUpId].flatMap((each) => this.#known.allWithId(each)),
      ...this.#known.withComment(all[0], range && this.#note.sourceOf(range)).filter(({ id }) => !fileThreads.has(id)),
    ].filter(({ state }) => state !== 'removed' || range === null);
    const id = related.some(isDecided) ? followUpId : ownId;
    const existing = related.find((thread) => thread.state === 'open')?.thread;
    const comments = this.#newComments(all, related);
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
      words.trim() === '' ? comments : [{ ...first, text: `${quoteText(words)}\n${first.text}` }, ...replies];
    const passage = passages.forComment(range ?? this.#alignment.nearest(inFile));
    const isInPlace = range !== null && passage?.from !== passage?.to;
    return { id, type: 'comments', passage, comments: isInPlace ? comments : displaced, displaced };
  }

  #newComments(comments: FileThread, related: readonly KnownThread[]): WordComment[] {
    const added: WordComment[] = [];
    for (const comment of comments) {
      const known = related.find((thread) => thread.comments.some((own) => isSameComment(own, comment)));
      if (known !== undefined || this.#known.isExported(comment)) this.#countSkipped(known);
      else added.push(comment);
    }
    return added;
  }

  /**
   * Returns the threads that can be inserted together. So far each passage has only been tested in an excerpt, so this
   * tests them all in the whole note, and bisects to find any that fail.
   */
  #fitting(threads: readonly PlannedThread[], accepted: readonly PlannedThread[]): readonly PlannedThread[] {
    if (this.#fits([...accepted, ...threads])) return [...accepted, ...threads];
    if (threads.length <= 1) return accepted;
    const half = Math.floor(threads.length / 2);
    return this.#fitting(threads.slice(half), this.#fitting(threads.slice(0, half), accepted));
  }

  #fits(threads: readonly PlannedThread[]): boolean {
    if (threads.some(({ passage }) => passage === null)) return false;
    const marks = this.#marksOf(threads);
    return (
      marks.length === 0 || runToCompletion(addsOnlyComments(this.#source, applySplices(this.#source, marks), marks))
    );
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
      return writeComment({ name: authorNameOf(comment), time, thread }, comment.text);
    });
    return marks.join('');
  }
}
