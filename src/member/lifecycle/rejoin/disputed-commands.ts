/**
 * A recovery commits entries whose fate in the original epoch is unknown. Pins, deletions and restores have no stamps, so only
 * their senders' sequence numbers show whether the surviving log has applied them too.
 */
import { join } from 'node:path';
import { z } from 'zod';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';
import { writeFileDurably } from '../../../storage/files/durable-file.ts';
import type { FileLayer } from '../../../storage/files/file-layer.ts';
import { readOptionalJson } from '../../../storage/files/optional-json.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { AbandonedEpoch, LogPrefix } from './abandoned-epoch.ts';

const sequencesFile = z.object({ sequences: z.array(z.tuple([z.string(), z.number()])) });

/** Returns the part of the abandoned log whose commands for `note` the surviving side has had. */
export function deliveredPartOf(
  note: NoteId,
  { delivered, fork, afterDisputed, sequencesBeforeMerge }: AbandonedEpoch,
  { notes, self }: Pick<ClusterParts, 'notes' | 'self'>,
): LogPrefix {
  if (fork === null || afterDisputed === null || fork.own.last <= delivered.index) return delivered;
  const lastReceived = (editor: string): number =>
    editor === self ? (sequencesBeforeMerge.get(note) ?? 0) : notes.lastSequence(note, editor);
  const hasArrived = [...(afterDisputed.captureOf(note)?.editors ?? [])].every(
    ([editor, { sequence }]) => sequence <= lastReceived(editor),
  );
  return hasArrived ? { index: fork.own.last, notes: afterDisputed } : delivered;
}

/**
 * Returns this laptop's last sequence number in the surviving log for each note that it has changed in `afterDisputed`. The
 * merge uses up further numbers, so the lowest ones are saved in the archive `folder`. A later attempt may even be in another epoch.
 */
export async function rememberSequences(
  folder: string,
  afterDisputed: NotesState,
  { notes, self }: Pick<ClusterParts, 'notes' | 'self'>,
  files: FileLayer,
): Promise<Map<NoteId, number>> {
  const path = join(folder, 'sequences.json');
  const saved = new Map((await readOptionalJson(path, sequencesFile, files))?.sequences);
  const sequences = [...afterDisputed.texts(), ...afterDisputed.deletedNotes()]
    .filter(({ note }) => afterDisputed.lastSequence(note, self) > 0)
    .map(({ note }): [NoteId, number] => [note, Math.min(saved.get(note) ?? Infinity, notes.lastSequence(note, self))]);
  if (sequences.length > 0) await writeFileDurably(path, Buffer.from(JSON.stringify({ sequences })), files);
  return new Map(sequences);
}
