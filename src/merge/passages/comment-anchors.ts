/** Finds the text that each unsigned comment is about, and follows it into another version. */
import { ChangeSet, type ChangeDesc } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import { threadsOf } from '../../text/comment-threads.ts';
import { commonEnds } from '../../notes/text/common-ends.ts';
import { readComment, type CriticMark } from '../../notes/text/critic-marks.ts';
import { tokensOf } from '../../text/tokens.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { smallestChanges, splicesOfWordChanges } from '../words/word-changes.ts';

/** A comment without a passage is taken to be about the word before it, up to this length. */
const maxImpliedLength = 8;
/** The number of characters on each side that tell a passage from the same words elsewhere. */
const contextLength = 4;
/** Bounds the characters that `sharedContext` compares on each side. */
const maxSharedContext = 200;

/** The range is that of the comment's passage, and is empty if it has none. */
export interface UnsignedComment extends TextRange {
  readonly mark: CriticMark;
  /** The text that contains it, without marks. */
  readonly text: string;
}

export interface MappedComment extends UnsignedComment {
  /** Whether the diff to the other text leaves the passage unchanged. */
  readonly isIntact: boolean;
  readonly inOtherText: TextRange;
}

export function unsignedCommentsIn(note: CommentFreeText): UnsignedComment[] {
  const places = threadsOf(note.marks).threads.flatMap((thread) => thread.places);
  return places.flatMap((place) => {
    const from = note.positionOf(place.from);
    const to = note.positionOf(place.to);
    const marks = place.tail.filter(({ type, source }) => type === 'comment' && readComment(source).signature === null);
    return marks.map((mark) => ({ mark, text: note.text, from, to }));
  });
}

/** Maps the comments of two texts into each other. Returns none, without a diff, unless both texts have some. */
export function mapBothWays(
  first: readonly UnsignedComment[],
  second: readonly UnsignedComment[],
  budget: DiffBudget,
): [MappedComment[], MappedComment[]] {
  if (first[0] === undefined || second[0] === undefined) return [[], []];
  const before = first[0].text;
  const after = second[0].text;
  const tokens = tokensOf(before);
  const changes = ChangeSet.of(
    splicesOfWordChanges(tokens, smallestChanges(tokens, tokensOf(after), budget)),
    before.length,
  );
  const inverse = changes.invertedDesc;
  return [first.map((each) => mapInto(after, each, changes)), second.map((each) => mapInto(before, each, inverse))];
}

/** A range that is empty or has changed grows to include new text at its edges. */
function mapInto(text: string, comment: UnsignedComment, changes: ChangeDesc): MappedComment {
  const { from, to } = comment;
  const narrow = { from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) };
  const wide = { from: changes.mapPos(from, -1), to: changes.mapPos(to, 1) };
  const isIntact = passageOf({ ...comment, ...narrow, text }) === passageOf(comment);
  return { ...comment, isIntact, inOtherText: isIntact && from < to ? narrow : wide };
}

export function passageOf(comment: UnsignedComment): string {
  return comment.text.slice(startOf(comment), comment.to);
}

export function contextOf(comment: UnsignedComment): [before: string, after: string] {
  const { text, to } = comment;
  const start = startOf(comment);
  return [text.slice(Math.max(0, start - contextLength), start), text.slice(to, to + contextLength)];
}

/** Returns how many characters before and after two passages are the same. */
export function sharedContext(a: UnsignedComment, b: UnsignedComment): [before: number, after: number] {
  const before = (each: UnsignedComment): string[] =>
    each.text.slice(0, startOf(each)).slice(-maxSharedContext).split('').reverse();
  const after = ({ text, to }: UnsignedComment): string => text.slice(to, to + maxSharedContext);
  return [commonEnds(before(a), before(b)).start, commonEnds(after(a), after(b)).start];
}

/** Returns the comment as it would be on each occurrence of `words` outside its own passage. */
export function otherOccurrences(words: string, comment: UnsignedComment): UnsignedComment[] {
  const { text } = comment;
  const start = startOf(comment);
  const found: UnsignedComment[] = [];
  if (words === '') return found;
  for (let from = text.indexOf(words); from !== -1; from = text.indexOf(words, from + words.length)) {
    const to = from + words.length;
    if (to <= start || comment.to <= from) found.push({ ...comment, from, to });
  }
  return found;
}

function startOf({ text, from, to }: UnsignedComment): number {
  if (from < to) return from;
  const earliest = Math.max(0, to - maxImpliedLength);
  return earliest + text.slice(earliest, to).trimEnd().lastIndexOf(' ') + 1;
}
