/** A draft carries the warnings from its own merges until they reach the log. */
import type { Text } from '@codemirror/state';
import { fitWarnings } from '../text/fit-warnings.ts';
import { combineWarnings, type MergeWarning } from '../text/merge-warnings.ts';
import { followWarnings } from '../text/moved-warnings.ts';
import { hasSeen, type Stamp, type VersionVector } from './version-vector.ts';
import { changeBetween } from './difference.ts';
import type { DraftWarning, StampedNote } from './stamped-note.ts';

/**
 * Returns the warnings that the log lacks. If the log has seen a warning's merge, the warning is already stored or
 * resolved.
 */
export function unseenWarnings(warnings: readonly DraftWarning[], committed: VersionVector): DraftWarning[] {
  return warnings.filter(({ stamp, from }) => from !== null && !hasSeen(committed, stamp));
}

/**
 * Combines a draft's warnings about `text`. Those that had to be joined belong to the step `stamp`, because the log may
 * have seen some of their merges but not others.
 */
export function combineDraftWarnings(
  older: readonly DraftWarning[],
  newer: readonly DraftWarning[],
  text: Text,
  stamp: Stamp,
): readonly DraftWarning[] {
  const all = new Set(combineWarnings(older, newer));
  return fitWarnings([...all], text).map((warning) => (all.has(warning) ? warning : { ...warning, stamp }));
}

/** Maps merge warnings from one version of a note to another. */
export function transferWarnings<Each extends MergeWarning>(
  warnings: readonly Each[],
  before: StampedNote,
  after: StampedNote,
): readonly Each[] {
  return warnings.length === 0 ? warnings : followWarnings(warnings, changeBetween(before, after), after.text);
}
