/** Cleans the names of laptops and groups that people enter. Each function is idempotent. */

export const maxNameLength = 80;

/**
 * What comes along when a name is copied from contacts, a chat or a web page: control characters, direction marks, soft hyphens
 * and zero-width spaces. Joiners stay, because Persian, Indic scripts and emoji need them.
 */
const unseen = /(?![\n\r])[\p{Cc}\p{Cs}\p{Bidi_Control}\u00ad\u200b\u2060\ufeff]/gu;
const visible = /[^\s\p{Default_Ignorable_Code_Point}]/u;

/** Removes what nobody can see, and therefore nobody could correct. The result may still be empty, too long, or several lines. */
export function cleanName(given: string): string {
  const name = given.replaceAll('\t', ' ').replace(unseen, '').trim();
  return visible.test(name) ? name : '';
}

/** Makes a valid name out of any text, for when nobody can be asked for another. Returns `fallback` if nothing remains. */
export function fitName(given: string, fallback: string): string {
  const line = cleanName(given.replace(/[\n\r\u2028\u2029]+/g, ' '));
  return cleanName(line.slice(0, maxNameLength)) || fallback;
}

/** Whether someone who reads `name` and types it has got it right. */
export function isTypedName(typed: string, name: string): boolean {
  const asSeen = (text: string): string => cleanName(text).normalize().replace(/\s+/g, ' ');
  return asSeen(typed) === asSeen(name);
}
