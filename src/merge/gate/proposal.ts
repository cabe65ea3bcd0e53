/** The merge rules only make a proposal. Its lines have no stamps, so only the gate can turn them into a version. */
import { sameStamp, type Stamp } from '../../notes/stamps/version-vector.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { Review } from '../warnings/review.ts';
import type { PerSide } from '../words/sides.ts';

/**
 * A merge strategy. The resulting order, IDs and texts must not depend on `stamp`, because several laptops may merge
 * the same versions.
 */
export type Merger = (notes: PerSide<StampedNote>, stamp: Stamp) => ProposedMerge;

export interface ProposedMerge {
  readonly lines: readonly ProposedLine[];
  review(merged: StampedNote): Review;
}

export interface ProposedLine extends Omit<StampedLine, 'stamp'> {
  /** Whether a rule chose this line over another. If so, it gets the merge's stamp even if it is unchanged. */
  readonly isChosen: boolean;
}

/** Strips the stamps from the rules' output. A line that carries the merge's own `stamp` is marked as chosen. */
export function proposedLines(lines: readonly StampedLine[], stamp: Stamp): ProposedLine[] {
  return lines.map((line) => ({
    id: line.id,
    text: line.text,
    edit: line.edit,
    isChosen: sameStamp(line.stamp, stamp),
  }));
}
