// The state machine uses this file, so its results change only with a feature level.
import type { EditorId } from '../types.ts';

/** The person at the laptop `editor`, or one of its visitors. Nothing proves the name of a visitor. */
export interface Author {
  readonly editor: EditorId;
  readonly visitor?: string;
}

/** No name and no PeerId has a line break, so a visitor never gets the ID of a member. */
const separator = '\n';

export function authorOf(editor: EditorId, visitor: string | null): Author {
  return visitor === null ? { editor } : { editor, visitor };
}

/** Returns one text for an author, as a note stores it for its revisions and its last change. */
export function authorId({ editor, visitor }: Author): string {
  return visitor === undefined ? editor : editor + separator + visitor;
}

export function authorWithId(id: string): Author {
  const at = id.indexOf(separator);
  return at === -1 ? { editor: id } : { editor: id.slice(0, at), visitor: id.slice(at + 1) };
}
