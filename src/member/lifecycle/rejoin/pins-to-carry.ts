import type { NoteId } from '../../../notes/types.ts';
import { readCommand } from '../../cluster/log-applier.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';

type PinHistory = Pick<AbandonedEpoch, 'notes' | 'entries' | 'committed'>;

/**
 * Returns the pins that the abandoned side has set or cleared after `knownIndex`. A pin has no stamp, so only the logs tell which
 * side has changed it. If both are compacted, a note that either side has pinned stays pinned.
 */
export function pinsToCarry(
  abandoned: AbandonedEpoch,
  surviving: PinHistory,
  knownIndex: number,
): Map<NoteId, boolean> {
  const differing = abandoned.notes
    .notes()
    .filter(({ note, pinned }) => pinned !== (surviving.notes.summary(note)?.pinned ?? false));
  if (differing.length === 0) return new Map();
  const own = repinnedAfter(abandoned, knownIndex);
  const theirs = own === null ? repinnedAfter(surviving, abandoned.commonIndex) : null;
  const carried = differing.filter(
    ({ note, pinned }) => own?.has(note) ?? (theirs === null ? pinned : !theirs.has(note)),
  );
  return new Map(carried.map(({ note, pinned }) => [note, pinned]));
}

/** Null: the log no longer reaches back to `index`. */
function repinnedAfter({ notes, entries, committed }: PinHistory, index: number): Set<NoteId> | null {
  if ((entries[0]?.index ?? committed + 1) > index + 1) return null;
  const repinned = new Set<NoteId>();
  for (const entry of entries) {
    const command =
      entry.index > index && entry.kind === 'command' ? readCommand(entry.payload, notes.featureLevel) : null;
    if (command?.type === 'pin-note') repinned.add(command.note);
  }
  return repinned;
}
