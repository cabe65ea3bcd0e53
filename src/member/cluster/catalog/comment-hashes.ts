/** Names the comments of a note for the list, so that a window can tell which ones it has not shown yet. */
import type { Text } from '@codemirror/state';
import crc32 from 'crc-32';
import { criticMarksIn, readComment } from '../../../notes/text/critic-marks.ts';

/** The list of notes stays small, whatever a note contains. */
const maxHashes = 1_000;
/** A shorter text is read whole, which is faster than remembering its parts. */
const shortLength = 20_000;

/** A text is a tree, and a keystroke replaces only one path of it. */
const known = new WeakMap<Text, readonly SignedComment[]>();
const none: readonly SignedComment[] = [];

interface SignedComment {
  readonly name: string;
  readonly hash: number;
}

/** Leaves out the own comments, and those without a signature, which are imported or examples in code. */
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
