/** Situations in which a member can be killed. A long run fails unless it covers all of them. */
export const situations = [
  'the leader',
  'a follower',
  'a member without a known leader',
  'a starting member before it locked its data directory',
  'a starting member that was opening its files',
  'a member that had just acknowledged a write',
  'a member with unacknowledged writes',
  'a member with persisted edits that were not committed',
  'writing a snapshot',
  'receiving a snapshot',
  'creating a log segment',
  'deleting log segments',
  'two members at once',
  'all members at once',
] as const;
export type Situation = (typeof situations)[number];

export class KillStatistics {
  kills = 0;
  starts = 0;
  snapshotsReceived = 0;
  checks = 0;
  acknowledged = { committed: 0, persisted: 0, registers: 0 };
  /** The number of calls that got no response, or an error that is expected after a kill. */
  failedCalls = 0;
  readonly #counts = new Map<Situation, number>();

  hit(situation: Situation): void {
    this.#counts.set(situation, (this.#counts.get(situation) ?? 0) + 1);
  }

  missing(): Situation[] {
    return situations.filter((situation) => !this.#counts.has(situation));
  }

  lines(): string[] {
    const { committed, persisted, registers } = this.acknowledged;
    return [
      `${this.kills} kills, ${this.starts} starts, ${this.snapshotsReceived} snapshots received, ${this.checks} checks`,
      `acknowledged: ${committed} committed words, ${persisted} persisted words, ${registers} register writes`,
      `${this.failedCalls} calls failed`,
      'kills by situation:',
      ...situations.map((situation) => `${String(this.#counts.get(situation) ?? 0).padStart(6)}  ${situation}`),
    ];
  }
}
