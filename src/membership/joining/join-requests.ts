import type { JoinAnswer, JoinRequest } from '../../network/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';

/** The maximum number of pending requests, so that fake identities cannot bury real ones in a long list. */
const maxRequests = 16;

export interface PendingJoin {
  readonly request: JoinRequest;
  /** When the request arrived, in milliseconds since 1970. */
  readonly sinceMs: number;
}

/**
 * Pending join requests, kept in memory only. The member that received a request (`via`) holds the stream to the
 * laptop. Every other member has a copy, so that anyone can decide.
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

  /** Adds a request that this laptop received, and resolves with the decision. Returns null if too many are pending. */
  add(request: JoinRequest, nowMs: number): Promise<JoinAnswer> | null {
    if (!this.#pending.has(request.peer) && this.#pending.size >= maxRequests) return null;
    this.#answers.get(request.peer)?.({ type: 'unavailable', reason: 'busy' }); // supersedes its earlier request
    this.#pending.set(request.peer, { request, sinceMs: nowMs });
    this.#events.updateStatus();
    return new Promise((resolve) => this.#answers.set(request.peer, resolve));
  }

  /** Adds a copy of a request that another member received. */
  addCopy(request: JoinRequest, nowMs: number): void {
    if (this.#answers.has(request.peer)) return; // it has also asked us, so keep our own request
    if (!this.#pending.has(request.peer) && this.#pending.size >= maxRequests) return;
    this.#pending.set(request.peer, { request, sinceMs: this.#pending.get(request.peer)?.sinceMs ?? nowMs });
    this.#events.updateStatus();
  }

  /** Removes a request, and answers it if this laptop holds the stream. Returns false if there was no such request. */
  settle(peer: MemberId, answer: JoinAnswer | null): boolean {
    const isKnown = this.#pending.delete(peer);
    const resolve = this.#answers.get(peer);
    this.#answers.delete(peer);
    if (answer !== null) resolve?.(answer);
    if (isKnown) this.#events.updateStatus();
    return isKnown;
  }

  /** Drops the requests received by a member that has disconnected. Those laptops will ask another one. */
  forgetVia(member: MemberId): void {
    for (const { request } of this.list()) if (request.via === member) this.settle(request.peer, null);
  }

  /** Rejects all requests, because this laptop is leaving the cluster. */
  close(): void {
    for (const { request } of this.list()) this.settle(request.peer, { type: 'unavailable', reason: 'no-cluster' });
  }
}
