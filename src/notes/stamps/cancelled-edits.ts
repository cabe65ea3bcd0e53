import type { LineId } from './lines.ts';
import { stampedLinesOf, type StampedNote } from './stamped-note.ts';
import { hasSeen, type VersionVector } from './version-vector.ts';

/**
 * Whether a draft's steps after `seen` cancel out, as when someone types a letter and deletes it again. Every line that
 * they replaced must be back in its place with the same text, and there must be no other new line.
 */
export function cancelsOutAfter(seen: VersionVector, draft: StampedNote): boolean {
  const seenTitle = [...(draft.formerTitles ?? []), draft.title].findLast(({ stamp }) => hasSeen(seen, stamp));
  if (seenTitle?.text !== draft.title.text) return false;

  const replaced = draft.earlier.filter(({ stamp, until }) => hasSeen(seen, stamp) && !hasSeen(seen, until));
  const missing = new Map(replaced.map((line) => [line.id, line]));
  // A line that was deleted and typed again has a new ID, so it is recognised by the line above it.
  const byPlace = new Map(replaced.map((line) => [`${line.above} ${line.text}`, line]));
  let above = null as LineId | null;
  for (const { id, text, stamp } of stampedLinesOf(draft)) {
    if (hasSeen(seen, stamp)) {
      above = id;
      continue;
    }
    const sameLine = missing.get(id);
    const original = sameLine?.text === text ? sameLine : byPlace.get(`${above} ${text}`);
    if (original === undefined || !missing.delete(original.id)) return false;
    above = original.id;
  }
  return missing.size === 0;
}
