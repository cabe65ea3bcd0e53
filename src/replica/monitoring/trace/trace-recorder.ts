import { traceDelayMs, tracedEntries } from '../../../api/cluster/trace.ts';
import type { TracedEntries, TracedEvent, TracedGroup } from '../../../api/cluster/trace.ts';
import type { Raft } from '../../../raft/raft.ts';
import { asLogIndex } from '../../../raft/types.ts';
import type { Configuration, Effect, Input, LogEntry, MemberId, Message, TraceEvent } from '../../../raft/types.ts';
import { CommandSampler } from './command-sampler.ts';
import { RetainedEvents, type RetainedEvent } from './retained-events.ts';
import { eventTimeMs, type RecordedEvent } from './recorded-event.ts';
import { TraceFeed } from './trace-feed.ts';
import { HeartbeatAckDetector, summarizeMessage, isHeartbeat } from './traced-message.ts';

type TracedWrite = Extract<Effect, { type: 'persist' }>;

/** Rate-limits heartbeat events, because commit notices can be 2 ms apart. Shorter than the real heartbeat interval. */
const heartbeatIntervalMs = 100;

/**
 * Records this member's Raft events. Role, vote and configuration changes are always retained for ten minutes.
 * Everything else is only recorded while someone is watching.
 */
export class TraceRecorder {
  readonly #raft: Pick<Raft, 'status' | 'electionStatus' | 'entries'>;
  readonly #kept = new RetainedEvents();
  readonly #feeds = new Set<TraceFeed>();
  readonly #sentConfirmations = new HeartbeatAckDetector();
  readonly #receivedConfirmations = new HeartbeatAckDetector();
  /** When each peer last disconnected, while someone was watching. */
  readonly disconnectedAtMs = new Map<MemberId, number>();
  #heartbeatAtMs = -Infinity;
  /** Null if the cluster is small or nobody is watching. */
  #sample: CommandSampler | null = null;

  constructor(raft: Pick<Raft, 'status' | 'electionStatus' | 'entries'>) {
    this.#raft = raft;
  }

