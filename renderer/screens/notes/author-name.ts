import type { AuthorLine } from '../../../src/api/contract.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';

/** A visitor is never named without the host, because a visitor can choose the name of a member. */
export function authorName({ name, visitor }: Pick<AuthorLine, 'name'> & { visitor?: string | undefined }): string {
  return visitor === undefined ? name : i18n.messages.presence.through(visitor, name);
}

/** Begins a line about a visitor with that word, because the end of the line may be cut. */
export function markedLine(line: string, isAboutVisitor: boolean): string {
  return isAboutVisitor ? i18n.messages.presence.aboutVisitor(line) : line;
}
