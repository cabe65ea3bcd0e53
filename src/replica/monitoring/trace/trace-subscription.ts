import type { Events } from '../../../api/contract.ts';
import { traceDelayMs, type TraceLine } from '../../../api/cluster/trace.ts';
import type { Network } from '../../../network/network.ts';
import type { MemberId } from '../../../raft/types.ts';
import { CausalEventMerger } from './causal-event-merger.ts';
import { FollowedMember } from './followed-member.ts';
import { eventTimeMs, type RecordedEvent } from './recorded-event.ts';
import type { TraceFeed } from './trace-feed.ts';
import type { TraceRecorder } from './trace-recorder.ts';

const intervalMs = 75;
/** The maximum number of events per notification. */
const maxLines = 1_000;
/** Stop reading from a member once this many of its lines are buffered. */
const maxWaiting = 4_000;
/** How long the initial batch of past events waits for slow members. */
const longestStartMs = 1_000;

export interface WatchedCluster {
  readonly parts: { readonly consensus: { readonly recorder: TraceRecorder } };
  members(): readonly MemberId[];
}

export interface TraceWatcher {
  /** True if the watcher has not read the last events yet. */
  isBehind(): boolean;
  notify(topic: 'trace', batch: Events['trace']): void;
}

export interface TraceSubscriptionOptions {
  readonly network: Pick<Network, 'self' | 'isConnected' | 'watch'>;
  /** Returns this laptop's current cluster. */
  readonly cluster: () => WatchedCluster | null;
  readonly watcher: TraceWatcher;
}

/**
 * Streams the events of all connected members to one watcher. If the watcher is slow, this laptop stops requesting
 * events, and the members drop their backlog (`TraceFeed`).
 */
export class TraceSubscription {
  readonly #options: TraceSubscriptionOptions;
  readonly #timer: NodeJS.Timeout;
  #session: ClusterWatch | null = null;

  constructor(options: TraceSubscriptionOptions) {
    this.#options = options;
    this.#timer = setInterval(() => this.#tick(), intervalMs);
    this.#tick();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#session?.stop();
  }

  #tick(): void {
    const cluster = this.#options.cluster();
    if (this.#session?.cluster !== cluster) {
      this.#session?.stop();
      this.#session = cluster === null ? null : new ClusterWatch(cluster, this.#options);
    }
    if (!this.#options.watcher.isBehind()) this.#session?.update();
  }
}

/** One cluster's events, from when the watcher subscribed. */
class ClusterWatch {
  readonly cluster: WatchedCluster;
  readonly #options: TraceSubscriptionOptions;
  readonly #followed = new Map<MemberId, FollowedMember>();
  readonly #order = new CausalEventMerger();
  readonly #own: TraceFeed;
  readonly #startedAtMs = performance.now();
  #isStarting = true;
  /** Past events that have not been sent yet. */
  #past: TraceLine[];

  constructor(cluster: WatchedCluster, options: TraceSubscriptionOptions) {
    this.cluster = cluster;
    this.#options = options;
    const { recorder } = cluster.parts.consensus;
    this.#past = this.#ownLines(recorder.kept(0, 0, Infinity));
    this.#own = recorder.watch();
  }

  stop(): void {
    this.#own.close();
    for (const followed of this.#followed.values()) followed.disconnect();
  }

  /** Call this periodically. It requests more events, and sends those that are ready. */
  update(): void {
    const { watcher } = this.#options;
    const nowMs = eventTimeMs();
    this.#ask(nowMs);
    if (this.#isStarting && this.#isAnyoneMissing()) return;
    this.#receive();
    const past = this.#past.splice(0, maxLines);
    if (past.length > 0) watcher.notify('trace', { lines: past, isPast: true });
    if (this.#isStarting && this.#past.length > 0) return;
    this.#isStarting = false;
    const lines = this.#order.take(nowMs - traceDelayMs(this.cluster.members().length), maxLines);
    const lags = [...this.#followed.values()].some((followed) => followed.isLive && followed.lags);
    if (lines.length > 0) watcher.notify('trace', { lines, isPast: false, ...(lags && { lags }) });
  }

  #ask(nowMs: number): void {
    const { network } = this.#options;
    const connected = new Set(this.cluster.members().filter((member) => network.isConnected(member)));
    for (const member of connected) {
      if (!this.#followed.has(member)) this.#followed.set(member, new FollowedMember(member, network));
    }
    for (const [member, followed] of this.#followed) {
      if (connected.has(member)) {
        if (this.#order.waiting(member) < maxWaiting) followed.ask(connected.size);
      } else if (followed.isLive) {
        this.#order.add(member, followed.take('live'));
        // Use the exact time, because the election after a crash finishes before the next update.
        const atMs = this.cluster.parts.consensus.recorder.disconnectedAtMs.get(member) ?? nowMs;
        this.#order.add(member, [{ member, atMs, event: { type: 'lost' } }]);
        followed.disconnect();
      }
    }
  }

  #isAnyoneMissing(): boolean {
    if (performance.now() - this.#startedAtMs > longestStartMs) return false;
    return [...this.#followed.values()].some(({ isLive }) => !isLive);
  }

  #receive(): void {
    const { self } = this.#options.network;
    const past = [...this.#followed.values()].flatMap((followed) => followed.take('past'));
    if (past.length > 0) this.#past = [...this.#past, ...past].sort((a, b) => a.atMs - b.atMs);
    if (this.#order.waiting(self) < maxWaiting) {
      this.#order.add(self, this.#ownLines(this.#own.take(maxLines)));
    }
    for (const [member, followed] of this.#followed) this.#order.add(member, followed.take('live'));
  }

  #ownLines(events: readonly RecordedEvent[]): TraceLine[] {
    const member = this.#options.network.self;
    return events.map(({ atMs, event }) => ({ member, atMs, clock: { atMs, offsetMs: 0 }, event }));
  }
}
