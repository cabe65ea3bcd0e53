/** Splits a note into *statements*: sections and sentences. */
import type { Text } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { isConflictHeading } from '../../text/second-version.ts';
import { isEntry } from '../lines/blocks.ts';
import { endsWithPunctuation, isBlank, isFence, isHeading, isRow, splitMarker } from '../words/line-syntax.ts';

export interface NoteStatement extends TextRange {
  readonly text: string;
  /** An `entry` is an item, a row, or other words that do not end like a sentence. */
  readonly type: 'section' | 'prose' | 'entry';
  /** The heading of the statement, and the item in which it is nested. */
  readonly context: string;
}

const headingOrFence = /^[-+*>\d.) \t]{0,40}[#`~$].*/gm;
/** The minimum length of a hard-wrapped line. A shorter one was broken deliberately. */
const shortestWrappedLine = 30;
/** Matches the start of a sentence, except inside a link's text. */
const sentenceStart =
  /(?:(?<=[.!?]\s)|(?<=[。！？])(?![”’）」*])|(?<=\p{sc=Han}[.!?])(?=\p{sc=Han}))(?![^[\]]{0,200}\])/u;

/** Splits a note at its headings. The first section is the text above all headings, and has no context. */
export function sectionsOf(note: Text): NoteStatement[] {
  const whole = note.toString();
  const headings = [{ from: 0, context: '' }];
  let isInCode = false;
  for (const { 0: line, index } of whole.matchAll(headingOrFence)) {
    if (isFence(line)) isInCode = !isInCode;
    else if (!isInCode && isHeading(line)) headings.push({ from: index, context: line });
  }
  return headings.map(({ from, context }, i) => {
    const text = whole.slice(from, headings[i + 1]?.from).trimEnd();
    return { from, to: from + text.length, text, type: 'section', context };
  });
}

/**
 * A paragraph here is one line, or all the lines of a hard-wrapped sentence. Skips code, and the second versions of
 * conflicts, which repeat text by design.
 */
export function paragraphsIn({ from: start, text: section, context }: NoteStatement): NoteStatement[] {
  const paragraphs: NoteStatement[] = [];
  let to = start - 1;
  let outer = '';
  let isInCode = false;
  let isInQuote = false;
  for (const text of section.split('\n')) {
    const from = to + 1;
    const above = paragraphs.at(-1);
    to = from + text.length;
    isInQuote = text.startsWith('>') && (isInQuote || isConflictHeading(text));
    if (isInQuote || isBlank(text) || text === context) continue;
    if (/```|~~~|\$\$/.test(text) && isFence(text)) isInCode = !isInCode;
    else if (isInCode) continue;
    else if (above?.to === from - 1 && wrapsInto(above.text, text))
      paragraphs[paragraphs.length - 1] = { ...above, to, text: section.slice(above.from - start, to - start) };
    else {
      const isNested = /^\s/.test(text);
      if (!isNested) outer = text;
      paragraphs.push({ from, to, text, type: 'prose', context: isNested ? context + outer : context });
    }
  }
  return paragraphs;
}

/** A table row or a single-sentence paragraph is returned whole, including its marker. */
export function sentencesIn(paragraph: NoteStatement): NoteStatement[] {
  const { body } = splitMarker(paragraph.text);
  const parts = isRow(body) ? [] : body.split(sentenceStart);
  const isInEntry = isEntry(paragraph.text);
  const typeOf = (text: string): NoteStatement['type'] => (endsWithPunctuation(text) && !isInEntry ? 'prose' : 'entry');
  if (parts.length <= 1) return [{ ...paragraph, type: typeOf(body) }];
  let end = paragraph.to - body.length;
  return parts.map((part) => {
    end += part.length;
    const from = end - part.trimStart().length;
    const text = part.trim();
    return { ...paragraph, from, to: from + text.length, text, type: typeOf(text) };
  });
}

function wrapsInto(above: string, line: string): boolean {
  return above.length >= shortestWrappedLine && !endsWithPunctuation(above) && /^[\s>]*[\p{Ll}`(]/u.test(line);
}
