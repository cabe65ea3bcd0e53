import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { Text } from '@codemirror/state';
import { NoteSession } from '../../sync/session/note-session.ts';
import { savedText, savedTitle, unsentText } from '../../sync/session/saved-session.ts';
import { isLogWriter, newestStamp } from '../../notes/stamps/version-vector.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId, NoteSummary } from '../../notes/types.ts';
import { asLogIndex } from '../../raft/types.ts';
import type { StoragePorts } from '../../storage/data-directory.ts';
import { errorCode } from '../../storage/errors.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import type { RecoveredTextRecord } from '../../storage/recovered-text-store.ts';
import { salvageLog, type SalvagedLog } from '../../storage/log/log-salvage.ts';
import { salvageOutbox } from '../../storage/edit-outbox.ts';
import { readNotes } from '../../replica/disk/salvage-notes.ts';
import { savedSessions } from '../../sync/session/outbox-records.ts';

/** The notes of the cluster that this laptop is in now. */
export interface CurrentNotes {
  readonly notes: Pick<NotesState, 'document' | 'notes' | 'find' | 'isDeleted'>;
  /** The last entry that both clusters have. */
  readonly commonIndex: number;
  /** True if a merge has tried to carry over the bin, including the notes that this cluster never had. */
  readonly wasMergeAttempted: boolean;
}

export interface FindOptions {
  readonly clusterName: string;
  readonly nowMs: number;
  /** Later entries are ignored. By default, everything readable is used. */
  readonly appliedIndex?: number | undefined;
}

/** Finds uncommitted edits and drafts. `folder` holds an earlier cluster's log, snapshots and outbox. */
export async function findTexts(
  folder: string,
  ports: StoragePorts,
  options: FindOptions,
): Promise<RecoveredTextRecord[]> {
  const { files } = ports;
  const { appliedIndex = Infinity } = options;
  const outbox = savedSessions(await archivedOutbox(folder, files));
  if (![...outbox.values()].some((edits) => unsentText(edits) !== null)) return [];
  const { notes } = await readNotes(join(folder, 'snapshots'), await archivedLog(folder, files), appliedIndex, ports);
  return textsOnlyIn({ folder, notes, outbox }, null, options);
}

export function archivedOutbox(folder: string, files: FileLayer): ReturnType<typeof salvageOutbox> {
  return orElse(salvageOutbox(join(folder, 'outbox'), files), new Map<string, Uint8Array>());
}

export function archivedLog(folder: string, files: FileLayer): Promise<SalvagedLog> {
  return orElse(salvageLog(join(folder, 'log'), files), nothing);
}

export interface ArchivedCluster {
  readonly folder: string;
  readonly notes: NotesState;
  /** The saved session of each note. */
  readonly outbox: ReadonlyMap<NoteId, unknown>;
}

/**
 * Returns the text that only exists in an archive: unsent edits and drafts, and notes that changed after the clusters
 * diverged.
 *
 * @param present null if this laptop is no longer in a cluster, in which case only unsent work counts
 */
export function textsOnlyIn(
  { folder, notes, outbox: kept }: ArchivedCluster,
  present: CurrentNotes | null,
  { clusterName, nowMs }: Pick<FindOptions, 'clusterName' | 'nowMs'>,
): RecoveredTextRecord[] {
  const comparison = present && { texts: new PresentTexts(present.notes, notes), commonIndex: present.commonIndex };
  const binned = present === null ? [] : restorableNotes(notes, present);
  const inLog = [...notes.notes(), ...binned].map((summary) => ({
    note: summary.note,
    own: textsOfCommittedNote(notes, summary, kept.get(summary.note) ?? null, comparison),
  }));
  const committed = new Set(inLog.map(({ note }) => note));
  const onlyInOutbox = [...kept]
    .filter(([note]) => !committed.has(note))
    .map(([note, edits]) => ({ note, own: textsOfOutboxNote(notes, note, edits, comparison) }));
  return [...inLog, ...onlyInOutbox].flatMap(({ note, own }) =>
    own
      .filter(({ text }) => text.trim() !== '')
      .map((each) => ({ id: idOf(folder, note, each.isWhole), note, ...each, clusterName, atMs: nowMs })),
  );
}

type LoggedNote = Pick<NoteSummary, 'note' | 'title' | 'changedIndex'>;

/**
 * Returns the notes in the archived bin that the current cluster still has, or should have received. Changes made before
 * their deletion count too.
 */
