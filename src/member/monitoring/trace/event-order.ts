import type { TraceLine } from '../../../api/cluster/trace.ts';

/** Events wait this long for earlier ones of other members. Members send theirs every 75 ms. */
const waitMs = 150;
/** A received message waits at most this long for the event of its sender. */
const longestWaitMs = 500;
/** Messages of one member that nobody has received yet. Lost ones remain until newer ones replace them. */
const maxSent = 2_000;
/** Each event has its own time, so that a replay can stop between any two. */
const smallestStepMs = 1 / 1_024;

/** The events of one member that wait for their turn. */
interface Queue {
  lines: TraceLine[];
  /** The position of the next line. */
  next: number;
  /** The numbers of its messages that nobody has received yet. */
  readonly sent: Set<number>;
}

/**
 * Merges the events of all members into one order. The events of one member keep their order, and a message is received after
 * it was sent. Otherwise, the time decides. The times in the result always increase.
 */
export class EventOrder {
  readonly #queues = new Map<string, Queue>();
  #lastAtMs = -Infinity;

  /** Returns the number of lines of this member that wait. */
  waiting(member: string): number {
    const queue = this.#queues.get(member);
    return queue === undefined ? 0 : queue.lines.length - queue.next;
  }

  /** Adds the next events of one member, whose times are on the clock of this laptop. */
  add(member: string, lines: readonly TraceLine[]): void {
    const queue = this.#queues.get(member) ?? { lines: [], next: 0, sent: new Set<number>() };
    this.#queues.set(member, queue);
    queue.lines = [...queue.lines.slice(queue.next), ...lines];
    queue.next = 0;
  }

  /** Returns up to `count` lines whose turn has come. */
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
      if (event.type === 'lost') queue.sent.clear(); // after a restart, the member begins with 1 again
      taken.push({ ...line, atMs: this.#lastAtMs });
    }
    return taken;
  }

  /** Returns the queue with the earliest event whose turn has come. */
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
