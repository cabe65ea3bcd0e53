/**
 * A tag in the front matter or on a tag-only line merely categorises its note. Anywhere else, it is also a word in the
 * text.
 */
import type { TextRange } from '../../notes/text/text-range.ts';
import { tagAt } from '../grammar/tag-spelling.ts';
import type { TagOccurrence } from './tag-occurrences.ts';

export interface PositionedTag extends TextRange, Omit<TagOccurrence, 'range'> {
  readonly isWord: boolean;
}

/** Matches a leading `Tags:` label, such as the Notion importer writes. */
const label = /^[\s*]*(?:tags?|标签)\**[:：]\**/i;
/** Matches an underline that turns the previous line into a heading or a table header. */
const underline = /\n[ \t]*(?:=+|--+|[-:]*\|[-:| ]*)[ \t]*(?:\n|$)/y;

/**
 * Whether a line consists only of tags, like `#trip, #food` and `Tags: #trip`, but unlike `- #trip`, `**#trip**` and
 * `Pack #trip`.
 */
export function isTagLine(line: string): boolean {
  const start = label.exec(line)?.[0].length ?? 0;
  for (const { 0: word, index } of line.slice(start).matchAll(/#?[^\s,，、#]+|#/g))
    if (tagAt(line, start + index) !== word) return false;
  return line.includes('#');
}

/**
 * Classifies each tag by its position, skipping those without a range. Scans each line only once, because a line can
 * contain 300,000 tags.
 */
export function positionedTags(text: string, tags: readonly TagOccurrence[]): PositionedTag[] {
  let line = { to: -1, isOfTags: false };
  return tags.flatMap(({ range, ...tag }) => {
    if (range === null) return [];
    if (!tag.isProperty && range.from > line.to) line = lineAt(text, range.from);
    return { ...tag, ...range, isWord: !tag.isProperty && !line.isOfTags };
  });
}

function lineAt(text: string, position: number): { to: number; isOfTags: boolean } {
  const lineBreak = text.indexOf('\n', position);
  const to = lineBreak === -1 ? text.length : lineBreak;
  underline.lastIndex = to;
  return { to, isOfTags: isTagLine(text.slice(text.lastIndexOf('\n', position) + 1, to)) && !underline.test(text) };
}
