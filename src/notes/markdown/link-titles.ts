import { fullWidth, titleInLink } from '../text/tags-and-links.ts';
import { frontMatterOf } from './grammar/front-matter.ts';

/**
 * Returns a function that writes a title for the link at a position of `text`. In the properties, the signs that would end the value get
 * their full-width form, which has the same key:
 *
 *     up: "[[Ana's ＂big＂ plan]]"      up: '[[Ana＇s "big" plan]]'      up: see [[Q1： plans]]
 */
export function linkTitlesIn(text: string): (title: string, linkFrom: number) => string {
  const propertiesTo = frontMatterOf(text)?.source.length ?? 0;
  return (title, linkFrom) => {
    if (linkFrom >= propertiesTo) return titleInLink(title);
    const before = text.charAt(linkFrom - 1);
    // Any other value may have either kind of quotation marks, or none.
    const signs = before === '"' ? /"/g : before === "'" ? /'/g : /["':#{}@*&!%`>]|^-/g;
    return titleInLink(title).replace(signs, fullWidth);
  };
}
