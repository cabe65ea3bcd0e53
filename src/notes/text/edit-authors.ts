// The state machine depends on this file, so changing its results requires a new feature level.
/**
 * The people who typed an edit. A host batches its visitors' keystrokes, because committing each one would be too slow
 * for a class, so the edit records who typed where. An edit without authors is by the laptop's own user.
 */
import type { ChangeDesc } from '@codemirror/state';
import { limits, type EditAuthor } from '../types.ts';
import { isValidName } from './names.ts';

export interface WithAuthors {
  /** In typing order. Never empty. */
  readonly authors?: readonly EditAuthor[];
}

type AuthoredChanges = WithAuthors & { readonly changes: ChangeDesc };

export function isVisitorName(name: unknown): name is string {
  return isValidName(name) && name.length <= limits.visitorNameLength;
}

/** Returns the authors of an edit that one visitor has made. */
export function byVisitor(visitor: string, changes: ChangeDesc): WithAuthors {
  return changes.empty ? {} : { authors: placesOf(visitor, changes) };
}

/** Extracts an edit's authors, for spreading into another representation of it. */
export function authorsIn({ authors }: WithAuthors): WithAuthors {
  return authors === undefined ? {} : { authors };
}

/** Maps the authors' positions through `changes`. */
export function mapAuthors({ authors }: WithAuthors, changes: ChangeDesc): WithAuthors {
  if (authors === undefined) return {};
  return { authors: authors.map(({ visitor, at }) => ({ visitor, at: changes.mapPos(Math.min(at, changes.length)) })) };
}

/**
 * Combines the authors of two consecutive edits. Returns null if there are too many, or if the history needs to see
 * both edits.
 */
export function composeAuthors(first: AuthoredChanges, next: AuthoredChanges): WithAuthors | null {
  if (first.authors === undefined && next.authors === undefined) return {};
  const all = ({ authors, changes }: AuthoredChanges): readonly EditAuthor[] => authors ?? placesOf(null, changes);
  const { authors: later = [] } = mapAuthors({ authors: all(next) }, first.changes.invertedDesc);
  const isRepeated = ({ visitor, at }: EditAuthor): boolean =>
    later.some((each) => each.visitor === visitor && each.at === at);
  const authors = [...all(first).filter((author) => !isRepeated(author)), ...later];
  return authors.length < limits.editAuthors && !deletesTextOfOther(first, next, { authors: later })
    ? { authors }
    : null;
}

/**
 * Whether `next` deletes text that someone else typed in `first`. `later` holds the authors of `next`, with positions
 * mapped to the text before `first`.
 */
function deletesTextOfOther(first: AuthoredChanges, next: AuthoredChanges, later: WithAuthors): boolean {
  let deletes = false;
  next.changes.iterChangedRanges((from, to) => {
    first.changes.iterChangedRanges((fromA, toA, fromB, toB) => {
      const overlaps = Math.max(from, fromB) < Math.min(to, toB);
      deletes ||= overlaps && visitorAt(first, fromA, toA) !== visitorAt(later, fromA, toA);
    });
  });
  return deletes;
}

/** Returns the visitor who typed last in a range or, failing that, anywhere. Null means the laptop's own user. */
export function visitorAt({ authors = [] }: WithAuthors, from = 0, to = Infinity): string | null {
  const inRange = authors.filter(({ at }) => from <= at && at <= to);
  return (inRange.at(-1) ?? authors.at(-1))?.visitor ?? null;
}

/**
 * Validates authors read from disk or from another laptop. Invalid ones are ignored, so that they never cause text to
 * be lost.
 */
export function validAuthors(json: unknown): WithAuthors {
  const isList = Array.isArray(json) && json.length > 0 && json.length <= limits.editAuthors;
  return isList && json.every(isAuthor) ? { authors: json } : {};
}

function isAuthor(json: unknown): json is EditAuthor {
  if (typeof json !== 'object' || json === null || !('visitor' in json) || !('at' in json)) return false;
  const { visitor, at } = json;
  return (visitor === null || isVisitorName(visitor)) && typeof at === 'number' && Number.isSafeInteger(at) && at >= 0;
}

/** Truncating is safe: an edit with more ranges is never coalesced, so they all have the same author. */
function placesOf(visitor: string | null, changes: ChangeDesc): EditAuthor[] {
  const authors: EditAuthor[] = [];
  changes.iterChangedRanges((at) => authors.push({ visitor, at }));
  return authors.slice(0, limits.editAuthors);
}
