/** The comments of a parsed note. */
import { Tree } from '@lezer/common';
import type { TextRange } from '../notes/text/text-range.ts';
import type { ThreadOccurrence } from '../text/comment-threads.ts';
import { criticMarkAt, type CriticMark } from '../notes/text/critic-marks.ts';
import { ParsedNote } from './parsed-note.ts';
import type { VisibleText } from './visible-text.ts';

export const isCriticMark = (name: string): boolean => name === 'PassageMark' || name === 'CriticComment';

/** Returns the marks that touch a range, in document order. */
export function criticMarksBetween(note: ParsedNote, range: TextRange): CriticMark[] {
  const marks: CriticMark[] = [];
  note.visitTouching(range, (node) => {
    if (isCriticMark(node.name)) marks.push(criticMarkAt(node.from, note.textOf(node)));
  });
  return marks;
}

/** Cached per section, since the editor reuses unchanged ones. Positions are relative to the section. */
const sectionMarks = new WeakMap<Tree, readonly CriticMark[]>();

export function criticMarksOf(note: ParsedNote): CriticMark[] {
  return note.tree.children.flatMap((section, index) => {
    if (!(section instanceof Tree)) return [];
    const from = note.tree.positions[index] ?? 0;
    const known =
      sectionMarks.get(section) ??
      criticMarksBetween(note, { from, to: from + section.length })
        .filter((mark) => mark.from >= from && mark.from < from + section.length)
        .map((mark) => criticMarkAt(mark.from - from, mark.source));
    sectionMarks.set(section, known);
    return known.map((mark) => criticMarkAt(from + mark.from, mark.source));
  });
}

/** Returns a passage's visible text as a single line. */
export function passageText(shown: VisibleText, place: ThreadOccurrence): string {
  return shown.textOf(place).replace(/\s+/g, ' ').trim();
}

export interface CommentPart {
  readonly text: string;
  readonly isAddress: boolean;
}

/** Splits a comment into plain text and URLs or email addresses, using the same boundaries as in a note. */
export function partsOfComment(text: string): CommentPart[] {
  const parts: CommentPart[] = [];
  let done = 0;
  // Parse each word separately, so that surrounding Markdown can't hide an address.
  for (const { 0: word, index } of text.matchAll(/[^\s`]+/g)) {
    if (!/:\/\/|www\.|@/i.test(word)) continue;
    ParsedNote.of(word).tree.iterate({
      enter({ name, from, to }) {
        if (name !== 'URL' || !/^(?:https?:\/\/|www\.|(?:mailto:)?[^:/]+@)/i.test(word.slice(from, to))) return;
        parts.push({ text: text.slice(done, index + from), isAddress: false });
        parts.push({ text: word.slice(from, to), isAddress: true });
        done = index + to;
      },
    });
  }
  return [...parts, { text: text.slice(done), isAddress: false }].filter((part) => part.text !== '');
}
