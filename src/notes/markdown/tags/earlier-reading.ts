/** Release 0.4 found fewer tags in properties. Its links for visitors keep that reading. */
import { beginsWithEmptyLine, frontMatterOf } from '../grammar/front-matter.ts';
import { isTagProperty, type Property } from '../grammar/properties.ts';
import { isTagName, signInWord } from '../grammar/tag-spelling.ts';
import { hasBareWords } from '../grammar/tag-values.ts';
import type { SourceRange } from '../parsed-note.ts';
import { isWithin } from './tag-names.ts';
import { propertyTags, writtenTags, type WrittenTag } from './written-tags.ts';

const sign = new RegExp(signInWord, 'u');

/** Returns true if that release has found the tag too. The text must have the tag today. */
export function* hadTagBefore(text: string, tag: string): Generator<void, boolean> {
  const found = frontMatterOf(text);
  if (found === null) return true;
  const isWanted = ({ name }: WrittenTag): boolean => isWithin(name, tag);
  // These properties were Markdown, as they are today below an empty line.
  if (found.syntax !== 'valid' || beginsWithEmptyLine(text)) return (yield* writtenTags(`\n${text}`)).some(isWanted);
  const inProperties = propertyTags(text).filter(isWanted);
  if (inProperties.length === 0) return true;
  // Only the first list counted, and no name with such a sign or next to a `、`.
  const firstList = found.properties.find(isTagProperty);
  const firstListTo = firstList === undefined || hidInJoinedWords(firstList, found.source, tag) ? 0 : firstList.to;
  const wasRead = ({ name, range }: WrittenTag): boolean =>
    range !== null && range.to <= firstListTo && !sign.test(name) && !isAtEnumerationComma(found.source, range);
  if (inProperties.some(wasRead)) return true;
  return (yield* writtenTags(text)).some((each) => !each.isProperty && isWanted(each));
}

/** `tags: work plan` was the one tag `work-plan`. */
function hidInJoinedWords(list: Property, source: string, tag: string): boolean {
  const joined = list.values[0]?.text.replace(/\s+/g, '-') ?? '';
  return hasBareWords(list, source) && !(isTagName(joined) && isWithin(joined, tag));
}

function isAtEnumerationComma(source: string, { from, to }: SourceRange): boolean {
  return source.slice(0, from).trimEnd().endsWith('、') || source.slice(to).trimStart().startsWith('、');
}