  /** Starts recording all events. The caller must close the feed. */
  watch(): TraceFeed {
    if (this.#feeds.size === 0) {
      this.disconnectedAtMs.clear();
      this.#sentConfirmations.clear();
      this.#receivedConfirmations.clear();
    }
    const feed = new TraceFeed({ state: () => this.#state(), closed: (closed) => this.#closed(closed) });
    this.#feeds.add(feed);
    return feed;
  }

  /** Returns how long to batch events for each watcher, or 0 in a small cluster. */
  delayMs(): number {
    const { role, configuration } = this.#raft.status();
    // The leader sends sooner, because it has the most events, and a crash would lose the unsent ones.
    return traceDelayMs(sizeOf(configuration)) / (role === 'leader' ? 2 : 1);
  }

  /** Returns up to `count` kept events that come after event `number`, and after the time `afterMs`. */
  kept(number: number, afterMs: number, count: number): readonly RetainedEvent[] {
    return this.#kept.after(number, afterMs, count, eventTimeMs());
  }

  /** Call this after each step, before executing its effects. It runs for every command, so it must be cheap. */
  stepped(input: Input, effects: readonly Effect[]): void {
    if (this.#feeds.size > 0) return this.#recordStep(input, effects);
    for (const effect of effects) {
      if (effect.type !== 'trace') continue;
      const { type } = effect.event;
      if (type === 'role' || type === 'vote' || type === 'configuration') this.#recordCoreEvent(effect.event);
    }
  }

  /** Call this once the message has been sent. */
  sent(to: MemberId, message: Message): void {
    if (this.#feeds.size === 0) return;
    const { term } = message;
    if (isHeartbeat(message)) {
      const nowMs = performance.now();
      if (nowMs - this.#heartbeatAtMs < heartbeatIntervalMs) return;
      this.#heartbeatAtMs = nowMs;
      this.#record({ type: 'heartbeat', term });
    } else if (!this.#sentConfirmations.isRepeated(to, message) && this.#isSampled(`to ${to}`, message)) {
      this.#record({ type: 'sent', id: message.event, to, ...summarizeMessage(message), term });
    }
  }

  /** Called when the entries up to `index` are durable. */
  stored(index: number, tookMs: number): void {
    if (this.#feeds.size > 0) this.#record({ type: 'stored', index, tookMs });
  }

  #closed(feed: TraceFeed): void {
    this.#feeds.delete(feed);
    if (this.#feeds.size === 0) this.#sample = null;
  }

  #recordStep(input: Input, effects: readonly Effect[]): void {
    let write = effects.find((effect): effect is TracedWrite => effect.type === 'persist') ?? null;
    this.#publish(this.#sample?.step(write?.entries[0]?.index ?? null, performance.now()) ?? []);
    if (input.type === 'message') this.#received(input.from, input.message);
    if (input.type === 'peer-disconnected') {
      this.disconnectedAtMs.set(input.peer, eventTimeMs());
      this.#sentConfirmations.disconnected(input.peer);
      this.#receivedConfirmations.disconnected(input.peer);
    }
    const hasNewLog = write !== null && write.resetTo !== null;
    for (const effect of effects) {
      if (effect.type !== 'trace') continue;
      if (write !== null && (effect.event.type === 'append' || effect.event.type === 'truncate')) {
        this.#logChanged(write);
        write = null;
      }
      this.#recordCoreEvent(effect.event);
    }
    if (hasNewLog) for (const feed of this.#feeds) feed.push(this.#state());
  }

  #received(from: MemberId, message: Message): void {
    if (isHeartbeat(message) || this.#receivedConfirmations.isRepeated(from, message)) return;
    if (this.#isSampled(`from ${from}`, message)) this.#record({ type: 'received', id: message.event, from });
  }

  #isSampled(series: string, message: Message): boolean {
    if (message.type !== 'append-request' && message.type !== 'append-accepted') return true;
    return this.#sample?.reaches(series, summarizeMessage(message).index) ?? true;
  }

  #logChanged({ truncateFrom, entries }: TracedWrite): void {
    if (truncateFrom !== null) this.#record({ type: 'truncated', from: truncateFrom });
    for (const run of runsOf(entries)) this.#record({ type: 'appended', ...run });
  }

  #recordCoreEvent(event: TraceEvent): void {
    const traced = fromCore(event);
    if (traced !== null) this.#record(traced);
  }

  #record(event: RecordedEvent['event']): void {
    this.#publish(this.#sample?.filter(event) ?? [event]);
    if (event.type === 'group') this.#fitSample(event);
  }

  #publish(events: readonly RecordedEvent['event'][]): void {
    if (events.length === 0) return;
    const atMs = eventTimeMs();
    for (const event of events) {
      const recorded = { atMs, event };
      if (event.type === 'role' || event.type === 'vote' || event.type === 'group') this.#kept.add(recorded);
      for (const feed of this.#feeds) feed.push(recorded);
    }
  }

  #fitSample(group: TracedGroup): void {
    this.#publish(this.#sample?.release() ?? []);
    const isNeeded = this.#feeds.size > 0 && traceDelayMs(sizeOf(group)) > 0;
    this.#sample = isNeeded ? (this.#sample ?? new CommandSampler()) : null;
  }

  #state(): RecordedEvent {
    const { role, term, leader, commitIndex, lastIndex, durableIndex, snapshotIndex, configuration } =
      this.#raft.status();
    this.#fitSample(configuration);
    const { votedFor } = this.#raft.electionStatus();
    const entries = this.#raft.entries(asLogIndex(Math.max(1, lastIndex - tracedEntries + 1)), lastIndex);
    const log = { commitIndex, lastIndex, durableIndex, snapshotIndex, log: runsOf(entries) };
    return {
      atMs: eventTimeMs(),
      event: { type: 'state', role, term, leader, votedFor, ...log, ...groupOf(configuration) },
    };
  }
}

function runsOf(entries: readonly LogEntry[]): TracedEntries[] {
  const runs: TracedEntries[] = [];
  let from = entries[0]?.index;
  entries.forEach(({ index, term, kind }, position) => {
    const next = entries[position + 1];
    if (next?.term === term && next.kind === kind) return;
    runs.push({ from: from ?? index, to: index, term, kind });
    from = next?.index;
  });
  return runs;
}

const sizeOf = ({ voters, votersOutgoing, learners }: TracedGroup): number =>
  new Set([...voters, ...votersOutgoing, ...learners]).size;

const groupOf = ({ voters, votersOutgoing, learners }: Configuration) => ({ voters, votersOutgoing, learners });

/** Returns null for events that the Live view does not show, or that it derives from an effect. */
function fromCore(event: TraceEvent): Exclude<TracedEvent, { type: 'lost' }> | null {
  switch (event.type) {
    case 'role':
      return event;
    case 'vote': {
      const { term, candidate, granted, preVote: isPreVote } = event;
      return { type: 'vote', term, candidate, granted, isPreVote };
    }
    case 'commit':
      return { type: 'committed', index: event.index };
    case 'configuration':
      return { type: 'group', index: event.index, ...groupOf(event.configuration) };
    case 'transfer':
      return event.phase === 'begun' ? { type: 'transfer', to: event.to } : null;
    case 'snapshot':
      if (event.phase === 'taken') return { type: 'snapshot-taken', index: event.index };
      if (event.phase === 'installed') return { type: 'snapshot-installed', index: event.index };
      return event.phase === 'sending' ? { type: 'snapshot-sent', index: event.index, to: event.to } : null;
    case 'step-down':
      return { type: 'stepped-down', reason: event.reason };
    case 'append':
    case 'truncate':
    case 'apply':
    case 'compact':
    case 'input':
    case 'message-sent':
    case 'message-received':
    case 'other-epoch':
    case 'rejected-message':
      return null;
  }
}
