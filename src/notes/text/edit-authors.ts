// The state machine uses this file, so its results change only with a feature level.
/**
 * The people behind one edit. A laptop joins the keystrokes of its visitors, because one commit for each would be too slow for a class.
 * The edit therefore says who has typed where. An edit without authors is by the person at the laptop.
 */
import type { ChangeDesc } from '@codemirror/state';
import { limits, type EditAuthor } from '../types.ts';
import { isName } from './names.ts';

export interface WithAuthors {
  /** In the order of their typing, and never empty. */
  readonly authors?: readonly EditAuthor[];
}

type AuthoredChanges = WithAuthors & { readonly changes: ChangeDesc };

export function isVisitorName(name: unknown): name is string {
  return isName(name) && name.length <= limits.visitorNameLength;
}

/** Returns the authors of an edit that one visitor has made. */
export function byVisitor(visitor: string, changes: ChangeDesc): WithAuthors {
  return changes.empty ? {} : { authors: placesOf(visitor, changes) };
}

/** Returns only the authors of an edit, for another form of the same edit. */
export function authorsIn({ authors }: WithAuthors): WithAuthors {
  return authors === undefined ? {} : { authors };
}

/** Returns the authors of an edit that applies to the text after `changes` from now on. */
export function movedAuthors({ authors }: WithAuthors, changes: ChangeDesc): WithAuthors {
  if (authors === undefined) return {};
  return { authors: authors.map(({ visitor, at }) => ({ visitor, at: changes.mapPos(Math.min(at, changes.length)) })) };
}

/** Returns the authors of two consecutive edits as one. Null: they are too many, or the history must see both edits. */
export function joinedAuthors(first: AuthoredChanges, next: AuthoredChanges): WithAuthors | null {
  if (first.authors === undefined && next.authors === undefined) return {};
  const all = ({ authors, changes }: AuthoredChanges): readonly EditAuthor[] => authors ?? placesOf(null, changes);
  const { authors: later = [] } = movedAuthors({ authors: all(next) }, first.changes.invertedDesc);
  const isRepeated = ({ visitor, at }: EditAuthor): boolean =>
    later.some((each) => each.visitor === visitor && each.at === at);
  const authors = [...all(first).filter((author) => !isRepeated(author)), ...later];
  return authors.length < limits.editAuthors && !deletesTextOfOther(first, next, { authors: later })
    ? { authors }
    : null;
}

/** `later`: the authors of `next`, with their places in the text before `first`. */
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

/** Returns the visitor who has typed last in a range, or else last of all. Null: the person at the laptop. */
export function visitorAt({ authors = [] }: WithAuthors, from = 0, to = Infinity): string | null {
  const inRange = authors.filter(({ at }) => from <= at && at <= to);
  return (inRange.at(-1) ?? authors.at(-1))?.visitor ?? null;
}

/** Reads authors from the disk or from another laptop. Invalid ones count as none, so that they cannot cost a text. */
export function validAuthors(json: unknown): WithAuthors {
  const isList = Array.isArray(json) && json.length > 0 && json.length <= limits.editAuthors;
  return isList && json.every(isAuthor) ? { authors: json } : {};
}

function isAuthor(json: unknown): json is EditAuthor {
  if (typeof json !== 'object' || json === null || !('visitor' in json) || !('at' in json)) return false;
  const { visitor, at } = json;
  return (visitor === null || isVisitorName(visitor)) && typeof at === 'number' && Number.isSafeInteger(at) && at >= 0;
}

/** An edit with further places joins no other, so these have the same author. */
function placesOf(visitor: string | null, changes: ChangeDesc): EditAuthor[] {
  const authors: EditAuthor[] = [];
  changes.iterChangedRanges((at) => authors.push({ visitor, at }));
  return authors.slice(0, limits.editAuthors);
}
