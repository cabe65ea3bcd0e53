/** Hashes each note's comments for the note list, so that a window can tell which ones are unread. */
import type { Text } from '@codemirror/state';
import crc32 from 'crc-32';
import { criticMarksIn, readComment } from '../../notes/text/critic-marks.ts';

/** Keeps the note list small, however many comments a note has. */
const maxHashes = 1_000;
/** Shorter texts are scanned in full, which is faster than caching their subtrees. */
const shortLength = 20_000;

/** Cached per node, because `Text` is a tree and a keystroke only replaces one path through it. */
const known = new WeakMap<Text, readonly SignedComment[]>();
const none: readonly SignedComment[] = [];

interface SignedComment {
  readonly name: string;
  readonly hash: number;
}

/** Hashes other people's comments. Unsigned ones are skipped, since they were imported or are code examples. */
export function commentHashes(text: Text, ownName: () => string): number[] {
  const comments = signedComments(text);
  const own = comments.length === 0 ? null : ownName();
  return comments.filter(({ name }) => name !== own).map(({ hash }) => hash);
}

function signedComments(text: Text): readonly SignedComment[] {
  const cached = known.get(text);
  if (cached !== undefined) return cached;
  const parts = text.length > shortLength ? text.children : null;
  const found =
    parts?.flatMap(signedComments) ??
    text
      .toJSON()
      .filter((line) => line.includes('{>>'))
      .flatMap(commentsInLine);
  const comments = found.length === 0 ? none : found.slice(-maxHashes);
  known.set(text, comments);
  return comments;
}

function commentsInLine(line: string): readonly SignedComment[] {
  return criticMarksIn(line).flatMap(({ source }) => {
    const { signature } = readComment(source);
    return signature === null ? [] : { name: signature.name, hash: crc32.str(source) };
  });
}
