/** Compares the words in the palette with the names of commands. */

/** Each Chinese character counts as a word, because Chinese has no spaces. */
const wordsOf = (text: string): string[] =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .match(/\p{Script=Han}|[^\p{Script=Han}\s.]+/gu) ?? [];

/** Ignores case and a final “…”. */
export const isName = (query: string, name: string): boolean => wordsOf(query).join(' ') === wordsOf(name).join(' ');

/** Returns true if each part of the query begins a word of `text`. */
export function beginsWords(query: string, text: string): boolean {
  const spaced = (part: string): string => ` ${wordsOf(part).join(' ')}`;
  return wordsOf(query).length > 0 && query.split(/\s+/).every((part) => spaced(text).includes(spaced(part)));
}
