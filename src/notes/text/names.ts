// The state machine depends on this file, so changing its results requires a new feature level.
import { limits } from '../types.ts';
import { surrogateSafeLength } from './unicode.ts';

/**
 * Characters that are not allowed in names: control characters and line breaks, which would break the layout, and marks
 * that change the writing direction, which can disguise a name.
 */
// eslint-disable-next-line no-control-regex -- naming control characters is the point
const forbidden = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/;

/** Returns true for a valid name of a laptop or a cluster. */
export function isValidName(name: unknown): name is string {
  return (
    typeof name === 'string' &&
    name.trim() !== '' &&
    name.length <= limits.nameLength &&
    !forbidden.test(name) &&
    name.isWellFormed()
  );
}

/** Removes forbidden characters from an untrusted name. Returns `fallback` if no valid name remains. */
export function sanitizeName(name: string, fallback: string): string {
  const fit = Array.from(name)
    .filter((character) => !forbidden.test(character) && character.isWellFormed())
    .join('')
    .trim();
  return isValidName(fit) ? fit : fallback;
}

/** Returns the former names of a member, oldest first, after it has changed its name from `before` to `after`. */
export function namesAfterChange(formerNames: readonly string[], before: string, after: string): string[] {
  const names = [...formerNames.filter((name) => name !== before), before];
  return names.filter((name) => name !== after).slice(-limits.formerNames);
}

/** Appends a suffix to a title, and shortens the title if both are too long. */
export function withSuffix(title: string, suffix: string): string {
  const room = limits.titleLength - suffix.length;
  return title.slice(0, surrogateSafeLength(title, Math.min(room, title.length))) + suffix;
}

/** Returns true for a valid title of a note: one line, possibly empty. */
export function isValidTitle(title: unknown): title is string {
  return (
    typeof title === 'string' && title.length <= limits.titleLength && !/[\r\n]/.test(title) && title.isWellFormed()
  );
}
