/** Merges the unsent work in a lost laptop's backup, as if that laptop had come back once more. */
import type { EditRef } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { covers, hasSeen, isLogWriter, maxWriters } from '../../notes/stamps/version-vector.ts';
import type { NoteCapture } from '../../notes/state/note-capture.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { tombstoneCoversVersion, tombstoneOf } from '../../notes/state/tombstone.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';
import { inferredBase, withMergeBase, withoutProposals } from '../../sync/drafts/abandoned-version.ts';
import { isFromLog } from '../../sync/drafts/strip-removed-writers.ts';
import { nextTurn } from '../../system/clock.ts';
import type { TimeLimit } from '../../system/time-limits.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { referencesIn } from '../../notebook/attachments/references.ts';
import type { UnsentCommand } from '../../lifecycle/backup-format/backup-metadata.ts';
import { supplyAttachments } from '../../lifecycle/cluster-bootstrap.ts';
import type { OpenedBackup } from '../../lifecycle/open-backup.ts';

/** `arrived` means that the group has had this work. `by-hand` leaves it to become recovered text. */
type Plan = StampedNote | 'arrived' | 'by-hand';

interface LostLaptop {
  readonly editor: EditorId;
  readonly isRemoved: boolean;
  /** Whether its owner, rather than a thief, wrote what is in the backup. */
  readonly isTrusted: boolean;
}

interface MergedWork {
  /** The notes that need no recovered text. */
  readonly settled: ReadonlySet<NoteId>;
  /** The number of notes that have changed. */
  readonly merged: number;
}

/** This laptop must have caught up. Throws ApiError. */
export async function mergeLocalWork(
  { description, localWork, file }: OpenedBackup,
  cluster: Cluster,
  { vouch, limit }: { readonly vouch: boolean | undefined; readonly limit: TimeLimit },
): Promise<MergedWork> {
  const settled = new Set<NoteId>();
  const changed = new Set<NoteId>();
  if (localWork === null || cluster.id !== description.clusterId) return { settled, merged: 0 };
  const { clock, notes, driver, noteSync, documents, attachmentStore } = cluster.parts;
  const { editor, drafts, commands } = localWork;
  const isRemoved = driver.isRemoved(editor);
  const laptop = { editor, isRemoved, isTrusted: vouch ?? !isRemoved };

  // Colleagues ask for an attachment as soon as they see its link.
  const used = new Set<string>();
  for (const [note, draft] of drafts) {
    if (typeof planFor(notes, note, draft, laptop) !== 'string')
      for (const name of referencesIn(draft.text)) used.add(name);
    await nextTurn(clock); // let heartbeats run between notes
  }
  await supplyAttachments(file, used, attachmentStore);

  // Merging changes the indexes that these are checked against.
  const applicable = laptop.isTrusted ? commands.filter((command) => isUndisputed(command, notes)) : [];
  for (const [note, draft] of drafts) {
    const plan = planFor(notes, note, draft, laptop);
    await nextTurn(clock);
    if (plan === 'by-hand') continue;
    if (plan !== 'arrived') {
      if (!(await noteSync.bring(note, plan, editor))) continue;
      changed.add(note);
    }
    settled.add(note);
  }
  // The vouching is only in memory.
  for (const note of changed) if (documents.isWaiting(note)) await documents.flush(note, limit);
  for (const command of applicable) {
    // Someone else may have changed the note in the meantime, but its own draft does not dispute a deletion.
    const stillApplies = (command.type === 'delete' && changed.has(command.note)) || isUndisputed(command, notes);
    if (stillApplies && (await repeat(command, cluster, limit))) changed.add(command.note);
  }
  return { settled, merged: changed.size };
}

function planFor(notes: NotesState, note: NoteId, draft: StampedNote, laptop: LostLaptop): Plan {
  const { editor, isRemoved, isTrusted } = laptop;
  if (notes.isPurged(note)) return tombstoneCoversVersion(notes.tombstone(note), draft) ? 'arrived' : 'by-hand';
  const found = notes.find(note);
  const present = found?.stamped() ?? null;
  const seen = present?.vector ?? new Map<string, number>();
  if (found !== null && covers(seen, draft.vector))
    return isRemoved && wasWithheld(draft, found.capture(), editor) ? 'by-hand' : 'arrived';
  // A full version vector may have forgotten that this draft arrived.
  if (!isTrusted || seen.size >= maxWriters) return 'by-hand';
  const lost = [...draft.vector].filter(([writer, step]) => isLogWriter(writer) && !hasSeen(seen, { writer, step }));
  if (lost.length === 0) return draft.vector.has(notes.logWriter ?? '') ? draft : withoutProposals(draft);
  // The group has forgotten even the note's tombstone.
  if (lost.some(([writer]) => writer === notes.logWriter)) return 'by-hand';
  // A recovery has left committed changes behind, and those keep no base.
  if (present === null) return withoutProposals(draft);
  const base = inferredBase(present, draft);
  const deleter = { editor, sequence: 1, atMs: draft.title.edit?.atMs ?? 0 };
  return base === null ? 'by-hand' : withoutProposals(withMergeBase(draft, base, deleter));
}

/**
 * A colleague who commits the draft of a removed laptop leaves its changes out, yet the note then covers that draft.
 * Only the log's record of each author's last edit tells the two apart.
 */
function wasWithheld(draft: StampedNote, present: NoteCapture, editor: EditorId): boolean {
  const written = [draft.title, ...draft.runs.slice()].filter(({ stamp }) => !isFromLog(stamp));
  const edits = [...written.map(({ edit }) => edit), ...draft.earlier.map(({ replacedBy }) => replacedBy)];
  const lastOf = (all: readonly (EditRef | null)[]): number =>
    all.reduce((last, edit) => (edit?.editor === editor ? Math.max(last, edit.atMs) : last), 0);
  return lastOf(edits) > lastOf(tombstoneOf(present).lastEdits);
}

/** Any later change wins, so a command that did arrive, or that an earlier restore has repeated, is never repeated. */
function isUndisputed({ note, type, index }: UnsentCommand, notes: NotesState): boolean {
  const found = notes.find(note);
  return index === ((type === 'delete' ? found?.touchedIndex : found?.capture().pinnedIndex) ?? 0);
}

/** Returns whether the note has changed. */
async function repeat({ note, type }: UnsentCommand, { parts }: Cluster, limit: TimeLimit): Promise<boolean> {
  const { notes, documents } = parts;
  const summary = notes.summary(note);
  if (summary === null || notes.document(note) === null) return false;
  if (type === 'delete' ? !notes.fitsInBin(note) : summary.pinned === (type === 'pin')) return false;
  await (type === 'delete' ? documents.delete(note, limit) : documents.pin(note, type === 'pin', limit));
  return true;
}
