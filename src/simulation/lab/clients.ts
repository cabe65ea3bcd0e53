import { encodeSimulatedCommand } from '../clients/simulated-notes.ts';
import { startRead } from '../faults/client-operations.ts';
import { encodeUtf8 } from '../shared/bytes.ts';
import type { Effect } from '../../raft/types.ts';
import type { SimulatedCluster } from '../members/cluster.ts';
import type { SimulatedMember } from '../members/member.ts';
import type { Recording } from './view/recording.ts';
import type { ClientRequest } from './view/view.ts';

/** All texts are written to this register of the simulated notes. */
const register = 'text';
const keptAnswers = 5;
/** Also counts the requests without an answer. */
const keptRequests = 50;
/** How long a client waits when resending is off. With resending, it waits for as long as its laptop is running. */
export const clientTimeoutMs = 700;

interface WaitingClient {
  readonly request: ClientRequest;
  /** A write's sequence number, or a read's request ID. */
  readonly key: number;
}

/** The lab's clients. Each one sends a single request to the member on its laptop, and waits for the response. */
export class Clients {
  readonly #cluster: SimulatedCluster;
  readonly #recording: Recording;
  readonly #waiting = new Set<WaitingClient>();
  #lastId = 0;

  constructor(cluster: SimulatedCluster, recording: Recording) {
    this.#cluster = cluster;
    this.#recording = recording;
  }

  /** Sends the command to the leader as soon as there is one. Returns false if the laptop is not running. */
  write(member: SimulatedMember, text: string): boolean {
    const sequence = member.propose(writeCommand(text));
    if (sequence !== null) this.#send(member, 'write', text, sequence);
    return sequence !== null;
  }

  /** Starts a read. Returns false if the laptop is not running. */
  read(member: SimulatedMember): boolean {
    if (member.run === null || member.isPaused) return false;
    // A single voter answers before `startRead` returns.
    this.#send(member, 'read', '', this.#cluster.nextRequest);
    return startRead(this.#cluster, member, register) !== null;
  }

  /** A member answers a write when it applies the command, or installs a snapshot that contains the command. */
  stepped({ id, number, resends }: SimulatedMember, effects: readonly Effect[]): void {
    if (this.#waiting.size === 0) return;
    for (const effect of effects) {
      if (effect.type === 'apply') {
        for (const { entry, disposition } of effect.entries) {
          if (entry.kind !== 'command' || entry.member !== id || disposition !== 'apply') continue;
          for (const write of this.#find(number, 'write'))
            if (write.key === entry.sequence) this.#end(write, { state: 'answered', index: entry.index });
        }
      } else if (effect.type === 'install-snapshot' && resends) {
        const last = effect.snapshot.sessions.find(([member]) => member === id)?.[1] ?? 0;
        for (const write of this.#find(number, 'write')) if (write.key <= last) this.#end(write, { state: 'answered' });
      }
    }
  }

  /** Returns the request, or null if its client has given up. */
  answerRead(member: number, key: number, text: string): ClientRequest | null {
    const read = this.#find(member, 'read').find((each) => each.key === key);
    if (read === undefined) return null;
    this.#end(read, { state: 'answered', text });
    this.#recording.tell(this.#cluster.nowMs, { type: 'answered', member, text });
    return read.request;
  }

  stopped(member: number): void {
    for (const each of this.#waiting) if (each.request.member === member) this.#end(each, { state: 'unanswered' });
  }

  #find(member: number, kind: ClientRequest['kind']): WaitingClient[] {
    return [...this.#waiting].filter(({ request }) => request.member === member && request.kind === kind);
  }

  #send({ number: member, resends }: SimulatedMember, kind: ClientRequest['kind'], text: string, key: number): void {
    const cluster = this.#cluster;
    const recording = this.#recording;
    const { nowMs } = cluster;
    const id = (this.#lastId += 1);
    const request = { id, kind, member, text, sentAtMs: nowMs, state: 'waiting', endedAtMs: null, index: 0 } as const;
    const waiting = { request, key };
    this.#waiting.add(waiting);
    const requests = [...(recording.requests.last ?? []), request];
    const kept = requests.filter((each) => each.state !== 'answered' || each.id > id - keptAnswers);
    recording.setRequests(nowMs, kept.slice(-keptRequests));
    if (resends) return;
    cluster.at(nowMs + clientTimeoutMs, () => {
      if (!this.#waiting.has(waiting)) return;
      this.#end(waiting, { state: 'unanswered' });
      recording.tell(cluster.nowMs, { type: 'unanswered', member, text });
    });
  }

  #end(waiting: WaitingClient, change: Partial<ClientRequest>): void {
    const cluster = this.#cluster;
    const recording = this.#recording;
    const ended = { ...waiting.request, ...change, endedAtMs: cluster.nowMs };
    this.#waiting.delete(waiting);
    const requests = (recording.requests.last ?? []).map((each) => (each === waiting.request ? ended : each));
    recording.setRequests(cluster.nowMs, requests);
  }
}

export function writeCommand(text: string): Uint8Array {
  return encodeSimulatedCommand({ type: 'set-register', name: register, value: encodeUtf8(text) });
}
