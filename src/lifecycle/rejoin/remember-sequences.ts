import { join } from 'node:path';
import { z } from 'zod';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import { writeFileDurably } from '../../storage/files/durable-file.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import { readOptionalJson } from '../../storage/files/optional-json.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';

const sequencesFile = z.object({ sequences: z.array(z.tuple([z.string(), z.number()])) });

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
