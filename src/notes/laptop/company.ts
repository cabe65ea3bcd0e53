import { maximumHops } from '../drafts/messages.ts';
import type { Announcement } from '../drafts/neighbours.ts';
import { editTiming } from '../timing.ts';
import type { EditorId } from '../types.ts';
import type { LogContact } from './log-contact.ts';
import type { Neighbourhood } from './neighbourhood.ts';
import type { NotesInUse } from './notes-in-use.ts';

/** The announcements of a larger group would crowd out its election. */
const mostNeighboursAskedEarly = 8;

/**
 * Decides when a laptop without a leader writes on with its neighbours. A shared draft cannot be taken back, and drafts that meet just
 * before an election are merged twice. So in a short break, a laptop first waits for a leader.
 */
export class Company {
  readonly #contact: LogContact;
  readonly #neighbourhood: Neighbourhood;
  readonly #inUse: NotesInUse;

  constructor(contact: LogContact, neighbourhood: Neighbourhood, inUse: NotesInUse) {
    this.#contact = contact;
    this.#neighbourhood = neighbourhood;
    this.#inUse = inUse;
  }

  /** `place`: the laptop belongs in the tree of a stand-in, even alone. `search`: it only asks who is there. */
  get need(): 'place' | 'search' | 'none' {
    const { hearsLeader, isInShortBreak, isLongLost, expectsLeader } = this.#contact;
    if (this.#neighbourhood.hasNoLeader || (isLongLost && !isInShortBreak)) return 'place';
    const isTooEarly = expectsLeader && this.#neighbourhood.size > mostNeighboursAskedEarly;
    return hearsLeader || !isInShortBreak || isTooEarly ? 'none' : 'search';
  }

  /** The time for which a neighbour must have had a leader, before it relays the drafts of this laptop. */
  get relayAfterMs(): number {
    return this.#contact.isInShortBreak ? editTiming.companyMs : editTiming.relayAfterMs;
  }

  /**
   * Returns true if this laptop should not follow its new leader yet. A key on its way to the stand-in would be made again as a step of
   * its own, and the two copies would clash in the log.
   */
  awaitsLastAnswer(leaderSinceMs: number, nowMs: number): boolean {
    if (this.#neighbourhood.parent === null || Math.abs(nowMs - leaderSinceMs) >= editTiming.lastAnswerMs) return false;
    return [...this.#inUse.open.values()].some(({ session }) => (session.draft?.waiting.sentEdit ?? null) !== null);
  }

  /** Returns true if this laptop should now share its drafts with a neighbour. */
  accepts(peer: EditorId, announcement: Announcement): boolean {
    if (!this.#contact.isInShortBreak) return announcement.type === 'apart';
    const hasStayed = this.#neighbourhood.neighbours.hasStayed(peer, editTiming.companyMs);
    // The election is over, and this laptop cannot reach the winner.
    if (announcement.type === 'led') return hasStayed;
    if (this.#contact.expectsLeader) return false;
    // Without changes of its own, a laptop loses nothing by joining a neighbour that has stopped waiting.
    const hasPlace = announcement.hops < maximumHops;
    return hasStayed || (hasPlace && ![...this.#inUse.open.values()].some(({ session }) => session.isWaiting));
  }
}
