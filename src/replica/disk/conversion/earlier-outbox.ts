/** Converts 0.1's pending edits. The journal format is unchanged, but the values in it differ. */
import { join } from 'node:path';
import type { ChangeSet } from '@codemirror/state';
import { z } from 'zod';
import type { PendingCommandsJson } from '../../../sync/session/listed-commands.ts';
import { lostEdits } from '../../../sync/session/saved-session.ts';
import { PendingCommands } from '../../../sync/session/pending-commands.ts';
import { parseChangesOfAnyLength, sameChanges } from '../../../notes/text/change-json.ts';
import type { NoteId } from '../../../notes/types.ts';
import { exists } from '../../../storage/archive.ts';
import { isOutboxIntact, salvageOutbox } from '../../../storage/edit-outbox.ts';
import type { FileLayer } from '../../../storage/files/file-layer.ts';
import type { LegacyNote } from './legacy-note.ts';
import type { LegacyState } from './legacy-state.ts';

export interface ConvertedEdits {
  /** Outbox entries in the current format, which apply to the converted notes. */
  readonly waiting: readonly PendingCommandsJson[];
  /** The text inserted by edits that no longer apply, or that may already have been sent. */
  readonly unplaced: ReadonlyMap<NoteId, string>;
}

export async function convertEdits(
  directory: string,
  files: FileLayer,
  { notes }: LegacyState,
  nowMs: number,
): Promise<ConvertedEdits> {
  const waiting: PendingCommandsJson[] = [];
  const unplaced = new Map<NoteId, string>();
  if (!(await exists(join(directory, 'journal'), files))) return { waiting, unplaced };
  const isWhole = await isOutboxIntact(directory, files);
  for (const [id, bytes] of await salvageOutbox(directory, files)) {
    const saved = savedEdits.safeParse(JSON.parse(Buffer.from(bytes).toString('utf8'))).data;
    if (saved === undefined) continue;
    const note = isWhole ? notes.get(id) : undefined;
    const edits = note === undefined ? null : unconfirmedEdits(saved, note);
    if (note === undefined || edits === null) {
      const text = editsOf(saved).reduce<ChangeSet | null>((sum, next) => sum?.compose(next) ?? next, null);
      if (text !== null) unplaced.set(id, lostEdits('damaged', text).text);
    } else if (edits.length > 0) {
      // The converted note has no record of its editors, so sequence numbers start over.
      const commands = new PendingCommands(id, saved.editor, note.version, 0);
      for (const changes of edits) commands.add({ type: 'edit-note', changes, continues: false }, nowMs);
      waiting.push(commands.toJSON());
    }
  }
  return { waiting, unplaced };
}

const change = z.unknown().transform(parseChangesOfAnyLength);
const savedEdits = z.object({
  editor: z.string(),
  /** The version of the note that the edits apply to. */
  version: z.int(),
  /** The last used sequence number. */
  sequence: z.int(),
  /** The edit that was sent. */
  inFlight: z.object({ sequence: z.int(), rebased: change }).nullable(),
  /** Everything that was typed after it. */
  waiting: change,
});
type SavedEdits = z.output<typeof savedEdits>;

function editsOf({ inFlight, waiting }: SavedEdits): ChangeSet[] {
  return [inFlight?.rebased ?? null, waiting].filter((changes) => changes !== null);
}

/** Returns the edits that the note lacks, rebased onto its current text, or null if they do not apply to it. */
function unconfirmedEdits(saved: SavedEdits, note: LegacyNote): ChangeSet[] | null {
  const missed = note.since(saved.version);
  const isOlderCopy = (note.editors.get(saved.editor)?.sequence ?? 0) > saved.sequence;
  if (missed === null || isOlderCopy) return null;
  let edits = editsOf(saved);
  if (edits[0] !== undefined && edits[0].length !== (missed[0]?.changes ?? note.text).length) return null;
  for (const { editor, sequence, changes } of missed) {
    const [first, ...later] = edits;
    const isInFlight = editor === saved.editor && sequence === saved.inFlight?.sequence;
    edits = isInFlight && first !== undefined && sameChanges(first, changes) ? later : rebased(edits, changes);
  }
  return edits.filter(({ empty }) => !empty);
}

function rebased(edits: readonly ChangeSet[], accepted: ChangeSet): ChangeSet[] {
  let other = accepted;
  return edits.map((edit) => {
    const moved = edit.map(other);
    other = other.map(edit, true);
    return moved;
  });
}
