import type { Splice } from '../notes/text/splices.ts';
import { toFullWidth, titleInLink } from '../notes/text/tags-and-links.ts';
import { withNoteTitle } from './addresses.ts';
import { frontMatterOf } from './grammar/front-matter.ts';
import type { WrittenLink } from './note-contents.ts';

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

/**
 * Returns a function that points a link in `text` at another title. The change spans the marks around the title, so that
 * it no longer fits once `[[Plan]]` has become `[[Plan B]]`.
 */
export function retitlerOf(text: string): (link: WrittenLink, title: string) => Splice {
  const titleAt = linkTitlesIn(text);
  return ({ from, title: written, address }, title) => {
    const [start, end] =
      address === undefined ? [from, from + '[['.length + written.length] : [address.from, address.to];
    const link = address === undefined ? `[[${titleAt(title, from)}` : withNoteTitle(address.text, title);
    const next = text.charAt(end);
    return { from: start, to: end + next.length, insert: link + next };
  };
}
