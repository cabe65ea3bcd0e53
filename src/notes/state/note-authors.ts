// The state machine depends on this file, so changing its results requires a new feature level.
import { isMechanical } from '../stamps/lines.ts';
import { parseAuthorId } from '../text/author-ids.ts';
import { limits, type EditorId } from '../types.ts';
import type { NoteCapture } from './note-capture.ts';
import { unpackStamps } from './note-stamps.ts';
import { isValidId } from './valid-values.ts';

/**
 * Returns the members that have written in a note or its title, even if their words now exist only in its history. A
 * visitor counts as their host. Pinning, deleting, restoring, updating links and renaming tags are not writing.
 */
export function authorsOf(note: NoteCapture): EditorId[] {
  const authors = new Set([parseAuthorId((note.beforeRetag ?? note).changedBy).editor]);
  for (const [id, { accepted, otherEdit }] of note.editors) {
    const { editor, visitor } = parseAuthorId(id);
    if (accepted > 0 || otherEdit !== undefined || visitor !== undefined) authors.add(editor);
  }
  if (note.stamps !== null) {
    // Edits that a rejoin has carried are only named by their lines or, if those are gone, by their receipts.
    const { title, runs, repeated } = unpackStamps(note.stamps, note.title, note.text, note.editors);
    for (const { edit } of [title, ...runs.slice(), ...repeated])
      if (edit !== null && !isMechanical(edit)) authors.add(edit.editor);
  }
  return [...authors].filter(isValidId).slice(0, limits.editors);
}