function restorableNotes(archived: NotesState, { notes, wasMergeAttempted }: CurrentNotes): LoggedNote[] {
  const isRestorable = (note: NoteId): boolean =>
    notes.find(note) !== null || (wasMergeAttempted && !notes.isDeleted(note));
  return archived
    .deletedNotes()
    .filter(({ note }) => isRestorable(note))
    .map(({ note, title }) => ({
      note,
      title,
      changedIndex: newestStamp(archived.find(note)?.vector ?? new Map()).step,
    }));
}

type TextOfNote = Pick<RecoveredTextRecord, 'title' | 'text' | 'isWhole'>;

/** The cluster that this laptop is in now. */
interface Comparison {
  readonly texts: PresentTexts;
  /** The last entry that both clusters have. */
  readonly commonIndex: number;
}

/**
 * Recovers a note in the archived log: its full text if only this laptop has it, plus anything typed in edits that no
 * longer apply.
 */
function textsOfCommittedNote(
  notes: NotesState,
  { note, title, changedIndex }: LoggedNote,
  edits: unknown,
  present: Comparison | null,
): TextOfNote[] {
  const opened = NoteSession.open(notes, { note, editor: '', epoch: '', saved: edits });
  // The pending edits depend on changes that are no longer readable.
  if (opened.type !== 'open') return [{ title, text: unsentText(edits) ?? '', isWhole: false }];
  const { session, lost } = opened;
  const texts: TextOfNote[] = [];
  if (lost !== null) texts.push({ title, text: lost.text, isWhole: false });
  if (isOnlyHere(session, title, changedIndex, present)) {
    texts.push({ title: session.title ?? title, text: session.text.toString(), isWhole: true });
  }
  return texts;
}

function isOnlyHere(session: NoteSession, title: string, changedIndex: number, present: Comparison | null): boolean {
  if (present === null) return session.isWaiting && !isCommittedElsewhere(session);
  const isChangedHere = session.isWaiting || changedIndex > present.commonIndex;
  return isChangedHere && !present.texts.has(session.note, session.title ?? title, session.text);
}

/** Recovers a note that is not in the archived log: its full text if the outbox has it, or else just what was typed. */
function textsOfOutboxNote(notes: NotesState, note: NoteId, edits: unknown, present: Comparison | null): TextOfNote[] {
  const opened = NoteSession.open(notes, { note, editor: '', epoch: '', saved: edits });
  if (present === null && opened.type === 'open' && isCommittedElsewhere(opened.session)) return [];
  const title = savedTitle(edits) ?? '';
  const whole = savedText(edits);
  if (whole === null) return [{ title, text: unsentText(edits) ?? '', isWhole: false }];
  return present?.texts.has(note, title, Text.of(whole.split('\n'))) === true
    ? []
    : [{ title, text: whole, isWhole: true }];
}

/**
 * Whether the draft is just committed text received from a neighbour, which is safe in the cluster that this laptop has
 * left.
 */
function isCommittedElsewhere({ draft }: NoteSession): boolean {
  return draft !== null && draft.waiting.isEmpty && isLogWriter(newestStamp(draft.version.vector).writer);
}

const nothing: SalvagedLog = { entries: [], hardState: null, reachedIndex: asLogIndex(0), problems: [] };

/** Returns `otherwise` if the file does not exist. */
async function orElse<T>(read: Promise<T>, otherwise: T): Promise<T> {
  try {
    return await read;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return otherwise;
    throw error;
  }
}

/** The ID is deterministic, so retrying after a crash creates no duplicate. */
function idOf(folder: string, note: NoteId, isWhole: boolean): string {
  return createHash('sha256').update(`${folder} ${note} ${isWhole}`).digest('hex').slice(0, 32);
}

/** Finds identical text among the current notes. */
class PresentTexts {
  readonly #notes: CurrentNotes['notes'];
  readonly #byLength = new Map<number, NoteId[]>();

  constructor(notes: CurrentNotes['notes'], archived: NotesState) {
    this.#notes = notes;
    for (const { note } of notes.notes((each) => archived.document(each) === null)) {
      const length = notes.document(note)?.text.length ?? 0;
      this.#byLength.getOrInsert(length, []).push(note);
    }
  }

  /** True if the same note has this text and title, or a new note has the text: another person may have added it already. */
  has(id: NoteId, title: string, text: Text): boolean {
    const same = this.#notes.document(id);
    if (same?.title === title && same.text.eq(text)) return true;
    return (this.#byLength.get(text.length) ?? []).some((note) => this.#notes.document(note)?.text.eq(text) === true);
  }
}
