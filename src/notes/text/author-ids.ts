// The state machine depends on this file, so changing its results requires a new feature level.
import type { EditorId } from '../types.ts';

/** The user of the laptop `editor`, or one of its visitors. Visitors' names are not authenticated. */
export interface Author {
  readonly editor: EditorId;
  readonly visitor?: string;
}

/** Neither names nor PeerIds contain line breaks, so a visitor's ID can never collide with a member's. */
const separator = '\n';

export function authorOf(editor: EditorId, visitor: string | null): Author {
  return visitor === null ? { editor } : { editor, visitor };
}

/** Serialises an author as the string that a note stores in its revisions and last change. */
export function authorId({ editor, visitor }: Author): string {
  return visitor === undefined ? editor : editor + separator + visitor;
}

export function parseAuthorId(id: string): Author {
  const at = id.indexOf(separator);
  return at === -1 ? { editor: id } : { editor: id.slice(0, at), visitor: id.slice(at + 1) };
}

const aliasPrefix = 'author:';

/**
 * Returns the ID under which the roster names an author from another cluster or epoch. Under its own ID, the laptop
 * would count as a removed member.
 */
export function aliasOf(editor: EditorId): EditorId {
  return aliasPrefix + withoutAlias(editor);
}

export function isAlias(id: string): boolean {
  return id.startsWith(aliasPrefix);
}

export function withoutAlias(id: string): string {
  return isAlias(id) ? id.slice(aliasPrefix.length) : id;
}
