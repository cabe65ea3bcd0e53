import { heldVersion, withHoldMark } from '../../sync/drafts/held-rescue.ts';
import { rescuedVersion } from '../../sync/drafts/rescued-version.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { covers } from '../../notes/stamps/version-vector.ts';
import { tombstoneCoversEdit, encodeTombstone } from '../../notes/state/tombstone.ts';
import type { NoteId } from '../../notes/types.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { derivedNoteId } from '../../notebook/editing/notes-driver.ts';
import { heldNoteId } from '../../notebook/sharing/held-notes.ts';
import { committedIndex } from '../../replica/raft/proposals.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import type { AbandonedNote } from './abandoned-notes.ts';
import { lastUserEditIndex } from './last-user-edit.ts';
import type { NoteDelivery, ReplayableChanges } from './note-delivery.ts';
import { canStampsCollide } from './stamp-translation.ts';
import {
  translateTombstone,
  hasUnseenAbandonedChange,
  hasUnseenClosedThread,
  hasUnseenSurvivingChange,
  mayHaveBeenRestored,
  wasClosedUnseen,
} from './unseen-changes.ts';

type PermanentDeletionsParts = Pick<ClusterParts, 'commitProgress' | 'consensus' | 'events' | 'notes'>;

/**
 * Applies each side's permanent deletions to both. A note that the other side changed or restored without the deleter's
 * knowledge is rescued: it continues as a new note, hidden from visitors. All methods throw ApiError.
 */
export class PermanentDeletions {
  readonly #abandoned: AbandonedEpoch;
  readonly #surviving: PermanentDeletionsParts;
  readonly #delivery: NoteDelivery;

  constructor(abandoned: AbandonedEpoch, surviving: PermanentDeletionsParts, delivery: NoteDelivery) {
    this.#abandoned = abandoned;
    this.#surviving = surviving;
    this.#delivery = delivery;
  }

