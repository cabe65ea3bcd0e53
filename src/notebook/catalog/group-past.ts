/** A guest's laptop stores the group's whole state and log, so whatever these still hold of the past, the guest has too. */
import { untitledTitles } from '../../api/shared/untitled.ts';
import { walkRevisions } from '../../notes/revisions/versions.ts';
import type { NoteView } from '../../notes/state/note.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { onlyInserts } from '../../notes/text/change-json.ts';
import { limits } from '../../notes/types.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { Clock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { Documents } from '../editing/documents.ts';
import { sliceMs } from './local-texts.ts';

interface GroupPastParts {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'deletedNotes' | 'texts' | 'find'>;
  readonly documents: Pick<Documents, 'waitingNotes' | 'flush'>;
  readonly consensus: Pick<NotesConsensus, 'read'>;
}

/** Whether the applied state may have a note in the bin, deleted text or a former title. */
export async function hasPast({ clock, notes }: Pick<GroupPastParts, 'clock' | 'notes'>): Promise<boolean> {
  return (await runInSlices(clock, findPast(notes), sliceMs, {})) === true;
}

/** Also covers what was deleted just now, on this laptop or on another. Throws ApiError. */
export async function requireNoPast(parts: GroupPastParts, timeoutMs: number): Promise<void> {
  const { clock, documents, consensus } = parts;
  const deadlineMs = clock.awakeMs() + timeoutMs;
  const flushed = await Promise.all(documents.waitingNotes().map((note) => documents.flush(note, timeoutMs)));
  await consensus.read(Math.max(1, deadlineMs - clock.awakeMs()));
  if (await hasPast(parts))
    throw new ApiError(
      'has-past',
      'This group may have deleted text, notes in the bin or former titles, and a guest’s laptop would store them. No invite ' +
        'was created. Start a new group with copies of the notes, or set `sharePast` to true.',
    );
  if (flushed.includes(false))
    throw new ApiError('busy', 'This laptop’s latest changes are not committed yet. No invite was created. Try again.');
}

function* findPast(notes: GroupPastParts['notes']): Generator<void, boolean> {
  for (const { note } of notes.texts()) {
    const view = notes.find(note);
    if (view !== null && (hasFormerTitle(view) || hasDeletedText(view))) return true;
    yield;
  }
  return notes.deletedNotes().length > 0;
}

/** The title that a new note starts with tells nothing. A full list may have dropped any title. */
function hasFormerTitle({ title, titles }: NoteView): boolean {
  const harmless = [title, '', ...Object.values(untitledTitles)];
  return titles.length >= limits.titles || titles.some((former) => !harmless.includes(former.title));
}

/** What a note has dropped of its versions or edits may still be in the log, so that counts too. */
function hasDeletedText(note: NoteView): boolean {
  const past = note.past();
  if (note.closedThreads.length > 0 || note.warnings.length > 0 || past.revisions.isTruncated) return true;
  for (const { revision } of walkRevisions(past))
    if (revision.reverse.splices.some(({ insert }) => insert !== '')) return true;
  // Text that was typed and soon deleted is in no version, but the recent edits have it.
  const edits = note.history(0);
  return edits === null || edits.some(({ changes }) => !onlyInserts(changes));
}
