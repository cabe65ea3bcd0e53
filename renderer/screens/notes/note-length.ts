import type { NodeNames } from '../../../src/markdown/node-kinds.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';

// prettier-ignore
const uncounted: NodeNames = [
  'FrontMatter', 'Comment', 'CommentBlock', 'BlockId', 'ListMark', 'TaskMarker', 'CodeInfo', 'LinkReference',
  'FootnoteLabel', 'FootnoteReference', 'Image',
];
const ideograph = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]/gu;
/** An accent and the parts of an emoji belong to the character before them. */
const continuation = /\u200d.|\p{M}|\p{Emoji_Modifier}/gu;

/**
 * Counts the text that a reader sees, without marks, comments and properties. As in word processors, each Chinese character is a word,
 * and spaces within a line are characters: `**Raft** 很好。` has 3 words and 8 characters.
 */
export function lengthOf(markdown: string): { readonly words: number; readonly characters: number } {
  const note = ParsedNote.of(markdown);
  const { text } = new VisibleText(note, note.tree.topNode, uncounted);
  const pieces = text.replace(ideograph, ' $& ').split(/[\s—，。、；：！？]+/);
  const lines = text.split('\n').map((line) => line.trim().replace(/\s+/g, ' '));
  return {
    words: pieces.filter((piece) => /[\p{L}\p{N}]/u.test(piece)).length,
    characters: Array.from(lines.join('').replace(continuation, '')).length,
  };
}
