import { supportedFeatureLevel } from '../../notes/supported-level.ts';
import type { ApplyResult } from '../../notes/state/apply-result.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { CommandEntry } from '../../raft/types.ts';
import { isMigratingLevel, levelOf } from './command-codec.ts';

/**
 * Migrates the notes if `entry` is the log's first command at a higher level, and otherwise returns null. Call this before
 * applying each command. The log alone decides the index, so every member migrates the same state.
 */
export function migrateNotes(notes: NotesState, { index, member, payload }: CommandEntry): ApplyResult | null {
  if (notes.featureLevel >= supportedFeatureLevel) return null;
  const level = levelOf(payload);
  return level > notes.featureLevel && isMigratingLevel(level) ? notes.migrate(level, { index, member }) : null;
}
