/**
 * Conflicts are ordinary Markdown, so they survive export and can be edited by hand:
 *
 *     We meet at ten.
 *     > **Ana · 2026-03-14 09:30**
 *     > We meet at eight.
 *     (an empty line, which ends the quote)
 *
 * If the first version has several lines, the heading ends with their number: `(↑3)`. A third version is another quote
 * directly below. All these quotes have the same first version.
 */
import type { Line, Text } from '@codemirror/state';
import type { Splice } from '../notes/text/splices.ts';

export const quoteMark = '> ';
const headingPattern = /^> \*\*.+ · \d{4}-\d\d-\d\d \d\d:\d\d\*\*(?: \(↑([1-9]\d*)\))?$/;
/** See `src/markdown/property-versions.ts`. Earlier releases show it as an ordinary quote. */
const propertyHeadingPattern = /^> \*\*.+ · \d{4}-\d\d-\d\d \d\d:\d\d\*\* \(↑ (.+)\)$/;

export interface VersionAuthor {
  readonly name: string;
  /** The local time of the author, as `2026-03-14 09:30`. */
  readonly time: string;
}

export interface TextConflict {
  /** The start of the first version. */
  readonly from: number;
  /** The end of the first version. */
  readonly firstTo: number;
  /** The quotes between the first version and this one, with a line break before each line. */
  readonly quotesAbove: string;
  readonly heading: Line;
  /** The end of the quote, or of the empty line after it. */
  readonly to: number;
  /** The lines of the second version, without quote marks. */
  readonly second: readonly string[];
}

export type VersionChoice = 'first' | 'second' | 'both';

/** `first` is the number of lines of the first version, or the name of its property. */
export function quoteVersion(
  lines: readonly string[],
  { name, time }: VersionAuthor,
  first: number | string,
): string[] {
  const pointer = typeof first === 'string' ? ` (↑ ${first})` : ` (↑${first})`;
  const heading = `**${name.trim()} · ${time}**${first === 1 ? '' : pointer}`;
  return [...[heading, ...lines].map((line) => quoteMark + line), ''];
}

export function isConflictHeading(line: string): boolean {
  return headingPattern.test(line) || propertyHeadingPattern.test(line);
}

/** Reads the heading of a second version. */
export function versionAuthorOf(heading: string): VersionAuthor {
  const [, name = '', time = ''] = /^> \*\*(.+) · (\d{4}-\d\d-\d\d \d\d:\d\d)\*\*/.exec(heading) ?? [];
  return { name, time };
}

/** Returns the name of the property that a heading points to, or null. */
export function quotedProperty(heading: string): string | null {
  return propertyHeadingPattern.exec(heading)?.[1] ?? null;
}

/** Returns the versions around a line, or null if the line is not the heading of a second version. */
export function conflictAt(text: Text, heading: Line): TextConflict | null {
  const match = headingPattern.exec(heading.text);
  if (match === null) return null;
  const { to, second } = quoteBelow(text, heading);
  let top = heading.number;
  for (let above = headingAbove(text, top); above !== null; above = headingAbove(text, top)) top = above;
  const from = text.line(Math.max(1, top - Number(match[1] ?? 1))).from;
  const firstTo = Math.max(0, text.line(top).from - 1);
  return { from, firstTo, quotesAbove: text.sliceString(firstTo, Math.max(0, heading.from - 1)), heading, to, second };
}

export function quoteBelow(text: Text, heading: Line): Pick<TextConflict, 'to' | 'second'> {
  const second: string[] = [];
  let { to } = heading;
  for (let number = heading.number + 1; number <= text.lines; number += 1) {
    const line = text.line(number);
    const isQuoted = line.text.startsWith('>') && !isConflictHeading(line.text);
    if (isQuoted || line.text === '') ({ to } = line);
    if (!isQuoted) break;
    second.push(line.text.replace(/^> ?/, ''));
  }
  return { to, second };
}

/** Returns the number of the heading whose quote ends directly above a line, or null. */
function headingAbove(text: Text, below: number): number | null {
  const isEmptyAbove = below > 1 && text.line(below - 1).text === '';
  for (let number = below - (isEmptyAbove ? 2 : 1); number >= 1; number -= 1) {
    const line = text.line(number).text;
    if (isConflictHeading(line)) return number;
    if (!line.startsWith('>')) break;
  }
  return null;
}

/**
 * Returns the edit that resolves a conflict, leaving other quoted versions alone. A chosen second version is
 * reinserted, so it survives even if someone concurrently keeps the first.
 */
export function keepVersion({ from, quotesAbove, heading, to, second }: TextConflict, choice: VersionChoice): Splice {
  if (choice === 'first') return { from: Math.max(0, heading.from - 1), to, insert: '' };
  const belowFirst = heading.from - quotesAbove.length;
  return { from: choice === 'second' ? from : belowFirst, to, insert: second.join('\n') + quotesAbove };
}
