import { commandsPerSession } from './types.ts';
import type { Disposition, MemberId, Sequence, SessionSnapshot } from './types.ts';

/** Returns a command's session. A member starts a new session on every startup. */
export function sessionOf(sequence: Sequence): number {
  return Math.floor(sequence / commandsPerSession);
}

/** Returns the number of a command within its session, starting at 1. */
export function numberInSession(sequence: Sequence): number {
  return sequence % commandsPerSession;
}

/**
 * Applies each command exactly once (dissertation §6.3). The table contains the last applied command of each member.
 *
 * A command may be in the log twice if its proposer did not receive the response. The second one is a duplicate. A
 * command after a gap is rejected, because an earlier command was lost. The proposer then sends both again, in order.
 */
export class SessionTable {
  #applied: Map<MemberId, Sequence>;

  constructor(snapshot: SessionSnapshot = []) {
    this.#applied = new Map(snapshot);
  }

  /** Returns how the state machine must handle a command, without changing the table. */
  disposition(member: MemberId, sequence: Sequence): Disposition {
    const last = this.#applied.get(member);
    const startsSession = numberInSession(sequence) === 1;
    if (last === undefined) return startsSession ? 'apply' : 'out-of-order';
    if (sequence <= last) return 'duplicate';
    if (sequence === last + 1) return 'apply';
    return startsSession && sessionOf(sequence) > sessionOf(last) ? 'apply' : 'out-of-order';
  }

  /** Returns how the state machine must handle the next command in the log, and records it if it is applied. */
  admit(member: MemberId, sequence: Sequence): Disposition {
    const disposition = this.disposition(member, sequence);
    if (disposition === 'apply') this.#applied.set(member, sequence);
    return disposition;
  }

  lastApplied(member: MemberId): Sequence | null {
    return this.#applied.get(member) ?? null;
  }

  /** Replaces the table with the table of an installed snapshot. */
  restore(snapshot: SessionSnapshot): void {
    this.#applied = new Map(snapshot);
  }

  snapshot(): SessionSnapshot {
    return [...this.#applied];
  }
}
