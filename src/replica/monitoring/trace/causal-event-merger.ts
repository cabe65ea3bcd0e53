import type { TraceLine } from '../../../api/cluster/trace.ts';

/** How long events are buffered in case another member has earlier ones. Members send theirs every 75 ms. */
const waitMs = 150;
/** How long a `received` event waits for the matching `sent` event. */
const longestWaitMs = 500;
/** How many unreceived messages to track per member. Lost ones stay until newer ones evict them. */
const maxSent = 2_000;
/** Every event gets a distinct time, so that a replay can stop between any two. */
const smallestStepMs = 1 / 1_024;

/** One member's buffered events. */
interface Queue {
  lines: TraceLine[];
  /** The position of the next line. */
  next: number;
  /** The IDs of its messages that have not been received yet. */
  readonly sent: Set<number>;
}

/**
 * Merges all members' events into one causal order. Each member's events stay in sequence, and a message is always sent
 * before it is received. Otherwise events are ordered by time, which strictly increases in the output.
 */
export class CausalEventMerger {
  readonly #queues = new Map<string, Queue>();
  #lastAtMs = -Infinity;

  /** Returns the number of lines buffered for this member. */
  waiting(member: string): number {
    const queue = this.#queues.get(member);
    return queue === undefined ? 0 : queue.lines.length - queue.next;
  }

  /** Adds a member's next events. Their times must already be converted to this laptop's clock. */
  add(member: string, lines: readonly TraceLine[]): void {
    const queue = this.#queues.getOrInsert(member, { lines: [], next: 0, sent: new Set<number>() });
    queue.lines = [...queue.lines.slice(queue.next), ...lines];
    queue.next = 0;
  }

  /** Returns up to `count` lines that are ready. */
  take(nowMs: number, count: number): TraceLine[] {
    const taken: TraceLine[] = [];
    while (taken.length < count) {
      const queue = this.#nextQueue(nowMs);
      const line = queue?.lines[queue.next];
      if (queue === null || line === undefined) break;
      queue.next += 1;
      const { event } = line;
      if (event.type === 'received' && !this.#queues.get(event.from)?.sent.delete(event.id)) continue;
      this.#lastAtMs = Math.max(this.#lastAtMs + smallestStepMs, line.atMs);
      if (event.type === 'sent') rememberSent(queue.sent, event.id);
      if (event.type === 'lost') queue.sent.clear(); // message IDs start over after a restart
      taken.push({ ...line, atMs: this.#lastAtMs });
    }
    return taken;
  }

  /** Returns the queue with the earliest event that is ready. */
  #nextQueue(nowMs: number): Queue | null {
    let next: Queue | null = null;
    let nextMs = nowMs - waitMs;
    /** The earliest message whose sender has not reported it in time. */
    let unreported: Queue | null = null;
    let unreportedMs = nowMs - longestWaitMs;
    for (const queue of this.#queues.values()) {
      const line = queue.lines[queue.next];
      if (line === undefined) continue;
      if (this.#waitsForSender(line)) {
        if (line.atMs >= unreportedMs) continue;
        unreported = queue;
        unreportedMs = line.atMs;
      } else if (line.atMs <= nextMs) {
        next = queue;
        nextMs = line.atMs;
      }
    }
    return next ?? unreported;
  }

  #waitsForSender({ event }: TraceLine): boolean {
    if (event.type !== 'received') return false;
    const sender = this.#queues.get(event.from);
    return sender !== undefined && !sender.sent.has(event.id);
  }
}

function rememberSent(sent: Set<number>, id: number): void {
  sent.add(id);
  const [oldest] = sent;
  if (sent.size > maxSent && oldest !== undefined) sent.delete(oldest);
}
