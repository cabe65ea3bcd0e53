/** Release 0.4 recognised fewer tags in properties. Visitor links that it created still follow its rules. */
import { beginsWithEmptyLine, frontMatterOf } from '../grammar/front-matter.ts';
import { isTagProperty, type Property } from '../grammar/properties.ts';
import { isTagName, inWordPunctuation } from '../grammar/tag-spelling.ts';
import { hasBareWords } from '../grammar/tag-values.ts';
import type { SourceRange } from '../parsed-note.ts';
import { isWithin } from './tag-names.ts';
import { propertyTags, findTagOccurrences, type TagOccurrence } from './tag-occurrences.ts';

const sign = new RegExp(inWordPunctuation, 'u');

/** Whether 0.4 would also have found the tag. The text must have the tag under the current rules. */
export function* hasLegacyTag(text: string, tag: string): Generator<void, boolean> {
  const found = frontMatterOf(text);
  if (found === null) return true;
  const isWanted = ({ name }: TagOccurrence): boolean => isWithin(name, tag);
  // 0.4 parsed such properties as Markdown, which we reproduce by prepending a blank line.
  if (found.syntax !== 'valid' || beginsWithEmptyLine(text))
    return (yield* findTagOccurrences(`\n${text}`)).some(isWanted);
  const inProperties = propertyTags(text).filter(isWanted);
  if (inProperties.length === 0) return true;
  // 0.4 read only the first list, and skipped names that contain a `inWordPunctuation` or are next to a `、`.
  const firstList = found.properties.find(isTagProperty);
  const firstListTo = firstList === undefined || hidInJoinedWords(firstList, found.source, tag) ? 0 : firstList.to;
  const wasRead = ({ name, range }: TagOccurrence): boolean =>
    range !== null && range.to <= firstListTo && !sign.test(name) && !isAtEnumerationComma(found.source, range);
  if (inProperties.some(wasRead)) return true;
  return (yield* findTagOccurrences(text)).some((each) => !each.isProperty && isWanted(each));
}

/** 0.4 read `tags: work plan` as the single tag `work-plan`. */
function hidInJoinedWords(list: Property, source: string, tag: string): boolean {
  const joined = list.values[0]?.text.replace(/\s+/g, '-') ?? '';
  return hasBareWords(list, source) && !(isTagName(joined) && isWithin(joined, tag));
}

function isAtEnumerationComma(source: string, { from, to }: SourceRange): boolean {
  return source.slice(0, from).trimEnd().endsWith('、') || source.slice(to).trimStart().startsWith('、');
}
