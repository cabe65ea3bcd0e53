import { toFullWidth, titleInLink } from '../notes/text/tags-and-links.ts';
import { frontMatterOf } from './grammar/front-matter.ts';

/**
 * Returns a function that escapes a title for the link at a given position in `text`. In front matter, characters that
 * would end the YAML value are replaced with their full-width forms, which normalise to the same key:
 *
 *     up: "[[Ana's ＂big＂ plan]]"      up: '[[Ana＇s "big" plan]]'      up: see [[Q1： plans]]
 */
export function linkTitlesIn(text: string): (title: string, linkFrom: number) => string {
  const propertiesTo = frontMatterOf(text)?.source.length ?? 0;
  return (title, linkFrom) => {
    if (linkFrom >= propertiesTo) return titleInLink(title);
    const before = text.charAt(linkFrom - 1);
    // Unless a quote directly precedes the link, we don't know how the value is quoted, so replace every special
    // character.
    const signs = before === '"' ? /"/g : before === "'" ? /'/g : /["':#{}@*&!%`>]|^-/g;
    return titleInLink(title).replace(signs, toFullWidth);
  };
}
