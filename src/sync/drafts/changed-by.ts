import { differOnlyInTags, taggedLines, type TaggedLine } from '../../markdown/tags/tagged-lines.ts';
import { hasSeen, isLogWriter } from '../../notes/stamps/version-vector.ts';
import { isMechanical, sameEdit, type LineId, type Stamped } from '../../notes/stamps/lines.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { EditorId } from '../../notes/types.ts';

const noLine: TaggedLine = { text: '', tags: [] };

/**
 * Returns the people who changed the title or text between two versions, with null for anyone whose name the later
 * version does not record. Link updates and tag renames or removals are not attributed to anyone.
 */
export function changedBy(before: StampedNote, after: StampedNote): (EditorId | null)[] {
  const old = new Map(stampedLinesOf(before).map((line) => [line.id, line]));
  const oldTags = taggedById(before);
  const tags = taggedById(after);
  const keepsWords = (id: LineId): boolean => differOnlyInTags(oldTags.get(id) ?? noLine, tags.get(id) ?? noLine);
  const editors = new Set<EditorId | null>();
  if (after.title.text !== before.title.text) editors.add(after.title.edit?.editor ?? null);
  for (const { id, text, edit } of stampedLinesOf(after)) {
    const line = old.get(id);
    old.delete(id);
    if (line?.text === text) continue;
    if (line !== undefined && sameEdit(line.edit, edit)) {
      // A link update keeps the line's edit reference, but so can a merge that brought in someone else's words.
      if (withoutLinks(line.text) !== withoutLinks(text) && !keepsWords(id)) editors.add(null);
    } else if (isMechanical(edit)) {
      // A merge applies a tag rename to other people's new words too, which replaces their edit reference.
      if (!keepsWords(id)) editors.add(null);
    } else editors.add(edit?.editor ?? null);
  }
  const deleters = new Map(after.earlier.map(({ id, replacedBy }) => [id, replacedBy]));
  for (const id of old.keys()) {
    const edit = deleters.get(id) ?? null;
    // Removing a tag can delete its line, and the log does not record who deleted a line.
    if (!((edit === null || isMechanical(edit)) && keepsWords(id))) editors.add(edit?.editor ?? null);
  }
  return [...editors];
}

export const withoutLinks = (line: string): string => line.replace(/\[\[[^[\]]*\]\]/g, '');

/** Whether the draft's only uncommitted changes are tag renames or removals. */
export function hasOnlyMechanicalEdits({ title, runs, earlier }: StampedNote): boolean {
  const isUncommitted = ({ stamp }: Stamped): boolean => stamp.step > 0 && !isLogWriter((stamp.logged ?? stamp).writer);
  const edits = [
    ...[title, ...runs.slice()].filter(isUncommitted).map(({ edit }) => edit),
    ...earlier.filter(isUncommitted).map(({ edit }) => edit),
    ...earlier.flatMap(({ replacedBy }) => replacedBy ?? []),
  ];
  return edits.length > 0 && edits.every(isMechanical);
}

/**
 * Whether `version` has a line that someone wrote and then retagged, without `theirs` seeing either. A committed note
 * only names the last edit of each line, so the line looks like a mere tag change.
 */
export function hasRetaggedWriting(version: StampedNote, theirs: StampedNote): boolean {
  const retagged = stampedLinesOf(version).filter(
    ({ edit, stamp }) => isMechanical(edit) && !hasSeen(theirs.vector, stamp),
  );
  if (retagged.length === 0) return false;
  const tags = taggedById(version);
  const theirTags = taggedById(theirs);
  const seen = version.earlier.filter(({ stamp }) => hasSeen(theirs.vector, stamp));
  return retagged.some(({ id }) => {
    const earlier = seen.filter((line) => line.id === id).flatMap(({ text }) => taggedLines([text]));
    return ![...earlier, theirTags.get(id)].some((old) => old && differOnlyInTags(old, tags.get(id) ?? noLine));
  });
}

function taggedById(note: StampedNote): Map<LineId, TaggedLine | undefined> {
  const lines = taggedLines(note.text.toJSON());
  return new Map(stampedLinesOf(note).map(({ id }, i) => [id, lines[i]]));
}
