import type { AuthorLine, ChangedText, ChangeSummary, VersionLine } from '../../../../src/api/contract.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { authorName, displayName } from '../author-name.ts';
import { plainExcerpt } from './plain-excerpt.ts';

/** `self` is this laptop's member ID. */
export function authorNames({ authors }: VersionLine, self: string | null): string {
  const { you, earlier } = i18n.messages.history;
  const isSelf = ({ member, visitor }: AuthorLine): boolean => member === self && visitor === undefined;
  return authors.length === 0 ? earlier : i18n.list(authors.map((each) => (isSelf(each) ? you : authorName(each))));
}

/** Names a version by its time and authors. */
export function versionName(version: VersionLine, self: string | null): string {
  const words = i18n.messages.history;
  if (version.what.type === 'oldest') return words.oldest;
  const time = version.atMs === 0 ? words.unknownTime : i18n.time(version.atMs);
  return words.name(time, authorNames(version, self));
}

/** Quotes a short text, and counts the lines of a long one. */
export function describeChange({ start, lines }: ChangedText): string {
  return lines > 2 ? i18n.messages.history.lines(lines) : plainExcerpt(start);
}

/** For example: “Rejected Bo’s suggestion.” */
export function describeDecision({ closed = [] }: ChangeSummary): string {
  const words = i18n.messages.comments.closed.inHistory;
  return closed.map(({ outcome, author, count }) => words[outcome](author && displayName(author), count)).join(' ');
}
