/**
 * Conflicts in front matter. A blockquote would break the YAML, so the second version goes below it, under a heading
 * that names the property:
 *
 *     ---
 *     status: final
 *     ---
 *     > **Bo · 2026-03-14 09:30** (↑ status)
 *     > status: review
 */
import type { Line, Text } from '@codemirror/state';
import { keepVersion, quoteBelow, quotedProperty } from '../text/second-version.ts';
import type { TextConflict, VersionChoice } from '../text/second-version.ts';
import type { Splice } from '../notes/text/splices.ts';
import { frontMatterOf, maxFrontMatterLength } from './grammar/front-matter.ts';

/** Returns null if the line is not a property conflict's heading, or if the property no longer exists. */
export function propertyConflictAt(text: Text, heading: Line): TextConflict | null {
  const name = quotedProperty(heading.text);
  if (name === null) return null;
  const { properties = [] } = frontMatterOf(text.sliceString(0, Math.min(heading.from, maxFrontMatterLength))) ?? {};
  const first = properties.find((property) => property.name === name);
  if (first === undefined) return null;
  return {
    from: text.lineAt(first.from).from,
    firstTo: first.to,
    quotesAbove: '',
    heading,
    ...quoteBelow(text, heading),
  };
}

/** A property can only have one value, so choosing `both` keeps the second version as ordinary text. */
export function resolvePropertyConflict(versions: TextConflict, choice: VersionChoice): Splice[] {
  if (choice !== 'second') return [keepVersion(versions, choice)];
  return [
    { from: versions.from, to: versions.firstTo, insert: versions.second.join('\n') },
    keepVersion(versions, 'first'),
  ];
}
