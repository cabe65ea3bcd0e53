import { sameEdit, type EditRef, type StampedLine } from '../notes/stamps/lines.ts';
import { isRepeated, repeatedEdit } from '../notes/stamps/repeated-edits.ts';
import { stampedLinesOf, type StampedNote } from '../notes/stamps/stamped-note.ts';
import { hasSeen } from '../notes/stamps/version-vector.ts';

/**
 * Finds the lines that `other` replayed although `note` had received the original edit, and that `note` has since
 * changed or deleted. Their stamps make them look new, so the result lists them as lines that `note` already knows.
 *
 * @param arrived edits that `note` is known to have received, even if it has no trace of them
 */
export function withSupersededEdits(note: StampedNote, other: StampedNote, arrived: readonly EditRef[]): StampedNote {
  if (other.repeated.length === 0) return note;
  const replayed = stampedLinesOf(other).filter(
    (line) => !hasSeen(note.vector, line.stamp) && isRepeated(other.repeated, line),
  );
  if (replayed.length === 0) return note;

  const received = [...arrived, ...[...note.repeated, ...note.earlier].map(({ edit }) => edit)];
  const lastEdits = new Map(stampedLinesOf(note).map(({ id, edit }) => [id, edit]));
  const isSuperseded = ({ id, edit }: StampedLine): boolean => !sameEdit(lastEdits.get(id) ?? null, edit);
  const superseded = other.repeated.flatMap(({ edit }) => {
    const lines = replayed.filter((line) => sameEdit(line.edit, edit) && isSuperseded(line));
    return lines.length > 0 && received.some((each) => sameEdit(each, edit)) ? repeatedEdit(edit, false, lines) : [];
  });
  return { ...note, repeated: [...note.repeated, ...superseded] };
}
