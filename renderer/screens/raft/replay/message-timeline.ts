import { smallClusterSize } from '../../../../src/raft/small-cluster.ts';
import type { MessageView, PastMessage } from '../../../../src/simulation/lab/view/view.ts';
import { answers } from '../../../lab/message-styles.ts';
import { isUnreachable, type ClusterState, type RecordedLine } from './cluster-state.ts';
import { countUntil } from './search.ts';
import type { LiveMembers } from './live-view.ts';
import { tracedRpc } from './traced-rpc.ts';

interface Flight extends Pick<MessageView, 'kind' | 'term' | 'index'> {
  readonly atMs: number;
  readonly from: string;
  /** Null for a broadcast. */
  readonly to: string | null;
  /** For a reply, when its request was sent. */
  readonly askedAtMs: number;
  /** In a large cluster, the pre-vote round that this request or reply belongs to. */
  readonly poll?: { readonly from: string; readonly term: number };
  /** The recipients that were unreachable. */
  readonly absent?: readonly string[];
  /** Null if the trace records no arrival. */
  arrivesAtMs: number | null;
}

interface Sender {
  /** Keyed by message ID. */
  readonly underway: Map<number, Flight>;
  /** The latest message delivered to each recipient. */
  readonly asked: Map<string, Flight>;
}

/** Slower messages disappear in flight. */
const longestFlightMs = 1_000;
/** These limit the work for one frame. */
const maxSearched = 4_000;
const maxShown = 200;
const maxArrows = 1_500;

/** The messages between the members. */
export class MessageTimeline {
  readonly #flights: Flight[] = [];
  readonly #senders = new Map<string, Sender>();
  /**
   * For each term, the first candidate, or else the first pre-candidate. After a crash, everyone asks everyone, so a
   * large cluster only shows this member's pre-votes.
   */
  readonly #askers = new Map<number, { readonly from: string; readonly isCandidate: boolean }>();

  add({ member: from, atMs, event }: RecordedLine, { members }: ClusterState): void {
    if (event.type === 'heartbeat') {
      const absent = members.filter(isUnreachable).map(({ id }) => id);
      const message = { kind: 'heartbeat', term: event.term, index: 0 } as const;
      this.#flights.push({ atMs, from, to: null, ...message, askedAtMs: 0, absent, arrivesAtMs: null });
    } else if (event.type === 'sent') {
      const { id, to, term, index } = event;
      const request = answers.has(event.kind) ? this.#sender(to).asked.get(from) : undefined;
      const askedAtMs = request?.atMs ?? 0;
      // The trace does not distinguish rejected votes from rejected pre-votes.
      const kind = event.kind === 'no-vote' && request?.kind === 'pre-vote-request' ? 'no-pre-vote' : event.kind;
      const isAbsent = members.some((member) => member.id === to && isUnreachable(member));
      const isCandidate = kind === 'vote-request';
      const asker = this.#askers.get(term);
      if (isCandidate ? asker?.isCandidate !== true : kind === 'pre-vote-request' && asker === undefined) {
        this.#askers.set(term, { from, isCandidate });
      }
      const poll = kind === 'pre-vote-request' && members.length > smallClusterSize ? { from, term } : request?.poll;
      const flight: Flight = {
        atMs,
        from,
        to,
        kind,
        term,
        index,
        askedAtMs,
        arrivesAtMs: null,
        ...(poll && { poll }),
        ...(isAbsent && { absent: [to] }),
      };
      this.#flights.push(flight);
      this.#sender(from).underway.set(id, flight);
    } else if (event.type === 'received') {
      const { underway, asked } = this.#sender(event.from);
      const flight = underway.get(event.id);
      if (flight === undefined) return;
      underway.delete(event.id);
      flight.arrivesAtMs = atMs;
      asked.set(from, flight);
    }
  }

  /**
   * Returns the messages in flight. Real ones are too fast to see, so each takes at least `shortestMs`, and a reply
   * waits for its request. Similar messages that would overlap share one dot.
   */
  at(atMs: number, shortestMs: number, { ids, members }: LiveMembers): MessageView[] {
    const covered = new Set<string>();
    const messages = this.#since(atMs - longestFlightMs - 4 * shortestMs, atMs).flatMap(([flight, position]) => {
      const gapMs = flight.kind === 'heartbeat' ? 3 * shortestMs : shortestMs / 3;
      const from = ids.indexOf(flight.from);
      const to = ids.indexOf(flight.to ?? '');
      const key = `${from} ${to} ${flight.kind} ${Math.floor(flight.atMs / gapMs)}`;
      if (covered.has(key)) return [];
      covered.add(key);
      const sentAtMs = Math.max(flight.atMs, flight.askedAtMs + shortestMs);
      const arrivesAtMs = Math.max(flight.arrivesAtMs ?? 0, sentAtMs + shortestMs);
      if (atMs < sentAtMs || atMs >= arrivesAtMs) return [];
      return messagesOf(flight, position, ids).map((message): MessageView => {
        const fate = members[message.to]?.power === 'on' ? 'arrives' : 'lost';
        return { ...message, sentAtMs, arrivesAtMs, fate };
      });
    });
    return messages.slice(-maxShown);
  }

  /** Returns the messages sent or received in this interval, with their actual times. */
  between(fromMs: number, toMs: number, ids: readonly string[]): PastMessage[] {
    const messages: PastMessage[] = [];
    for (const [flight, position] of this.#since(fromMs - longestFlightMs, toMs).reverse()) {
      if (messages.length >= maxArrows) break;
      if ((flight.arrivesAtMs ?? flight.atMs) < fromMs) continue;
      for (const message of messagesOf(flight, position, ids).reverse()) {
        const isUnseen = flight.arrivesAtMs === null && flight.absent?.includes(ids[message.to] ?? '') === true;
        if (!isUnseen) messages.push({ ...message, end: null });
      }
    }
    return messages.reverse();
  }

  /** Returns the flights with their positions. */
  #since(fromMs: number, toMs: number): [Flight, number][] {
    const end = countUntil(this.#flights, toMs);
    const first = Math.max(end - maxSearched, countUntil(this.#flights, fromMs));
    return this.#flights
      .slice(first, end)
      .map((flight, position): [Flight, number] => [flight, first + position])
      .filter(([{ poll }]) => poll === undefined || this.#askers.get(poll.term)?.from === poll.from);
  }

  #sender(id: string): Sender {
    const sender = this.#senders.get(id) ?? { underway: new Map(), asked: new Map() };
    this.#senders.set(id, sender);
    return sender;
  }
}

/** Returns a message for each receiver of the flight. `ids` are in the order of the ring. */
function messagesOf(flight: Flight, position: number, ids: readonly string[]): MessageView[] {
  const { kind, term, index, atMs: sentAtMs } = flight;
  const from = ids.indexOf(flight.from);
  const receivers = flight.to === null ? [...ids.keys()] : [ids.indexOf(flight.to)];
  if (from === -1) return [];
  const described = { from, kind, term, index, sentAtMs, arrivesAtMs: flight.arrivesAtMs ?? sentAtMs };
  const rpc = tracedRpc(described);
  return receivers
    .filter((to) => to !== from && to !== -1)
    .map((to) => ({ id: position * ids.length + to, to, ...described, fate: 'arrives', ...(rpc && { rpc }) }));
}
