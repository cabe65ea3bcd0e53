/**
 * Checks whether an edit changed only comments. Comparing the texts with the marks stripped is not enough: a mark in
 * code is literal text, one before a bullet breaks a task, and one inside a URL changes the link.
 */
import type { SyntaxNodeRef } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import { CommentFreeText } from '../text/comment-free-text.ts';
import { marksOfPlace, threadsOf, type CommentThread } from '../text/comment-threads.ts';
import { writeComment, type CriticMark, type NoteComment } from '../notes/text/critic-marks.ts';
import { lineMarksOf } from '../text/suggested-insertions.ts';
import { hiddenMarksOf } from './hidden-marks.ts';
import { kindOf, permits } from './node-kinds.ts';
import { criticMarksOf, isCriticMark } from './note-comments.ts';
import { ParsedNote } from './parsed-note.ts';

export interface CommentedNote {
  readonly parsed: ParsedNote;
  readonly bare: CommentFreeText;
  readonly marks: readonly CriticMark[];
  readonly threads: readonly CommentThread[];
}

export function* commentedNote(text: string): Generator<void, CommentedNote> {
  const parsed = yield* ParsedNote.inSteps(text);
  const marks = criticMarksOf(parsed);
  return { parsed, marks, bare: new CommentFreeText(text, marks), threads: threadsOf(marks).threads };
}

/** Whether the only differences are added or removed comments that pass `mayChange`, and their passage marks. */
export function* differsOnlyInComments(
  before: string,
  after: string,
  mayChange: CommentTest,
): Generator<void, boolean> {
  // Only the canonical, escaped form is guaranteed to be inert for everything else that parses the note.
  const isOwn = ({ signature, text, source }: NoteComment): boolean =>
    signature !== null && mayChange({ signature, text, source }) && source === writeComment(signature, text);
  const old = yield* commentedNote(before);
  const changed = yield* commentedNote(after);
  return (
    old.bare.text === changed.bare.text &&
    marksOfOthers(old, isOwn) === marksOfOthers(changed, isOwn) &&
    keepsFirstComments(old, changed, isOwn) &&
    (yield* structureOf(old)) === (yield* structureOf(changed))
  );
}

type CommentTest = (comment: NoteComment) => boolean;

/** Serialises other people's comments and passages, plus any marks that belong to no thread. */
function marksOfOthers({ bare, marks, threads }: CommentedNote, isOwn: CommentTest): string {
  const keys = new Map<CriticMark, string>();
  const own = new Set<CriticMark>();
  for (const { key, comments, places } of threads) {
    const ownSources = new Set(comments.filter(isOwn).map(({ source }) => source));
    for (const mark of places.flatMap(marksOfPlace))
      if (ownSources.size === comments.length || ownSources.has(mark.source)) own.add(mark);
      else keys.set(mark, key);
  }
  const others = marks.filter((mark) => !own.has(mark));
  return JSON.stringify(others.map((mark) => [bare.positionOf(mark.from), mark.source, keys.get(mark)]));
}

/**
 * Checks that other people's threads still start with the same comment. Inserting one before a suggestion would turn
 * the suggestion into a reply.
 */
function keepsFirstComments(old: CommentedNote, changed: CommentedNote, isOwn: CommentTest): boolean {
  const isBegunByOther = ({ comments: [first] }: CommentThread): boolean => first !== undefined && !isOwn(first);
  const kept = new Set(changed.threads.filter(isBegunByOther).map(({ key }) => key));
  return old.threads.filter(isBegunByOther).every(({ key }) => kept.has(key));
}

/** Serialises all other nodes and their hidden marks, with positions in the stripped text. */
function* structureOf({ parsed, bare }: CommentedNote): Generator<void, string> {
  const inBare = ({ from, to }: TextRange): number[] =>
    [from, to].map((at) => afterBullet(bare.text, bare.positionOf(at)));
  const nodes: unknown[] = [];
  for (const cursor = parsed.tree.cursor(); cursor.next();) {
    const { name, from, to } = cursor;
    if (isCriticMark(name)) continue;
    // An empty cell or paragraph has no node until it contains a comment.
    const mayBeEmpty = name === 'TableCell' || name === 'Paragraph';
    if (mayBeEmpty && bare.text.slice(bare.positionOf(from), bare.positionOf(to)).trim() === '') continue;
    const source = takesNoMarks(cursor) ? parsed.textOf(cursor) : null;
    nodes.push(name, inBare(cursor), source, parsed.destinationOf(cursor.node) !== null);
    nodes.push(hiddenMarksOf(cursor, parsed).map(inBare));
    yield;
  }
  return JSON.stringify(nodes);
}

const maxBulletLength = 40;

/**
 * Moves a position among the spaces after a bullet to their end. They all belong to the bullet unless a mark divides
 * them, as it does when an item's commented first word is deleted. That thread must remain removable.
 */
function afterBullet(text: string, at: number): number {
  if (text[at] !== ' ' || text[at - 1] !== ' ') return at;
  const head =
    text
      .slice(Math.max(0, at - maxBulletLength), at)
      .split('\n')
      .at(-1) ?? '';
  const followsBullet = !head.includes('|') && lineMarksOf(head) === head;
  return followsBullet ? at + text.slice(at, at + maxBulletLength).search(/[^ ]|$/) : at;
}

function takesNoMarks(node: SyntaxNodeRef): boolean {
  const { place, pair } = kindOf(node);
  return place === 'mark' || place === 'part' || pair === 'symbol' || pair === 'unit' || !permits(node, 'formats');
}
