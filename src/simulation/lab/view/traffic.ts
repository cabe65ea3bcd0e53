import { describeMessage } from './rpc.ts';
import type { Effect, Message } from '../../../raft/types.ts';
import type { Verdict } from '../../../raft/verdict.ts';
import type { DegradedLink } from '../../hardware/network.ts';
import type { SimulatedCluster } from '../../members/cluster.ts';
import type { MessageInput } from '../../members/member-run.ts';
import type { SentMessage } from '../../members/observer.ts';
import type { linkActions, messageActions } from '../actions.ts';
import type { MessageTrack, Recording } from './recording.ts';
import type { LinkFault, LinkView, MessageOutcome, PastMessage } from './view.ts';

/** A message in flight. */
interface Flight {
  readonly sent: SentMessage;
  readonly track: MessageTrack;
  readonly arrive: () => void;
}

const responses: Partial<Record<Message['type'], readonly Message['type'][]>> = {
  'append-request': ['append-accepted', 'append-rejected'],
  'snapshot-offer': ['snapshot-accepted', 'append-accepted', 'append-rejected'],
  'pre-vote-request': ['pre-vote-response'],
  'vote-request': ['vote-response'],
};

/** How long a lost message remains visible. */
const lostMessageMs = 20;

const poorLinks: Readonly<Record<Exclude<LinkFault, 'cut'>, DegradedLink>> = {
  slow: { slowness: 4, loss: 0 },
  lossy: { slowness: 1, loss: 0.5 },
};

/** The links between the members, and all messages in flight. */
export class Traffic {
  readonly #cluster: SimulatedCluster;
  readonly #recording: Recording;
  readonly #flights = new Map<number, Flight>();
  #lastId = 0;
  /** Messages that have reached a laptop, but not its core yet. A duplicated message has several tracks. */
  readonly #arrived = new WeakMap<Message, MessageTrack[]>();
  /** For each response, the verdict on its request. */
  readonly #reasons = new WeakMap<Message, Pick<PastMessage, 'because' | 'followsNewerTerm'>>();

  constructor(cluster: SimulatedCluster, recording: Recording) {
    this.#cluster = cluster;
    this.#recording = recording;
  }

  /** Sends a message, which arrives on schedule unless the user intervenes. */
  carry(sent: SentMessage, arrivesAtMs: number, arrive: () => void): void {
    const view = this.#describe(sent, arrivesAtMs);
    const flight = { sent, track: this.#recording.addMessage(view), arrive };
    this.#flights.set(view.id, flight);
    this.#cluster.at(arrivesAtMs, () => {
      if (flight.track.last?.fate === 'arrives' && this.#flights.delete(view.id)) this.#deliver(flight);
    });
  }

  lose(sent: SentMessage): void {
    const atMs = this.#cluster.nowMs + lostMessageMs;
    const track = this.#recording.addMessage({ ...this.#describe(sent, atMs), fate: 'lost' });
    this.#cluster.at(atMs, () => this.#end(track, 'lost'));
  }

  /** Called when a member's core has handled a message. */
  received(
    { from, message }: MessageInput,
    verdict: Verdict,
    isTermAdopted: boolean,
    effects: readonly Effect[],
  ): void {
    const track = this.#arrived.get(message)?.shift();
    if (track !== undefined) this.#end(track, verdict, isTermAdopted && verdict !== 'newer-term');
    for (const effect of effects) {
      if (
        effect.type === 'send' &&
        effect.to === from &&
        responses[message.type]?.includes(effect.message.type) === true
      )
        this.#reasons.set(effect.message, { because: verdict, ...(isTermAdopted && { followsNewerTerm: true }) });
    }
  }

