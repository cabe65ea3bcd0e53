import type { NoteDelta } from '../../notes/stamps/delta.ts';
import { decodeNoteDelta } from '../../notes/stamps/encoding.ts';
import { StagedMerges } from '../../notes/state/staged-merges.ts';
import type { NoteId } from '../../notes/types.ts';
import type { LogEntry } from '../../raft/types.ts';
import { readCommand } from '../../replica/raft/command-codec.ts';

export type LoggedDrafts = ReadonlyMap<NoteId, readonly NoteDelta[]>;

/** Returns each note's drafts that were submitted to a log after `index`. */
export function draftsLoggedAfter(index: number, entries: readonly LogEntry[]): LoggedDrafts {
  const drafts = new Map<NoteId, NoteDelta[]>();
  const staged = new StagedMerges();
  for (const entry of entries) {
    if (entry.index <= index || entry.kind !== 'command') continue;
    const command = readCommand(entry.payload);
    if (command?.type !== 'merge-note') continue;
    const whole = staged.add(command, entry);
    const delta = whole === null || typeof whole === 'string' ? null : decodeNoteDelta(whole.data);
    if (delta !== null) drafts.getOrInsert(command.note, []).push(delta);
  }
  return drafts;
}
