/** A draft carries the warnings from its own merges until they reach the log. */
import type { MergeWarning } from '../text/merge-warnings.ts';
import { followWarnings } from '../text/moved-warnings.ts';
import { hasSeen, type VersionVector } from './version-vector.ts';
import { changeBetween } from './difference.ts';
import type { DraftWarning, StampedNote } from './stamped-note.ts';

/**
 * Returns the warnings that the log lacks. If the log has seen a warning's merge, the warning is already stored or
 * resolved.
 */
export function unseenWarnings(warnings: readonly DraftWarning[], committed: VersionVector): DraftWarning[] {
  return warnings.filter(({ stamp, from }) => from !== null && !hasSeen(committed, stamp));
}

/** Maps merge warnings from one version of a note to another. */
export function transferWarnings<Each extends MergeWarning>(
  warnings: readonly Each[],
  before: StampedNote,
  after: StampedNote,
): readonly Each[] {
  return warnings.length === 0 ? warnings : followWarnings(warnings, changeBetween(before, after), after.text);
}