  /** Returns false if the message is no longer in flight. */
  intervene(type: (typeof messageActions)[number], id: number): boolean {
    const cluster = this.#cluster;
    const recording = this.#recording;
    const flights = this.#flights;
    const flight = flights.get(id);
    const view = flight?.track.last;
    if (flight === undefined || view === undefined) return false;
    const { sent, track, arrive } = flight;
    switch (type) {
      case 'duplicate':
        this.carry(sent, cluster.nowMs + cluster.network.drawDelayMs(), arrive);
        return true;
      case 'hold':
        if (view.fate !== 'held') recording.changeMessage(cluster.nowMs, track, { fate: 'held' });
        return view.fate !== 'held';
      case 'drop':
        flights.delete(id);
        recording.changeMessage(cluster.nowMs, track, { fate: 'lost' });
        cluster.at(Math.max(cluster.nowMs, view.arrivesAtMs), () => this.#end(track, 'lost'));
        return true;
      case 'deliver':
        flights.delete(id);
        this.#deliver(flight);
        return true;
    }
  }

  /** Returns false if the link does not exist or is already in this state. */
  changeLink(type: (typeof linkActions)[number], from: number, to: number): boolean {
    if (from === to || Math.max(from, to) >= this.#cluster.all.length) return false;
    const fault = (
      { cut: 'cut', 'cut-one-way': 'cut', 'slow-link': 'slow', 'lossy-link': 'lossy', heal: null } as const
    )[type];
    const hasChanged = this.#setFault(from, to, fault);
    return (type !== 'cut-one-way' && this.#setFault(to, from, fault)) || hasChanged;
  }

  /** Cuts the links between the two sides, and restores any cut within a side. Returns false if nothing changes. */
  split(first: number, last: number): boolean {
    const members = [...this.#cluster.all.keys()];
    if (first > last || last >= members.length || last - first + 1 === members.length) return false;
    const isInside = (member: number): boolean => member >= first && member <= last;
    const before = this.#recording.links.last;
    for (const { from, to, fault } of before ?? [])
      if (fault === 'cut' && isInside(from) === isInside(to)) this.#setFault(from, to, null);
    for (const from of members)
      for (const to of members) if (isInside(from) !== isInside(to)) this.#setFault(from, to, 'cut');
    return this.#recording.links.last !== before;
  }

  healAll(): boolean {
    const links = this.#recording.links.last ?? [];
    for (const { from, to } of links) this.#setFault(from, to, null);
    return links.length > 0;
  }

  #setFault(from: number, to: number, fault: LinkFault | null): boolean {
    const cluster = this.#cluster;
    const recording = this.#recording;
    const { network, nowMs } = cluster;
    const links = recording.links.last ?? [];
    const isThis = (link: LinkView): boolean => link.from === from && link.to === to;
    const previous = links.find(isThis)?.fault ?? null;
    if (previous === fault) return false;
    if (previous === 'cut') network.heal(from, to);
    if (fault === 'cut') network.cut(from, to);
    network.setPoorLink(from, to, fault === null || fault === 'cut' ? null : poorLinks[fault]);
    const others = links.filter((link) => !isThis(link));
    recording.links.add(nowMs, fault === null ? others : [...others, { from, to, fault }]);
    recording.changes += 1;
    if (fault !== 'cut') return true;
    for (const [id, { sent }] of this.#flights) if (sent.from === from && sent.to === to) this.intervene('drop', id);
    return true;
  }

  #deliver({ sent, track, arrive }: Flight): void {
    const tracks = [...(this.#arrived.get(sent.message) ?? []), track];
    this.#arrived.set(sent.message, tracks);
    arrive();
    if (!tracks.includes(track)) return;
    const waits = this.#cluster.numbered(sent.to).isPaused;
    if (!waits) tracks.pop();
    this.#end(track, waits ? 'waits' : 'lost');
  }

  /** A message that has waited for a sleeping laptop keeps the time of its arrival. */
  #end(track: MessageTrack, outcome: MessageOutcome, isTermAdopted = false): void {
    const { nowMs } = this.#cluster;
    const end = { atMs: track.last?.end?.atMs ?? nowMs, outcome, ...(isTermAdopted && { isTermAdopted }) };
    this.#recording.changeMessage(nowMs, track, { end });
  }

  #describe(sent: SentMessage, arrivesAtMs: number): PastMessage {
    const { from, to, message } = sent;
    const reason = this.#reasons.get(message);
    return {
      id: (this.#lastId += 1),
      from,
      to,
      term: message.term,
      ...describeMessage(sent, reason?.because),
      ...reason,
      sentAtMs: this.#cluster.nowMs,
      arrivesAtMs,
      fate: 'arrives',
      end: null,
    };
  }
}
