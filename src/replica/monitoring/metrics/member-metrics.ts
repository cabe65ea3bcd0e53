import type { ClusterStatus, MetricsReport } from '../../../api/contract.ts';
import type { TraceEvent } from '../../../raft/types.ts';
import { DurationHistogram } from './duration-histogram.ts';

/** The most uncommitted appends to track. A leader without a majority soon steps down anyway. */
const maxWaiting = 10_000;

/** This member's event counters, which survive closing and reopening the cluster. */
export class MemberMetrics {
  readonly diskWrites = new DurationHistogram();
  readonly #startedAtMs = Date.now();
  readonly #timeToMajority = new DurationHistogram();
  readonly #elections = { started: 0, won: 0, leaders: 0 };
  readonly #snapshots = { taken: 0, sent: 0, installed: 0 };
  #commands = 0;
  #correctedMerges = 0;
  /** The last known leader and its term. */
  #leadership = '';
  /** Entries that this leader has appended but not yet committed. */
  #waiting: { readonly to: number; readonly count: number; readonly atMs: number }[] = [];
  #isLeader = false;

  commandApplied(): void {
    this.#commands += 1;
  }

  mergeCorrected(): void {
    this.#correctedMerges += 1;
  }

  observe(event: TraceEvent): void {
    if (event.type === 'append') this.#appended(event);
    else if (event.type === 'commit') this.#committed(event.index);
    else if (event.type === 'role') this.#roleChanged(event);
    else if (event.type === 'snapshot') {
      if (event.phase === 'taken' || event.phase === 'installed') this.#snapshots[event.phase] += 1;
      if (event.phase === 'sending') this.#snapshots.sent += 1;
    }
  }

  report(cluster: ClusterStatus | null): MetricsReport {
    const { rss, heapUsed } = process.memoryUsage();
    const { user, system } = process.cpuUsage();
    return {
      startedAtMs: this.#startedAtMs,
      processorMs: (user + system) / 1_000,
      memory: { residentBytes: rss, heapBytes: heapUsed },
      commands: this.#commands,
      mendedMerges: this.#correctedMerges,
      timeToMajority: this.#timeToMajority.report(),
      diskWrites: this.diskWrites.report(),
      elections: { ...this.#elections },
      snapshots: { ...this.#snapshots },
      cluster: cluster === null ? null : clusterMetrics(cluster),
    };
  }

  #appended({ from, to }: Extract<TraceEvent, { type: 'append' }>): void {
    if (!this.#isLeader || this.#waiting.length >= maxWaiting) return;
    this.#waiting.push({ to, count: to - from + 1, atMs: performance.now() });
  }

  #committed(index: number): void {
    if (this.#waiting.length === 0) return;
    const nowMs = performance.now();
    const waiting = this.#waiting.findIndex(({ to }) => to > index);
    const committed = this.#waiting.splice(0, waiting === -1 ? this.#waiting.length : waiting);
    for (const { atMs, count } of committed) this.#timeToMajority.add(nowMs - atMs, count);
  }

  #roleChanged({ role, term, leader }: Extract<TraceEvent, { type: 'role' }>): void {
    this.#isLeader = role === 'leader';
    this.#waiting = [];
    if (role === 'candidate') this.#elections.started += 1;
    if (role === 'leader') this.#elections.won += 1;
    const leadership = `${term} ${leader}`;
    if (leader === null || leadership === this.#leadership) return;
    this.#leadership = leadership;
    this.#elections.leaders += 1;
  }
}

function clusterMetrics(cluster: ClusterStatus): NonNullable<MetricsReport['cluster']> {
  const { role, term, lastIndex, commitIndex, appliedIndex, snapshotIndex, members, reachable } = cluster;
  const log = { lastIndex, commitIndex, appliedIndex, snapshotIndex };
  return { role, term, ...log, members: members.length, reachable };
}
