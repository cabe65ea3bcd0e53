import type { NoteDelta } from '../../../notes/stamps/delta.ts';
import { decodeNoteDelta } from '../../../notes/stamps/encoding.ts';
import { StagedMerges } from '../../../notes/state/staged-merges.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { LogEntry } from '../../../raft/types.ts';
import { readCommand } from '../../cluster/log-applier.ts';

/** Returns each note's drafts that were submitted to one of the logs after `index`. */
export function draftsLoggedAfter(index: number, logs: readonly (readonly LogEntry[])[]): Map<NoteId, NoteDelta[]> {
  const drafts = new Map<NoteId, NoteDelta[]>();
  for (const entries of logs) {
    const staged = new StagedMerges();
    for (const entry of entries) {
      if (entry.index <= index || entry.kind !== 'command') continue;
      const command = readCommand(entry.payload);
      if (command?.type !== 'merge-note') continue;
      const whole = staged.add(command, entry);
      const delta = whole === null || typeof whole === 'string' ? null : decodeNoteDelta(whole.data);
      if (delta !== null) drafts.set(command.note, [...(drafts.get(command.note) ?? []), delta]);
    }
  }
  return drafts;
}
