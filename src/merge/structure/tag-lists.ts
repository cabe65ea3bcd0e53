/**
 * Lists of tags merge as sets, in which a removal wins:
 *
 *     base            side 0          side 1             result
 *     tags: [a, b]    tags: [a, c]    tags: [d, b, a]    tags: [a, c, d]
 */
import { propertiesByLine } from '../../markdown/grammar/properties.ts';
import { hasBareWords, namesInList } from '../../markdown/grammar/tag-values.ts';
import { tagKey } from '../../notes/text/tags-and-links.ts';
import type { PerSide } from '../words/sides.ts';

/** A list's items as written, by tag key. */
type TagItems = ReadonlyMap<string, string>;

/** Matches a comment, link or variable in a tag list, none of which would survive reformatting it. */
const moreThanTags = /(?:^|\s)#\s|\[\[|[{|>]/;

export const isPlainTagList = (property: string): boolean => !moreThanTags.test(property);

export function mergedTags(base: string, texts: PerSide<string>): TagItems {
  const old = new Map(itemsOf(base));
  const first = new Map(itemsOf(texts[0]));
  const second = new Map(itemsOf(texts[1]));
  return new Map([...first, ...second].filter(([key]) => !old.has(key) || (first.has(key) && second.has(key))));
}

/**
 * Whether the property lists exactly the wanted tags. One that is a prefix of another may be missing, because the word
 * merge can tell when a tag was only half typed.
 */
export function hasTags(property: string, wanted: TagItems): boolean {
  const keys = itemsOf(property).map(([key]) => key);
  const isKept = (key: string): boolean => keys.some((each) => each.startsWith(key));
  return new Set(keys).size === keys.length && keys.every((key) => wanted.has(key)) && [...wanted.keys()].every(isKept);
}

/** Formats the merged tag list, with one tag per line if either side uses that style. */
export function tagListLines(name: string, tags: TagItems, texts: PerSide<string>): string[] {
  const dash = /^ *- /m.exec(texts.join('\n'))?.[0];
  const items = [...tags.values()];
  return dash === undefined ? [`${name}: [${items.join(', ')}]`] : [`${name}:`, ...items.map((item) => dash + item)];
}

function itemsOf(property: string): [key: string, item: string][] {
  const names = propertiesByLine(property).flatMap((read) =>
    read.values.flatMap(({ text }) => namesInList(text, hasBareWords(read, property))),
  );
  const written = (name: string): string => (/^[\p{L}\p{N}][^:[\]#]*$/u.test(name) ? name : JSON.stringify(name));
  return names.map((name) => [tagKey(name), written(name)]);
}
