/**
 * A recovery commits entries whose fate in the original epoch is unknown. Pins, deletions and restores have no stamps, so only
 * their senders' sequence numbers show whether the surviving log has applied them too.
 */
import type { NoteId } from '../../notes/types.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { AbandonedEpoch, LogPrefix } from './abandoned-epoch.ts';

/** Returns the part of the abandoned log whose commands for `note` the surviving side has had. */
export function deliveredPartOf(
  note: NoteId,
  { delivered, fork, afterDisputed, sequencesBeforeMerge }: AbandonedEpoch,
  { notes, self }: Pick<ClusterParts, 'notes' | 'self'>,
): LogPrefix {
  if (fork === null || afterDisputed === null || fork.own.last <= delivered.index) return delivered;
  const lastReceived = (editor: string): number =>
    editor === self ? (sequencesBeforeMerge.get(note) ?? 0) : notes.lastSequence(note, editor);
  const hasArrived = [...(afterDisputed.find(note)?.capture().editors ?? [])].every(
    ([editor, { sequence }]) => sequence <= lastReceived(editor),
  );
  return hasArrived ? { index: fork.own.last, notes: afterDisputed } : delivered;
}
