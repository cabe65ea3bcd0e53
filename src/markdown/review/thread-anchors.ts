/**
 * Keeps each thread on the passage that its author selected. Merges and rebases place marks by position, which leaves
 * them behind if the passage has moved. Both therefore record the anchors first, and reattach the threads afterwards.
 */
import { ChangeSet, type ChangeSpec } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import { marksOfPlace, threadsOf, type CommentThread } from '../../text/comment-threads.ts';
import { passageEnd, passageStart } from '../../notes/text/critic-marks.ts';
import { SuggestedSentence } from '../../text/suggested-sentence.ts';
import { findPassage, SearchableText } from './find-passage.ts';

/** A thread's passage, and its range in one version of the note. */
export interface Anchor extends TextRange {
  readonly passage: string;
  readonly version: SearchableText;
}

/** Keyed by the source of each thread's first comment. */
export type Anchors = ReadonlyMap<string, Anchor>;

interface Move extends TextRange {
  readonly thread: CommentThread;
}

/** A thread that occurs several times is anchored to its first non-empty passage. */
export function anchorsIn(note: CommentFreeText): Anchors {
  const version = new SearchableText(note.text);
  const anchors = new Map<string, Anchor>();
  for (const [comment, { places }] of threadsByFirstComment(note)) {
    const range = places.map((place) => bareRange(note, place)).find(({ from, to }) => from < to);
    if (range !== undefined)
      anchors.set(comment, { ...range, version, passage: note.text.slice(range.from, range.to) });
  }
  return anchors;
}

/**
 * Returns a change to the source of `note` that moves displaced threads back to their passages, if those still exist.
 * A suggestion that has ended up in another sentence gets an empty passage, which makes it outdated.
 *
 * @param copies what to do with a thread that is on its passage but also elsewhere, as in the versions of a conflict
 */
export function reattachThreads(note: CommentFreeText, anchors: Anchors, copies: 'keep' | 'remove'): ChangeSet {
  const version = new SearchableText(note.text);
  const moves: Move[] = [];
  const detachments: ChangeSpec[] = [];
  for (const thread of threadsByFirstComment(note).values()) {
    // Two wordings of a suggestion can both survive the deletion of its line.
    const anchor = thread.comments.map(({ source }) => anchors.get(source)).find((each) => each !== undefined);
    if (anchor === undefined) continue;
    const sentence = SuggestedSentence.of(thread, anchor.version.text, anchor);
    const [place] = thread.places;
    const mapped = bareRange(note, place);
    // Resolving a thread removes its highlight, even if a concurrent edit keeps one of its comments.
    if (thread.places.every(({ tail }) => tail[0]?.type !== 'end')) {
      const quoted = { from: mapped.to - anchor.passage.length, to: mapped.to };
      const isBesideTwin =
        note.text.endsWith(anchor.passage, mapped.to) && sentence?.isWhollyAround(note.text, quoted) === false;
      if (isBesideTwin) detachments.push({ from: place.to, insert: passageStart(null) + passageEnd });
      continue;
    }
    const ranges = thread.places.map((each) => bareRange(note, each));
    const isOnPassage = ({ from, to }: TextRange): boolean => note.text.slice(from, to) === anchor.passage;
    const isRewritten =
      ranges.length === 1 && mapped.from < mapped.to && sentence?.isRewrittenAround(note.text, mapped) === true;
    if (!isRewritten && (copies === 'keep' ? ranges.some(isOnPassage) : ranges.every(isOnPassage))) continue;
    const target = findPassage(anchor, anchor.version, version, mapped);
    if (target !== null && sentence?.isWhollyAround(note.text, target) !== false) moves.push({ ...target, thread });
    else if (isRewritten && place.start !== null)
      detachments.push({ from: place.start.from, to: place.start.to }, { from: place.to, insert: place.start.source });
  }
  return ChangeSet.of([detachments, changesFor(moves, note)], note.sourceLength);
}

function changesFor(moves: readonly Move[], note: CommentFreeText): ChangeSpec[] {
  const removals = moves.flatMap(({ thread }) => thread.places.flatMap(marksOfPlace));
  const ends = moves.map(({ thread, to }) => ({
    from: note.sourceOf(to - 1) + 1,
    insert: passageEnd + thread.comments.map(({ source }) => source).join(''),
  }));
  const starts = moves.map((move) => ({
    from: note.sourceOf(move.from),
    insert: passageStart(needsLabel(move, moves, note) ? (move.thread.comments[0]?.signature?.thread ?? null) : null),
  }));
  // At the same position, close one passage before opening the next.
  return [removals, ends, starts];
}

/** Whether the passage will contain a line break or other marks. See `threadSplices`. */
function needsLabel({ from, to, thread }: Move, moves: readonly Move[], note: CommentFreeText): boolean {
  const containsMarks = note.sourceOf(to - 1) - note.sourceOf(from) >= to - from;
  const overlapsMove = moves.some((other) => other.thread !== thread && other.from < to && from < other.to);
  return containsMarks || overlapsMove || note.text.slice(from, to).includes('\n');
}

/** Returns the comments that start more than one thread, which only happens with threads from other apps. */
export function repeatedFirstComments(threads: readonly CommentThread[]): Set<string> {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const comment of threads.map(firstCommentOf)) {
    if (seen.has(comment)) repeated.add(comment);
    seen.add(comment);
  }
  return repeated;
}

/** Omits threads that start with identical comments, because nothing tells them apart. */
function threadsByFirstComment(note: CommentFreeText): Map<string, CommentThread> {
  const { threads } = threadsOf(note.marks);
  const repeated = repeatedFirstComments(threads);
  const unique = threads.filter((thread) => !repeated.has(firstCommentOf(thread)));
  return new Map(unique.map((thread) => [firstCommentOf(thread), thread]));
}

const firstCommentOf = ({ comments }: CommentThread): string => comments[0]?.source ?? '';

function bareRange(note: CommentFreeText, { from, to }: TextRange): TextRange {
  return { from: note.positionOf(from), to: note.positionOf(to) };
}
