/** A draft carries the doubts of its own merges until the log has them. */
import { followDoubts, type Doubt } from '../text/doubts.ts';
import { hasSeen, type VersionVector } from './version-vector.ts';
import { changeBetween } from './difference.ts';
import type { DraftDoubt, StampedNote } from './stamped-note.ts';

/** Returns the doubts that the log lacks. A doubt whose merge the log has seen is stored there, or a person has settled it. */
export function unseenDoubts(doubts: readonly DraftDoubt[], committed: VersionVector): DraftDoubt[] {
  return doubts.filter(({ stamp, from }) => from !== null && !hasSeen(committed, stamp));
}

/** Moves doubts from one version of a note to another. */
export function carryDoubts<Each extends Doubt>(
  doubts: readonly Each[],
  before: StampedNote,
  after: StampedNote,
): readonly Each[] {
  return doubts.length === 0 ? doubts : followDoubts(doubts, changeBetween(before, after), after.text);
}
