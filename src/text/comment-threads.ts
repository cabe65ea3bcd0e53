/** Groups a text's marks into threads. Edits and merges can leave marks in any order, so every order must be accepted. */
import {
  labelOf,
  mayHaveCriticMarks,
  passageEnd,
  passageStart,
  readComment,
  type CriticMark,
  type NoteComment,
} from '../notes/text/critic-marks.ts';
import type { Splice } from '../notes/text/splices.ts';
import type { TextRange } from '../notes/text/text-range.ts';

/** One occurrence of a thread. Its `tail` is a run of adjacent marks: an optional passage end, followed by comments. */
export interface ThreadOccurrence {
  readonly start: CriticMark | null;
  /** Never empty. */
  readonly tail: readonly CriticMark[];
  /** The passage without its marks. Empty if its text, its start or its end is gone. */
  readonly from: number;
  readonly to: number;
}

export interface CommentThread {
  /** The thread's ID or, if it was started in another app, its first comment plus a counter. */
  readonly key: string;
  /** In document order, without duplicates. */
  readonly comments: readonly NoteComment[];
  /** The thread's occurrences. There are several if its line has a conflict, or if a reply got separated from it. */
  readonly places: readonly [ThreadOccurrence, ...ThreadOccurrence[]];
}

export interface CommentThreads {
  readonly threads: readonly CommentThread[];
  /** Passages without a comment, which other apps use as highlights. */
  readonly highlights: readonly TextRange[];
}

/**
 * @param marks in document order
 * @param earlier the threads of an earlier version, whose comments are reused instead of being read again
 */
export function threadsOf(marks: readonly CriticMark[], earlier: readonly CommentThread[] = []): CommentThreads {
  const read = new Map(earlier.flatMap(({ comments }) => comments.map((comment) => [comment.source, comment])));
  const found = new Map<
    string,
    { comments: Map<string, NoteComment>; places: [ThreadOccurrence, ...ThreadOccurrence[]] }
  >();
  const highlights: TextRange[] = [];
  const unlabelled: CriticMark[] = [];
  const labelled = new Map<string, CriticMark>();
  const numbered = createUniqueNamer();
  for (const { first, tail, comments } of tailsOf(marks, read)) {
    if (first.type === 'start') {
      const label = labelOf(first);
      if (label === null) unlabelled.push(first);
      else labelled.set(label, first);
      continue;
    }
    const [head] = comments;
    const key = head === undefined ? null : (head.signature?.thread ?? numbered(head.source));
    const start = first.type === 'end' ? (labelled.get(key ?? '') ?? unlabelled.pop() ?? null) : null;
    const place = { start, tail, from: start?.to ?? first.from, to: first.from };
    if (key === null) {
      highlights.push(place);
      continue;
    }
    if (start !== null) labelled.delete(key);
    const known = found.get(key);
    known?.places.push(place);
    const thread = known ?? { comments: new Map<string, NoteComment>(), places: [place] };
    for (const comment of comments) thread.comments.set(comment.source, comment);
    found.set(key, thread);
  }
  const threads = Array.from(found, ([key, { comments, places }]) => ({
    key,
    comments: [...comments.values()],
    places,
  }));
  return { threads, highlights };
}

export function marksOfPlace({ start, tail }: ThreadOccurrence): readonly CriticMark[] {
  return start === null ? tail : [start, ...tail];
}

/**
 * Wraps the source text `passage`, which starts at `from`, in the marks of a new thread. `id` is null for a thread from
 * another app.
 *
 * @param isReviewer whether to label the start in any case. Two unlabelled passages that overlap after a rebase swap
 * their starts, and a host refuses a reviewer's edit that moves someone else's passage
 */
export function threadSplices(
  from: number,
  passage: string,
  id: string | null,
  comments: string,
  isReviewer = false,
): Splice[] {
  const needsLabel = isReviewer || passage.includes('\n') || mayHaveCriticMarks(passage);
  const to = from + passage.length;
  return [
    { from, to: from, insert: passageStart(needsLabel ? id : null) },
    { from: to, to, insert: passageEnd + comments },
  ];
}

/** Returns the occurrences that include the thread's first comment, omitting those with only replies. */
export function fullOccurrencesOf({ comments, places }: CommentThread): ThreadOccurrence[] {
  return places.filter(({ tail }) => tail.some(({ source }) => source === comments[0]?.source));
}

/** Adds the reply to every version in a conflict, so that it survives whichever is chosen. */
export function replySplices(thread: CommentThread, insert: string): Splice[] {
  const ends = fullOccurrencesOf(thread).map(({ tail, to }) => tail.at(-1)?.to ?? to);
  return ends.map((end) => ({ from: end, to: end, insert }));
}

/** Returns a function that makes identical strings unique by appending a counter. */
export function createUniqueNamer(): (text: string) => string {
  const counts = new Map<string, number>();
  return (text) => {
    const count = (counts.get(text) ?? 0) + 1;
    counts.set(text, count);
    return `${text} ${count}`;
  };
}

interface ThreadTail {
  readonly first: CriticMark;
  readonly tail: CriticMark[];
  readonly comments: NoteComment[];
}

/**
 * Groups each comment with the marks directly before it, unless they name different threads. A start mark is always its
 * own group.
 */
function tailsOf(marks: readonly CriticMark[], read: ReadonlyMap<string, NoteComment>): ThreadTail[] {
  const tails: ThreadTail[] = [];
  for (const mark of marks) {
    const comments = mark.type === 'comment' ? [read.get(mark.source) ?? readComment(mark.source)] : [];
    const last = tails.at(-1);
    const before = last?.comments[0]?.signature?.thread;
    const own = comments[0]?.signature?.thread;
    const isAdjacent = mark.type === 'comment' && last?.first.type !== 'start' && last?.tail.at(-1)?.to === mark.from;
    if (isAdjacent && (before ?? own) === (own ?? before)) {
      last.tail.push(mark);
      last.comments.push(...comments);
    } else tails.push({ first: mark, tail: [mark], comments });
  }
  return tails;
}
