import { sameEdit } from '../stamps/lines.ts';
import { linesOf, type StampedNote } from '../stamps/stamped-note.ts';
import type { EditorId } from '../types.ts';

/**
 * Returns the people who changed the title or the text between two versions. Null stands for a person whose name the later version
 * does not keep. An update of links keeps the edit of its line, so it names nobody.
 */
export function changedBy(before: StampedNote, after: StampedNote): (EditorId | null)[] {
  const old = new Map(linesOf(before).map((line) => [line.id, line]));
  const editors = new Set<EditorId | null>();
  if (after.title.text !== before.title.text) editors.add(after.title.edit?.editor ?? null);
  for (const { id, text, edit } of linesOf(after)) {
    const line = old.get(id);
    if (line === undefined || (line.text !== text && !sameEdit(line.edit, edit))) editors.add(edit?.editor ?? null);
    old.delete(id);
  }
  const deleters = new Map(after.earlier.map(({ id, replacedBy }) => [id, replacedBy?.editor ?? null]));
  for (const id of old.keys()) editors.add(deleters.get(id) ?? null);
  return [...editors];
}
