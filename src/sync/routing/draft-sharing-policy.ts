import { maxHops } from '../drafts/messages.ts';
import type { Announcement } from '../drafts/neighbours.ts';
import { editTiming } from '../timing.ts';
import type { EditorId } from '../../notes/types.ts';
import type { LeaderContact } from './leader-contact.ts';
import type { Neighbourhood } from './neighbourhood.ts';
import type { NotesInUse } from './notes-in-use.ts';

/**
 * The largest number of neighbours to contact while an election may still be running. With more, announcements would
 * crowd out its traffic.
 */
const maxNeighboursAskedEarly = 8;

/**
 * Decides when a leaderless laptop starts sharing drafts with its neighbours. A shared draft cannot be withdrawn, and
 * drafts exchanged just before an election get merged twice, so during a short outage the laptop waits for a leader
 * first.
 */
export class DraftSharingPolicy {
  readonly #contact: LeaderContact;
  readonly #neighbourhood: Neighbourhood;
  readonly #inUse: NotesInUse;

  constructor(contact: LeaderContact, neighbourhood: Neighbourhood, inUse: NotesInUse) {
    this.#contact = contact;
    this.#neighbourhood = neighbourhood;
    this.#inUse = inUse;
  }

  /**
   * What this laptop should do now. `place` means joining a sequencer's tree, even if alone, and `search` means only
   * finding out which neighbours are reachable.
   */
  get need(): 'place' | 'search' | 'none' {
    const { hearsLeader, isInShortOutage, isLongLost, expectsLeader } = this.#contact;
    if (this.#neighbourhood.hasNoLeader || (isLongLost && !isInShortOutage)) return 'place';
    const isTooEarly = expectsLeader && this.#neighbourhood.size > maxNeighboursAskedEarly;
    return hearsLeader || !isInShortOutage || isTooEarly ? 'none' : 'search';
  }

  /** The minimum time a neighbour must have had a leader before it is used to forward this laptop's drafts. */
  get forwardAfterMs(): number {
    return this.#contact.isInShortOutage ? editTiming.shareAfterMs : editTiming.forwardAfterMs;
  }

  /**
   * Returns true if this laptop should not follow its new leader yet. A keystroke still in flight to the sequencer
   * would be repeated as a local step, and the two copies would conflict in the log.
   */
  awaitsLastAnswer(leaderSinceMs: number, nowMs: number): boolean {
    if (this.#neighbourhood.parent === null || Math.abs(nowMs - leaderSinceMs) >= editTiming.lastAnswerMs) return false;
    return [...this.#inUse.open.values()].some(({ session }) => (session.draft?.waiting.sentEdit ?? null) !== null);
  }

  /** Returns true if this laptop should now share its drafts with a neighbour. */
  accepts(peer: EditorId, announcement: Announcement): boolean {
    if (!this.#contact.isInShortOutage) return announcement.type === 'apart';
    const hasStayed = this.#neighbourhood.neighbours.hasStayed(peer, editTiming.shareAfterMs);
    // The election is over, and this laptop cannot reach the winner.
    if (announcement.type === 'led') return hasStayed;
    if (this.#contact.expectsLeader) return false;
    // Without changes of its own, a laptop loses nothing by joining a neighbour that has stopped waiting.
    const hasPlace = announcement.hops < maxHops;
    return hasStayed || (hasPlace && ![...this.#inUse.open.values()].some(({ session }) => session.isWaiting));
  }
}
