// The state machine depends on this file, so changing its results requires a new feature level.
/**
 * The syntax of Obsidian-style `[[links]]`, and the normalised keys of tags and titles. The grammar in `src/markdown/`
 * decides where they are recognised. This file uses no parser, so the state machine may import it.
 */
import type { Text } from '@codemirror/state';

/** `[[Title]]`, `[[Title#heading]]` or `[[Title|label]]`. Positions are in UTF-16 code units and include the brackets. */
export interface NoteLink {
  readonly from: number;
  readonly to: number;
  /** The title as written, directly after `[[`. Empty in a link to a heading of the same note. */
  readonly title: string;
  readonly heading: string | null;
  readonly label: string | null;
}

const link = String.raw`\[\[(?! *\]\])[^\[\]\n]{1,600}\]\]`;
const linkHere = new RegExp(link, 'uy');

/** Returns the link that starts at `position`, or null. */
export function noteLinkAt(text: string, position: number): NoteLink | null {
  linkHere.lastIndex = position;
  const found = linkHere.exec(text)?.[0];
  return found === undefined ? null : parseLink(found, position);
}

/** Tags with the same key are the same tag. `name` has no `#`. */
export function tagKey(name: string): string {
  return name.normalize('NFC').toLowerCase();
}

/** Adds the ancestors of nested tags: a note tagged `trip/spain` also has the tag `trip`. */
export function withParentTags(tags: readonly string[]): string[] {
  const parentsOf = (name: string): string[] => Array.from(name.matchAll(/\/|$/g), ({ index }) => name.slice(0, index));
  return [...new Set(tags.flatMap(parentsOf))];
}

/** Bidirectional control characters. Inside a link, they would reverse the rest of the paragraph. */
const directionMarks = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** Normalises a title for link matching. If several notes have the same key, link-owners.ts chooses between them. */
export function titleKey(title: string): string {
  return title.replace(directionMarks, '').normalize('NFKC').trim().toLowerCase();
}

/**
 * Escapes a title for use in a link. Characters that would end it are replaced with their full-width forms, which
 * normalise to the same key.
 */
export function titleInLink(title: string): string {
  return title
    .replace(directionMarks, '')
    .trim()
    .replace(/[[\]|\\]|#(?=\S)/g, toFullWidth);
}

/** Returns the full-width form of an ASCII character, such as `＃` for `#`. */
export const toFullWidth = (sign: string): string => String.fromCharCode(sign.charCodeAt(0) + 0xfee0);

/**
 * Returns where a note's preview starts. This rule is part of the released state machine, so it must never change.
 * Everything else detects front matter with `src/markdown/grammar/front-matter.ts`.
 */
export function frontMatterEnd(text: Text): number {
  if (text.sliceString(0, 4) !== '---\n') return 0;
  return /^---\n(?=[^\n]*:)[^]*?\n---(?:\n|$)/.exec(text.sliceString(0, 10_000))?.[0].length ?? 0;
}

function parseLink(source: string, from: number): NoteLink {
  // Inside a table, the `|` is escaped as `\|`. The `#` in `[[C# basics]]` is part of the title.
  const [target = '', label = null] = source.slice(2, -2).split(/\\?\|(.*)/);
  const [title = '', heading = null] = target.split(/#([^\s#].*)/);
  return { from, to: from + source.length, title, heading, label };
}
