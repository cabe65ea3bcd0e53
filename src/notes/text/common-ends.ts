// The state machine depends on this file, so changing its results requires a new feature level.
import { surrogateSafeLength } from './unicode.ts';

/** The lengths of a common prefix and a common suffix that do not overlap. */
export interface CommonEnds {
  readonly start: number;
  readonly end: number;
}

/** Compares two sequences item by item. The prefix takes priority, and the total never exceeds `limit`. */
export function commonEnds(
  a: ArrayLike<string>,
  b: ArrayLike<string>,
  limit = Math.min(a.length, b.length),
): CommonEnds {
  const start = prefixLength(a, b, limit);
  return { start, end: suffixLength(a, b, limit - start) };
}

/** Like `commonEnds`, but never splits a surrogate pair. */
export function commonTextEnds(a: string, b: string): CommonEnds {
  const shorter = Math.min(a.length, b.length);
  const start = surrogateSafeLength(a, prefixLength(a, b, shorter));
  const end = suffixLength(a, b, shorter - start);
  return { start, end: surrogateSafeLength(a, a.length - end) < a.length - end ? end - 1 : end };
}

/** Compares whole tokens, but returns the lengths in characters. */
export function commonTokenEnds(a: readonly string[], b: readonly string[], maxTokens?: number): CommonEnds {
  const { start, end } = commonEnds(a, b, maxTokens);
  return { start: a.slice(0, start).join('').length, end: a.slice(a.length - end).join('').length };
}

function prefixLength(a: ArrayLike<string>, b: ArrayLike<string>, limit: number): number {
  let length = 0;
  while (length < limit && a[length] === b[length]) length += 1;
  return length;
}

function suffixLength(a: ArrayLike<string>, b: ArrayLike<string>, limit: number): number {
  let length = 0;
  while (length < limit && a[a.length - 1 - length] === b[b.length - 1 - length]) length += 1;
  return length;
}
