import type { AuthorLine, ChangedText, ChangeSummary, VersionLine } from '../../../../src/api/contract.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { authorName, displayName } from '../../../review/author-name.ts';
import type { LocalUser } from '../../../state/notes/own-change.ts';
import { plainExcerpt } from './plain-excerpt.ts';

/** Lists someone who wrote on several laptops once. */
export function distinctAuthors(authors: readonly AuthorLine[]): AuthorLine[] {
  return [...new Map(authors.map((author) => [authorName(author), author])).values()];
}

export function authorNames({ authors }: VersionLine, user: LocalUser): string {
  const { you, earlier } = i18n.messages.history;
  const isSelf = ({ member, visitor }: AuthorLine): boolean => user.isOwn(member) && visitor === undefined;
  const names = new Set(authors.map((each) => (isSelf(each) ? you : authorName(each))));
  return names.size === 0 ? earlier : i18n.list([...names]);
}

/** Names a version by its time and authors. */
export function versionName(version: VersionLine, user: LocalUser): string {
  const words = i18n.messages.history;
  if (version.what.type === 'oldest') return words.oldest;
  const time = version.atMs === 0 ? words.unknownTime : i18n.time(version.atMs);
  return words.name(time, authorNames(version, user));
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
