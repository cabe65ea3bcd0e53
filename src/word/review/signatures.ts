import type { Attribution } from '../reader/document.ts';

/** Keeps a signature within its limit, even if every character is escaped. */
const maxNameLength = 64;

export const authorNameOf = ({ author }: Attribution): string =>
  Array.from(author.trim()).slice(0, maxNameLength).join('') || 'Word';

/** Converts Word's zoneless local time to UTC, assuming this laptop's time zone. Returns null if there is no valid time. */
export function utcTimeOf({ minute }: Attribution): string | null {
  const date = new Date(minute);
  return date.getTime() > 0 && date.getUTCFullYear() <= 9999 ? signatureTime(date) : null;
}

export const signatureTime = (date: Date): string => date.toISOString().replace(/\.\d+/, '');
