/**
 * Finds the tag that the user may still be typing. Reads only the current line or the front matter, so it is cheap
 * enough to run on every keystroke.
 */
import type { Text } from '@codemirror/state';
import type { TextSelection } from '../../text/selections.ts';
import { maxFrontMatterLength } from '../grammar/front-matter.ts';
import { tagAt } from '../grammar/tag-spelling.ts';
import { isWithin } from './tag-names.ts';
import { propertyTags } from './tag-occurrences.ts';

const furtherWords = /^(?: [^,，、#\]\n]*)?$/;

/**
 * Whether either end of the selection is inside the tag or one of its children, or where the next character would
 * extend it. Tags in code count too. With `|` as the cursor:
 *
 *     at `work`        #wo|rk    #work|    #work-|    #work/plan|    tags: [work |]
 *     not at `work`    |#work    #work |   #work.|    #works|        tags: [work, |]
 */
export function isAtTag(text: Text, { anchor, head }: TextSelection, tag: string): boolean {
  return [anchor, head]
    .map((position) => Math.min(position, text.length))
    .flatMap((position) => [...inLineAt(text, position), ...inPropertiesAt(text, position)])
    .some((name) => isWithin(name, tag));
}

function inLineAt(text: Text, position: number): string[] {
  const line = text.lineAt(position);
  const column = position - line.from;
  const start = column === 0 ? -1 : line.text.lastIndexOf('#', column - 1);
  const written = start === -1 ? null : tagAt(line.text, start);
  if (written === null) return [];
  return /^[-/]*$/.test(line.text.slice(start + written.length, column)) ? [written.slice('#'.length)] : [];
}

/** In a property, a space continues the name too: `tags: work plan` may become `tags: work plan, trip`. */
function inPropertiesAt(text: Text, position: number): string[] {
  if (position > maxFrontMatterLength || text.sliceString(0, 3) !== '---') return [];
  const source = text.sliceString(0, maxFrontMatterLength);
  return propertyTags(source)
    .filter(
      ({ range }) => range !== null && range.from <= position && furtherWords.test(source.slice(range.to, position)),
    )
    .map(({ name }) => name);
}
