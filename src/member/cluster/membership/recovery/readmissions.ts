import type { JoinAnswer, JoinRequest } from '../../../../network/types.ts';
import type { ConfigurationChange, MemberId } from '../../../../raft/types.ts';
import type { LaptopClock } from '../../../../system/clock.ts';
import { ApiError } from '../../../errors.ts';
import type { ConnectedPeers } from '../peers/connected-peers.ts';
import type { MemberDirectory } from '../peers/member-directory.ts';
import type { TrustedPeers } from '../peers/trusted-peers.ts';
import type { Consensus } from '../../../raft/consensus.ts';
import type { FormerMembers } from './former-members.ts';
import type { SuspendedInvites } from './suspended-invites.ts';

export interface ReadmissionsOptions {
  readonly consensus: Pick<Consensus, 'read' | 'change'>;
  readonly trusted: Pick<TrustedPeers, 'isNamed' | 'isIn' | 'removalOf'>;
  readonly former: Pick<FormerMembers, 'has' | 'mayReturn'>;
  readonly invites: Pick<SuspendedInvites, 'reopen'>;
  readonly guests: { readmissionOf(member: MemberId): ConfigurationChange };
  readonly directory: Pick<MemberDirectory, 'approvalFor' | 'introduce'>;
  readonly connected: Pick<ConnectedPeers, 'broadcast'>;
  readonly clock: LaptopClock;
}

interface RememberedRequest {
  readonly via: MemberId;
  readonly atMs: number;
  /** True for a laptop from before a recovery. Its request has no first half, and must not outlast a bar. */
  readonly isFormer: boolean;
}

/** For each step. Without a majority, the member gets its answer after this time. */
const stepTimeoutMs = 5_000;
/** Each readmission costs four log entries and a snapshot, so one member gets no more than one in this time. */
export const leastIntervalMs = 10_000;
/** Another member that was asked may need this long. Nobody else removes the asking member meanwhile. */
const otherAttemptMs = 4 * stepTimeoutMs;
/** A removal counts as the first half of a readmission for this long. */
const rememberMs = 10 * 60_000;
const maxRemembered = 64;

/**
 * Readmits members that lost their log, without asking a person.
 *
 * Such a member has forgotten its votes and the entries that it acknowledged, so it must not count as the old one. It is
 * removed, and then added as a learner. This is as safe as any removal: each leader that can commit the removal already has
 * all committed entries that the member acknowledged. The member takes part in no election until its new log has them too.
 *
 * Members from before a recovery return in the same way. Their promises do not count in this epoch.
 */
export class Readmissions {
  readonly #options: ReadmissionsOptions;
  readonly #inProgress = new Set<MemberId>();
  /** Requests of members and whom they asked. If that member fails between the two steps, another one does the second. */
  readonly #requests = new Map<MemberId, RememberedRequest>();
  readonly #admittedAtMs = new Map<MemberId, number>();

  constructor(options: ReadmissionsOptions) {
    this.#options = options;
  }

  /** A member asks this laptop. */
  async requested(request: JoinRequest): Promise<JoinAnswer> {
    const { peer } = request;
    const admittedAtMs = this.#admittedAtMs.get(peer) ?? -Infinity;
    if (this.#inProgress.has(peer) || this.#options.clock.awakeMs() - admittedAtMs < leastIntervalMs) return busy;
    this.#inProgress.add(peer);
    try {
      return await this.#readmit(request);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      return error.code === 'busy' ? busy : { type: 'unavailable', reason: 'no-majority' };
    } finally {
      this.#inProgress.delete(peer);
    }
  }

  /** A member asks another laptop. */
  requestedElsewhere({ peer, via }: JoinRequest): void {
    this.#remember(peer, via);
  }

  /** The removal of a member is committed. */
  removed(member: MemberId, requestedBy: MemberId): void {
    // If a person removed it, its earlier request must not bring it back.
    if (this.#requests.get(member)?.via !== requestedBy) this.#requests.delete(member);
  }

  /** The admission of a member is committed. */
  admitted(member: MemberId): void {
    if (!this.#requests.delete(member)) return; // an ordinary admission
    this.#admittedAtMs.delete(member);
    this.#admittedAtMs.set(member, this.#options.clock.awakeMs());
    dropOldest(this.#admittedAtMs);
  }

  async #readmit(request: JoinRequest): Promise<JoinAnswer> {
    const { consensus, trusted, former, directory, connected } = this.#options;
    const { peer, via } = request;
    // The log of this laptop may be behind. The cluster decides who is a member.
    await consensus.read(stepTimeoutMs);
    if (trusted.isIn(peer) && this.#isInProgressElsewhere(peer, via)) return busy;
    if (trusted.isNamed(peer) || former.mayReturn(peer)) {
      this.#remember(peer, via);
      connected.broadcast({ type: 'join-asked', request });
    } else if (!this.#isHalfDone(peer)) {
      return trusted.removalOf(peer);
    }
    const addition = this.#options.guests.readmissionOf(peer);
    if (trusted.isIn(peer)) await consensus.change([{ type: 'remove', member: peer }], stepTimeoutMs);
    await consensus.change([addition], stepTimeoutMs);
    directory.introduce(peer, request.name, request.addresses);
    await consensus.read(stepTimeoutMs);
    // Before the answer, so that a rejoining laptop finds the invites that it has to revoke.
    await this.#options.invites.reopen(peer, stepTimeoutMs);
    return trusted.isNamed(peer) ? directory.approvalFor(peer) : busy;
  }

  #isInProgressElsewhere(peer: MemberId, via: MemberId): boolean {
    const request = this.#requests.get(peer);
    return (
      request !== undefined && request.via !== via && this.#options.clock.awakeMs() - request.atMs < otherAttemptMs
    );
  }

  #isHalfDone(peer: MemberId): boolean {
    const request = this.#requests.get(peer);
    return request?.isFormer === false && this.#options.clock.awakeMs() - request.atMs < rememberMs;
  }

  #remember(peer: MemberId, via: MemberId): void {
    this.#requests.delete(peer);
    this.#requests.set(peer, { via, atMs: this.#options.clock.awakeMs(), isFormer: this.#options.former.has(peer) });
    dropOldest(this.#requests);
  }
}

const busy: JoinAnswer = { type: 'unavailable', reason: 'busy' };

function dropOldest(map: Map<MemberId, unknown>): void {
  for (const oldest of map.keys()) {
    if (map.size <= maxRemembered) return;
    map.delete(oldest);
  }
}
