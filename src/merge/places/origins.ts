/** A line's ID reveals which edit created it, even in a committed note, which keeps no earlier texts. */
import { firstIdOf, type EditRef, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { limits } from '../../notes/types.ts';

/**
 * Returns true if a single edit created the line with its current text: a paste, an undo or a restored version. A typed
 * line is created by one keystroke and last changed by another.
 */
export function isPasted({ id, edit }: StampedLine): boolean {
  return edit !== null && isCreatedBy(id, edit);
}

export function isCreatedBy(id: LineId, edit: EditRef): boolean {
  const position = id - firstIdOf(edit);
  return position >= 0 && position <= limits.noteLength;
}
