import { limits } from '../types.ts';

/** Replaces an invalid time with 0, because a wrong clock must not block a change. */
export function sanitizeTime(atMs: unknown): number {
  return typeof atMs === 'number' && Number.isSafeInteger(atMs) && atMs >= 0 ? atMs : 0;
}

/** Returns true for a valid ID of an editor or member. */
export function isValidId(id: unknown): id is string {
  return typeof id === 'string' && id.length > 0 && id.length <= limits.idLength && id.isWellFormed();
}
