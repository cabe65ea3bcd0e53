import type { ConfigurationEntry, DemotionCause, LogEntry, MemberId } from '../../raft/types.ts';

/** Tracks when members went offline and why they lost their votes. Only used for status reports, so it is not persisted. */
export class AbsenceTracker {
  readonly #causes = new Map<MemberId, DemotionCause>();
  readonly #sinceMs = new Map<MemberId, number>();

  /** Recovers the causes from the trailing entries before the snapshot. */
  restore(entries: readonly LogEntry[]): void {
    for (const entry of entries) if (entry.kind === 'configuration') this.configured(entry);
  }

  configured({ changes }: ConfigurationEntry): void {
    for (const change of changes) {
      if (change.type === 'set-votes') continue;
      const cause = change.type === 'demote' ? change.because : undefined;
      if (cause === undefined) this.#causes.delete(change.member);
      else this.#causes.set(change.member, cause);
    }
  }

  connected(peer: MemberId): void {
    this.#sinceMs.delete(peer);
  }

  disconnected(peer: MemberId, nowMs: number): void {
    this.#sinceMs.set(peer, nowMs);
  }

  /** Returns null if the member has a vote, was demoted manually, or the cause is unknown. */
  causeOf(member: MemberId): DemotionCause | null {
    return this.#causes.get(member) ?? null;
  }

  /**
   * Returns when a member went offline, in milliseconds since 1970. Null if it is connected, or has not been seen since
   * startup.
   */
  awaySinceMs(member: MemberId): number | null {
    return this.#sinceMs.get(member) ?? null;
  }
}
