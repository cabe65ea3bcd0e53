import type { AuthorLine } from '../../src/api/contract.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import { splitVisitorLabel } from '../ui/people/visitor-mark.ts';

/** A visitor is always labelled as one, because they can choose the name of a member. */
export function authorName({ name, visitor }: Pick<AuthorLine, 'name'> & { visitor?: string | undefined }): string {
  return visitor === undefined ? displayName(name) : i18n.messages.presence.visitor(visitor);
}

/** For tooltips, which have room to say whose link a visitor used. */
export function authorWithHost(author: AuthorLine): string {
  return author.visitor === undefined ? author.name : i18n.messages.presence.through(authorName(author), author.name);
}

/** A comment is signed in its author's language, so a visitor's label is translated for the reader. */
export function displayName(signed: string): string {
  const [name, mark] = splitVisitorLabel(signed);
  return mark === '' ? signed : i18n.messages.presence.visitor(name);
}
