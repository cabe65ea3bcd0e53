import type { SharingDecision, SharingPause } from '../../network/types.ts';
import type { NoteId } from '../../notes/types.ts';
import { Decisions, lastRound } from './decisions.ts';
import type { GroupLink } from './group-links.ts';

type LinkName = Pick<GroupLink, 'visit'>;

/** The round that records a loss. Every later round is a pause. */
const lossRound = 1;

/**
 * Records, for each link, which notes have lost a remark's mark and which are paused until a member resumes them. See
 * `RemarkGuard` for the rules.
 *
 * Only the host starts pauses, and each has its own round, so an offline member cannot resume one that they have not seen.
 *
 *     Bo deletes a remark on a train     round 1, loss recorded
 *     the deletion reaches the host      round 2, paused
 *     Ana presses Share now              round 2, resumed
 *     Chen's offline edit is merged      round 3, paused
 */
export class Pauses {
  /** Pauses converge in the same way as the decisions about tags, with `isShared` meaning resumed. */
  readonly rounds: Decisions;

  constructor(saved: readonly SharingDecision[]) {
    this.rounds = new Decisions(saved);
  }

  hasLoss(link: LinkName, note: NoteId): boolean {
    return this.rounds.roundOf(link, note) >= lossRound;
  }

  /** The number of pauses so far, including the current one. */
  countOf(link: LinkName, note: NoteId): number {
    return Math.max(0, this.rounds.roundOf(link, note) - lossRound);
  }

  isPaused(link: LinkName, note: NoteId): boolean {
    return this.countOf(link, note) > 0 && !this.rounds.isShared(link, note);
  }

  recordLoss(link: LinkName, note: NoteId): void {
    this.rounds.close(link, note, lossRound - 1);
  }

  /** Starts a new pause, even if the note is already paused. Only for the link's host. */
  pause(link: LinkName, note: NoteId): void {
    this.rounds.close(link, note, lossRound + this.countOf(link, note));
  }

  resume(link: LinkName, notes: readonly NoteId[]): void {
    this.rounds.share(link, notes);
  }
}

export const startsPause = ({ round, isShared }: SharingDecision): boolean => round > lossRound && !isShared;

/** Describes a round for the other members. */
export function pauseOf({ visit, note, round, isShared }: SharingDecision): SharingPause {
  return { visit, note, hasLostMark: round >= lossRound, count: Math.max(0, round - lossRound), isResumed: isShared };
}

export function roundOf({ visit, note, hasLostMark, count, isResumed }: SharingPause): SharingDecision {
  return {
    visit,
    note,
    round: hasLostMark || count > 0 ? Math.min(lossRound + count, lastRound) : 0,
    isShared: isResumed,
  };
}
