/** A draft carries the warnings from its own merges until they reach the log. */
import type { Doubt } from '../text/doubts.ts';
import { followDoubts } from '../text/moved-doubts.ts';
import { hasSeen, type VersionVector } from './version-vector.ts';
import { changeBetween } from './difference.ts';
import type { DraftDoubt, StampedNote } from './stamped-note.ts';

/**
 * Returns the warnings that the log lacks. If the log has seen a warning's merge, the warning is already stored or
 * resolved.
 */
export function unseenDoubts(doubts: readonly DraftDoubt[], committed: VersionVector): DraftDoubt[] {
  return doubts.filter(({ stamp, from }) => from !== null && !hasSeen(committed, stamp));
}

/** Maps merge warnings from one version of a note to another. */
export function transferDoubts<Each extends Doubt>(
  doubts: readonly Each[],
  before: StampedNote,
  after: StampedNote,
): readonly Each[] {
  return doubts.length === 0 ? doubts : followDoubts(doubts, changeBetween(before, after), after.text);
}
