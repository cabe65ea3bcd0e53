/** The rules for nested tags. A name is written without `#`, and a key is the result of `tagKey`. */
import { tagKey } from '../../notes/text/tags-and-links.ts';
import { tagAt } from '../grammar/tag-spelling.ts';

export const templateTag = 'template';
export const dailyTemplateTag = `${templateTag}/daily`;

/** Returns true for the tag itself and for its children: `trip/spain` is within `trip`, but `trips` is not. */
export function isWithin(name: string, parent: string): boolean {
  return `${tagKey(name)}/`.startsWith(`${tagKey(parent)}/`);
}

/** Whether `keys` contains the tag `wanted` or one of its children. */
export function hasTag(keys: readonly string[], wanted: string): boolean {
  return keys.some((key) => key.startsWith(wanted) && (key.length === wanted.length || key[wanted.length] === '/'));
}

/** Whether these tags make a note a template. A template's tasks don't count as open. */
export function isTemplate(tags: readonly string[]): boolean {
  return tags.some((tag) => isWithin(tag, templateTag));
}

/** Whether `#name` parses as a single tag with no empty segments. False for `2024` and `a b`. */
export function isWritableTag(name: string): boolean {
  return tagAt(`#${name}`, 0) === `#${name}` && !name.includes('//');
}

/** Returns the levels of `name` below `parent`, with their slash: `/Spain` for `Trip/Spain` and `trip`. */
function levelsBelow(name: string, parent: string): string {
  const levels = name.split('/').slice(parent.split('/').length);
  return levels.map((level) => `/${level}`).join('');
}

/**
 * Returns a tag's name after moving it under `parent`, or to the top level if that is null. Under `old`, `trip/spain`
 * becomes `old/spain`.
 */
export function nestedTag(name: string, parent: string | null): string {
  const level = name.slice(name.lastIndexOf('/') + 1);
  return parent === null ? level : `${parent}/${level}`;
}

/**
 * Returns a tag's name after renaming `from` to `to`: `trip/spain` becomes `travel/spain`. Unrelated tags are
 * unchanged.
 */
export function renamedTag(name: string, from: string, to: string): string {
  return isWithin(name, from) ? to + levelsBelow(name, from) : name;
}
