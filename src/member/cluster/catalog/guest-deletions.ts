import { movedFlag } from '../../../notes/state/bin.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';
import { asMemberId, type MemberId } from '../../../raft/types.ts';
import type { ClusterEvents } from '../../shared/cluster-events.ts';
import type { Guests } from '../membership/joining/guests.ts';
import type { MemberDirectory } from '../membership/peers/member-directory.ts';
import type { TrustedPeers } from '../membership/peers/trusted-peers.ts';

export interface GuestDeletionsOptions {
  readonly self: MemberId;
  readonly notes: Pick<NotesState, 'deletedDocument' | 'deletedNotes' | 'isMoved' | 'writersOf'>;
  readonly guests: Pick<Guests, 'find'>;
  readonly trusted: Pick<TrustedPeers, 'isNamed' | 'isFullMember'>;
  readonly directory: Pick<MemberDirectory, 'nameOf'>;
  readonly events: Pick<ClusterEvents, 'notice'>;
}

/** Notifies the user when a guest deletes one of their notes, so that they can restore it. */
export class GuestDeletions {
  readonly #options: GuestDeletionsOptions;

  constructor(options: GuestDeletionsOptions) {
    this.#options = options;
  }

  /** Called when a deletion is committed. */
  deleted(note: NoteId, by: MemberId): void {
    const { self, notes, guests, directory, events } = this.#options;
    if (by === self || guests.find(by) === undefined || !this.#isOwn(note, by)) return;
    const title = notes.deletedDocument(note)?.title ?? '';
    const deletion = {
      deletedBy: directory.nameOf(by),
      deletedByMember: by,
      ...movedFlag({ moved: notes.isMoved(note) }),
    };
    events.notice({ type: 'deleted-by-guest', note, title, ...deletion });
  }

  /**
   * Called when a snapshot replaces the notes in `before`. After a long time offline, this is the only way to learn of
   * deletions.
   */
  snapshotInstalled(before: readonly { readonly note: NoteId }[]): void {
    const existed = new Set(before.map(({ note }) => note));
    for (const { note, deletedBy } of this.#options.notes.deletedNotes())
      if (existed.has(note)) this.deleted(note, asMemberId(deletedBy));
  }

  /**
   * A note belongs to its authors. If none of them is still a member, as after restoring a backup, it belongs to all
   * full members.
   */
  #isOwn(note: NoteId, guest: MemberId): boolean {
    const { self, notes, trusted } = this.#options;
    const writers = notes.writersOf(note).filter((writer) => writer !== guest);
    const isOrphan = writers.length > 0 && !writers.some((writer) => trusted.isNamed(asMemberId(writer)));
    return isOrphan ? trusted.isFullMember(self) : writers.includes(self);
  }
}
