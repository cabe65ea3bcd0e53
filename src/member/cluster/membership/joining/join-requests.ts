import type { JoinAnswer, JoinRequest } from '../../../../network/types.ts';
import type { MemberId } from '../../../../raft/types.ts';
import type { ClusterEvents } from '../../../shared/cluster-events.ts';

/** Invented identities must not hide the real ones in a long list. */
const maxRequests = 16;

export interface PendingJoin {
  readonly request: JoinRequest;
  /** Milliseconds since 1970. */
  readonly sinceMs: number;
}

/**
 * The laptops that ask to join. Requests are kept in memory only. The member that was asked (`via`) has the stream to the
 * laptop; every other member has a copy of the request, so that a person at any laptop can decide.
 */
export class JoinRequests {
  readonly #self: MemberId;
  readonly #events: Pick<ClusterEvents, 'updateStatus'>;
  readonly #pending = new Map<MemberId, PendingJoin>();
  readonly #answers = new Map<MemberId, (answer: JoinAnswer) => void>();

  constructor(self: MemberId, events: Pick<ClusterEvents, 'updateStatus'>) {
    this.#self = self;
    this.#events = events;
  }

  list(): readonly PendingJoin[] {
    return [...this.#pending.values()];
  }

  get(peer: MemberId): PendingJoin | undefined {
    return this.#pending.get(peer);
  }

  /** The requests that this laptop received itself. */
  own(): readonly JoinRequest[] {
    return this.list()
      .map((pending) => pending.request)
      .filter((request) => request.via === this.#self);
  }

  /** Adds a request to this laptop. Resolves with the decision. Null: too many laptops ask already. */
  add(request: JoinRequest, nowMs: number): Promise<JoinAnswer> | null {
    if (!this.#pending.has(request.peer) && this.#pending.size >= maxRequests) return null;
    this.#answers.get(request.peer)?.({ type: 'unavailable', reason: 'busy' }); // the older request of the same laptop
    this.#pending.set(request.peer, { request, sinceMs: nowMs });
    this.#events.updateStatus();
    return new Promise((resolve) => this.#answers.set(request.peer, resolve));
  }

  /** Adds the copy of a request to another member. */
  addCopy(request: JoinRequest, nowMs: number): void {
    if (this.#answers.has(request.peer)) return; // the laptop asks here too, and here it gets its answer
    if (!this.#pending.has(request.peer) && this.#pending.size >= maxRequests) return;
    this.#pending.set(request.peer, { request, sinceMs: this.#pending.get(request.peer)?.sinceMs ?? nowMs });
    this.#events.updateStatus();
  }

  /** Ends a request, and answers it if the stream is here. Returns false if there was none. */
  settle(peer: MemberId, answer: JoinAnswer | null): boolean {
    const isKnown = this.#pending.delete(peer);
    const resolve = this.#answers.get(peer);
    this.#answers.delete(peer);
    if (answer !== null) resolve?.(answer);
    if (isKnown) this.#events.updateStatus();
    return isKnown;
  }

  /** The member that received these requests has disconnected. The laptops will ask another one. */
  forgetVia(member: MemberId): void {
    for (const { request } of this.list()) if (request.via === member) this.settle(request.peer, null);
  }

  /** This laptop leaves the cluster. */
  close(): void {
    for (const { request } of this.list()) this.settle(request.peer, { type: 'unavailable', reason: 'no-cluster' });
  }
}
