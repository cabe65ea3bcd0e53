import { covers, hasSeen, sameStamp, type VersionVector } from '../../notes/stamps/version-vector.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';

/**
 * Adds back the intermediate line texts that another version took from this draft, which does not normally keep the
 * text between two keystrokes. For example, Bo leaves with Ana's `The bu` and commits it while she goes on to type `The
 * bus`. Without `The bu` as the merge base, her two texts would conflict.
 *
 * @param recent the versions before `draft`, oldest first
 */
export function withRecalledLines(
  draft: StampedNote,
  recent: readonly StampedNote[],
  theirs: VersionVector,
): StampedNote {
  const partedAt = recent.map(({ vector }) => covers(theirs, vector)).lastIndexOf(true);
  const parted = recent[partedAt];
  if (parted === undefined) return draft;
  const isKept = new Set([...stampedLinesOf(draft), ...draft.earlier].map(keyOf));
  const later = [...recent.slice(partedAt + 1), draft];
  const recalled = stampedLinesOf(parted).flatMap((line, i, lines): EarlierLine[] => {
    if (isKept.has(keyOf(line))) return [];
    for (const { runs } of later) {
      const heir = runs
        .slice()
        .find(({ id, count, stamp }) => id <= line.id && line.id < id + count && !sameStamp(stamp, line.stamp));
      if (heir === undefined) continue;
      // Another writer would have kept the text. Its stamp here protects the line from a false version vector.
      if (heir.stamp.writer !== line.stamp.writer) break;
      return [{ ...line, above: lines[i - 1]?.id ?? null, until: heir.stamp, replacedBy: heir.edit }];
    }
    return [];
  });
  if (recalled.length === 0) return draft;
  const isOlder = ({ until }: EarlierLine): boolean => hasSeen(parted.vector, until);
  return {
    ...draft,
    earlier: [...draft.earlier.filter(isOlder), ...recalled, ...draft.earlier.filter((line) => !isOlder(line))],
  };
}

function keyOf({ id, stamp }: StampedLine): string {
  return `${id} ${stamp.writer} ${stamp.step}`;
}
