/** Decides whether a permanently deleted note has a change in the other epoch that its deleter had not seen. Without proof, it has. */
import { forkedWriter } from '../../../notes/drafts/abandoned-version.ts';
import { covers, hasSeen, type VersionVector } from '../../../notes/stamps/version-vector.ts';
import { derivedId } from '../../../notes/stamps/lines.ts';
import type { StampedNote } from '../../../notes/stamps/stamped-note.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import { blankTombstone, containedVersion, joinTombstones, type Tombstone } from '../../../notes/state/tombstone.ts';
import type { LatestChange, NoteId } from '../../../notes/types.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import type { AbandonedNote } from './abandoned-notes.ts';

/**
 * For a note whose tombstone is in the surviving log.
 *
 * @param knownIndex the surviving side knows the abandoned log up to here
 */
export function hasUnseenAbandonedChange(
  { note, session, drafts }: AbandonedNote,
  abandoned: AbandonedEpoch,
  surviving: NotesState,
  knownIndex: number,
): boolean {
  const isLogKnown = writtenIndex(abandoned.notes, note) <= knownIndex;
  if (isLogKnown && !session.hasOwnChanges) return false;
  const known = logClock(abandoned, knownIndex);
  if (drafts === null || known === null) return true;
  const tombstone = joinTombstones(surviving.tombstone(note), { clock: known, lastEdits: [] });
  // A line that the log has deleted leaves no stamp, so the remaining lines are not proof enough.
  const isLogSeen = isLogKnown || containedLastChange(tombstone, abandoned.notes, note);
  return !drafts.every(
    (draft) => covers(tombstone.clock, draft.clock) || (isLogSeen && containedVersion(tombstone, draft)),
  );
}

/** For a note whose tombstone is in the abandoned log. A laptop that missed the deletion may have brought changes that the deleter knew. */
export function hasUnseenSurvivingChange(note: NoteId, abandoned: AbandonedEpoch, surviving: NotesState): boolean {
  if (writtenIndex(surviving, note) <= abandoned.commonIndex) return false;
  const [version, tombstone] = [surviving.stamped(note), carriedTombstone(note, abandoned)];
  if (version === null || !containedVersion(tombstone, version)) return true;
  // An update of links restamps a line, but keeps the name of its edit, which then proves nothing.
  if (
    version.runs.slice().some(({ stamp }) => stamp.writer === surviving.logWriter && !hasSeen(tombstone.clock, stamp))
  )
    return true;
  // Unless something was brought, the change is the deletion of a line, which leaves no stamp.
  return !containedLastChange(tombstone, surviving, note) && !hasBroughtStep(note, version, abandoned, tombstone.clock);
}

/** Returns a tombstone of the abandoned log, with the stamps that its changes get in the surviving one. */
export function carriedTombstone(note: NoteId, abandoned: AbandonedEpoch): Tombstone {
  const ofLog = logClock(abandoned, abandoned.committed);
  if (ofLog === null) return blankTombstone;
  const { clock, lastEdits } = abandoned.notes.tombstone(note);
  const atFork = { clock: abandoned.base?.clock(note) ?? blankTombstone.clock, lastEdits: [] };
  return joinTombstones(atFork, { clock: new Map([...clock, ...ofLog]), lastEdits });
}

/** Returns the log index of the last change by a person, or 0 for a deleted note. */
export function writtenIndex(notes: NotesState, note: NoteId): number {
  return lastWriting(notes, note)?.changedIndex ?? 0;
}

/** Renaming a tag does not count. */
function lastWriting(notes: NotesState, note: NoteId): LatestChange | null {
  const summary = notes.summary(note);
  return summary?.beforeRetag ?? summary;
}

function containedLastChange({ lastEdits }: Tombstone, notes: NotesState, note: NoteId): boolean {
  const last = lastWriting(notes, note);
  return lastEdits.some(({ editor, atMs }) => editor === last?.changedBy && atMs === last.changedAtMs);
}

/** Returns the steps of the abandoned log up to `index`, as `AbandonedNotes` stamps them. Null: they cannot be told from the surviving ones. */
function logClock(
  { notes, epoch, commonIndex, hasRivalEntries, ofCommonEpoch }: AbandonedEpoch,
  index: number,
): VersionVector | null {
  const own = notes.logWriter;
  const common = ofCommonEpoch?.logWriter ?? (hasRivalEntries ? null : own);
  if (own === null || common === null) return null;
  const clock = new Map([[common, commonIndex]]);
  if (hasRivalEntries) clock.set(forkedWriter(common, derivedId(common, epoch)), index);
  if (own !== common || !hasRivalEntries) clock.set(own, index);
  return clock;
}

/** True if the surviving `version`, whose lines the deleter has all `seen`, has got a step of a draft or of the abandoned log since the fork. */
function hasBroughtStep(
  note: NoteId,
  { title, runs, clock }: StampedNote,
  abandoned: AbandonedEpoch,
  seen: VersionVector,
): boolean {
  const { base, commonIndex } = abandoned;
  if ([title, ...runs.slice()].some(({ stamp }) => (stamp.logged?.step ?? 0) > commonIndex)) return true;
  const atFork = base?.clock(note) ?? new Map([...seen, ...(logClock(abandoned, commonIndex) ?? [])]);
  return [...clock].some(([writer, step]) => hasSeen(seen, { writer, step }) && !hasSeen(atFork, { writer, step }));
}