  /** Handles a note that the surviving side has permanently deleted. Returns false if it needed a rescue, and that failed. */
  async accept(own: AbandonedNote): Promise<boolean> {
    const { notes, base, delivered, commonIndex } = this.#abandoned;
    const { note, session, isDeleted, hasUnsentRestore } = own;
    const isUnseen =
      hasUnsentRestore ||
      (!isDeleted && mayHaveBeenRestored(note, notes, delivered, base)) ||
      hasUnseenClosedThread(note, notes, delivered, this.#surviving.notes) ||
      hasUnseenAbandonedChange(own, this.#abandoned, this.#surviving.notes);
    if (isUnseen) {
      const drafts = own.wholeNote();
      const closedThreads = own.closedThreads.filter(wasClosedUnseen(note, this.#surviving.notes, base));
      const pinned = (session.pinned ?? notes.captureOf(note)?.pinned) === true || undefined;
      if (drafts === null || !(await this.#rescue(note, { drafts, closedThreads, pinned }, isDeleted))) return false;
    }
    const atFork = { index: commonIndex, notes: base };
    // An earlier laptop from this epoch may have done the rescue.
    if (isUnseen || lastUserEditIndex(notes, note) > commonIndex || mayHaveBeenRestored(note, notes, atFork, base))
      this.#reportRescue(note);
    return true;
  }

  /**
   * Repeats the permanent deletions of the abandoned side.
   *
   * @param mayPurge false if the notes may only move to the bin
   */
  async carry(mayPurge: boolean): Promise<void> {
    for (const note of this.#abandoned.notes.purgedNotes().filter((each) => !this.#isTombstoneKnown(each)))
      await this.#repeatDeletion(note, mayPurge);
  }

  /** Rescues whatever the deleter had not seen first. Someone may still be typing, so this repeats until nothing has changed. */
  async #repeatDeletion(note: NoteId, mayPurge: boolean): Promise<void> {
    const { notes, consensus } = this.#surviving;
    const { received, base } = this.#abandoned;
    let wasInBin = true;
    let mustRescue = false;
    let checked: StampedNote | null;
    const isChanged = (): boolean => checked !== notes.stamped(note);
    do {
      await this.#delivery.committed(note);
      const checkedIndex = consensus.status().appliedIndex;
      checked = notes.stamped(note);
      wasInBin &&= notes.deletedIndex(note) !== null;
      mustRescue ||=
        mayHaveBeenRestored(note, notes, received, base) ||
        hasUnseenSurvivingChange(note, this.#abandoned, notes) ||
        hasUnseenClosedThread(note, notes, received, this.#abandoned.notes);
      if (mustRescue) {
        const closedThreads = notes.closedThreadsOf(note).filter(wasClosedUnseen(note, this.#abandoned.notes, base));
        const pinned = notes.summary(note)?.pinned === true || undefined;
        if (checked === null || !(await this.#rescue(note, { drafts: [checked], closedThreads, pinned }, wasInBin)))
          return;
      }
      await (mayPurge ? this.#erase(note, checkedIndex) : this.#delivery.delete(note, isChanged));
      await this.#delivery.committed(note);
    } while (mayPurge ? !notes.isPurged(note) : isChanged());
  }

  /** Has no effect if the note has changed after the log index `upTo`. */
  async #erase(note: NoteId, upTo: number): Promise<void> {
    const { consensus, commitProgress } = this.#surviving;
    const { erasure } = this.#abandoned.notes.tombstone(note);
    const tombstone = encodeTombstone({ ...translateTombstone(note, this.#abandoned), erasure });
    const command = { type: 'erase-notes', notes: [note], upTo, tombstone } as const;
    committedIndex(await consensus.run(command, 'A permanent deletion', commitProgress.stallLimit()));
  }

  #isTombstoneKnown(note: NoteId): boolean {
    const { notes } = this.#surviving;
    const [own, theirs] = [this.#abandoned.notes.tombstone(note), notes.tombstone(note)];
    return (
      notes.isPurged(note) &&
      covers(theirs.vector, own.vector) &&
      own.lastEdits.every((edit) => tombstoneCoversEdit(theirs, edit))
    );
  }

  /** Continues a note as a new one. Returns false if that is impossible. */
  async #rescue(note: NoteId, work: ReplayableChanges, isDeleted: boolean): Promise<boolean> {
    const { notes } = this.#surviving;
    const successor = this.#successorOf(note);
    const isInUse = notes.document(successor) !== null;
    const haveOthersWritten = this.#delivery.watchOthers(successor);
    const drafts = work.drafts.map((each) =>
      successor === derivedNoteId(note)
        ? withHoldMark(rescuedVersion(each, notes.tombstone(note).vector))
        : heldVersion(each, { former: note, held: successor }, notes),
    );
    if (!(await this.#delivery.deliver(successor, { ...work, drafts }))) return false;
    if (isDeleted && !isInUse) await this.#delivery.delete(successor, haveOthersWritten);
    await this.#delivery.committed(successor);
    return notes.vector(successor) !== null;
  }

  #reportRescue(former: NoteId): void {
    const note = this.#successorOf(former);
    const title = this.#surviving.notes.document(note)?.title;
    if (title !== undefined) this.#surviving.events.notice({ type: 'note-rescued', note, title, former });
  }

  /** Returns the ID of the note to rescue changes into. Every laptop picks the same one, so that their rescues merge. */
  #successorOf(note: NoteId): NoteId {
    const { notes } = this.#surviving;
    const [ordinary, held] = [derivedNoteId(note), this.#heldSuccessorOf(note)];
    // A laptop that was offline may have rescued the note first. If that was in the abandoned epoch, its stamps are untranslated.
    const isRescued = notes.vector(ordinary) !== null && notes.vector(held) === null;
    const isCompatible = this.#abandoned.notes.vector(ordinary) === null || !canStampsCollide(this.#abandoned);
    return isRescued && isCompatible && !this.#abandoned.notes.isPurged(ordinary) ? ordinary : held;
  }

  #heldSuccessorOf(note: NoteId): NoteId {
    const successor = heldNoteId(note);
    const isGone = this.#surviving.notes.isPurged(successor) || this.#abandoned.notes.isPurged(successor);
    return isGone ? this.#heldSuccessorOf(successor) : successor;
  }
}
