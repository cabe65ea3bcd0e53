import type { ConfigurationEntry, DemotionCause, LogEntry, MemberId } from '../../../../raft/types.ts';

/** Since when members are away, and why they lost their votes. For the status only, so a restart forgets it. */
export class Absences {
  readonly #causes = new Map<MemberId, DemotionCause>();
  readonly #sinceMs = new Map<MemberId, number>();

  /** Reads the causes from the entries that the log still has from before the snapshot. */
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

  /** Null: the member has a vote, or a person took it, or the cause is unknown. */
  causeOf(member: MemberId): DemotionCause | null {
    return this.#causes.get(member) ?? null;
  }

  /** Milliseconds since 1970. Null: the member is connected, or was never connected since this start. */
  awaySinceMs(member: MemberId): number | null {
    return this.#sinceMs.get(member) ?? null;
  }
}
