/** The rules for nested tags. A name is written without `#`, and a key is the result of `tagKey`. */
import { tagKey } from '../../text/tags-and-links.ts';
import { tagAt } from '../grammar/tag-spelling.ts';

export const templateTag = 'template';

/** Returns true for the tag itself and for its children: `trip/spain` is within `trip`, but `trips` is not. */
export function isWithin(name: string, parent: string): boolean {
  return `${tagKey(name)}/`.startsWith(`${tagKey(parent)}/`);
}

/** Returns true if a note with these keys has the tag with the key `wanted`. A child counts like its parent. */
export function hasTag(keys: readonly string[], wanted: string): boolean {
  return keys.some((key) => key.startsWith(wanted) && (key.length === wanted.length || key[wanted.length] === '/'));
}

/** Returns true for the tags of a note that is offered as a template. Its tasks are not open tasks. */
export function isTemplate(tags: readonly string[]): boolean {
  return tags.some((tag) => isWithin(tag, templateTag));
}

/** Returns true if `#name` is one whole tag in a text, and has no empty level. `2024` and `a b` are not. */
export function isWritableTag(name: string): boolean {
  return tagAt(`#${name}`, 0) === `#${name}` && !name.includes('//');
}

/** Returns the levels of `name` below `parent`, with their slash: `/Spain` for `Trip/Spain` and `trip`. */
function levelsBelow(name: string, parent: string): string {
  const levels = name.split('/').slice(parent.split('/').length);
  return levels.map((level) => `/${level}`).join('');
}

/** Returns the name that a tag has inside another one: `trip/spain` becomes `old/spain`. `parent` null: at the top. */
export function nestedTag(name: string, parent: string | null): string {
  const level = name.slice(name.lastIndexOf('/') + 1);
  return parent === null ? level : `${parent}/${level}`;
}

/** Returns the name of a tag after `from` was renamed: `trip/spain` becomes `travel/spain`. Other tags stay. */
export function renamedTag(name: string, from: string, to: string): string {
  return isWithin(name, from) ? to + levelsBelow(name, from) : name;
}
