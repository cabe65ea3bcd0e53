/** Splits the values of the properties `tags` and `tag` into names. */
import type { Property } from './properties.ts';

/** A comma, or a `#` that begins a tag. `C#` is not the tag `C`. */
const separator = /[,，、]|(?<!\S)#|#(?=[^\s,，、])/;
/** Separators, quotes, and the syntax of lists, links and variables. */
const moreThanWords = /[,，、#"[{<\n]|\s'/;

/** Splits a value into names, which may not be valid tags. `a, #b #c` has three. */
export function namesInList(value: string, isSplitAtSpaces: boolean): string[] {
  const names = value.split(isSplitAtSpaces ? /\s/ : separator).map((name) => name.trim());
  return names.filter((name) => name !== '');
}

/**
 * Spaces separate tags only in a line of bare words:
 *
 *     `a` and `b`    tags: a b
 *     `a-b`          tags: a b, c    tags: [a b]    tags: "a b"
 */
export function hasBareWords({ nameTo, values }: Property, source: string): boolean {
  const last = values.at(-1);
  return last !== undefined && last.text !== '' && !moreThanWords.test(source.slice(nameTo, last.to));
}
