import type { InvitationLine, Phase } from '../../api/contract.ts';
import type { Network } from '../../network/network.ts';
import type { LostLaptop, NearbyPeer } from '../../network/types.ts';
import type { MemberRecord } from '../../replica/disk/member-record.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { requireName } from '../../rpc/names.ts';
import type { Clock } from '../../system/clock.ts';
import type { Randomness } from '../../system/randomness.ts';
import type { SerialQueue } from '../../system/serial-queue.ts';
import { invitationLine, JoinByInvite, joiningError, readInvitation } from './join-by-invite.ts';
import {
  findCluster,
  JoinByRequest,
  type Approval,
  type JoinByRequestOutcome,
  type JoinTarget,
} from './join-by-request.ts';
import { SiblingClusters } from './sibling-clusters.ts';

/** Enters a cluster once its members have approved this laptop. */
export interface ClusterEntry {
  /** Throws ApiError if this laptop is in a cluster. */
  requireNoCluster(): void;
  /** Throws ApiError unless the disk has room, so that an invite or approval is not wasted. */
  requireRoom(): Promise<void>;
  join(approval: Approval): Promise<void>;
}

export interface JoinCoordinatorOptions {
  readonly clock: Clock;
  readonly random: Randomness;
  readonly record: MemberRecord;
  readonly network: Network;
  readonly events: MemberEvents;
  readonly entry: ClusterEntry;
  /** Serialises entering and leaving clusters. */
  readonly transitions: SerialQueue;
}

/** Manages this laptop's attempts to join a cluster, by request or by invite. Only one can run at a time. */
export class JoinCoordinator {
  readonly siblings = new SiblingClusters();
  readonly #options: JoinCoordinatorOptions;
  #request: JoinByRequest | null = null;
  #byInvite: JoinByInvite | null = null;
  #isFindingCluster = false;
  /** The phase to show after a failed attempt, until the user dismisses it. */
  #lastFailure: Phase | null = null;

  constructor(options: JoinCoordinatorOptions) {
    this.#options = options;
  }

  /** Returns null if no attempt is in progress and there is no failure to show. */
  phase(): Phase | null {
    return this.#request?.phase() ?? this.#byInvite?.phase() ?? this.#lastFailure;
  }

  /** The cluster that this laptop is currently trying to join. */
  get clusterId(): string | null {
    return (this.#request ?? this.#byInvite)?.clusterId ?? null;
  }

  cancel(): void {
    this.#request?.cancel();
    this.#byInvite?.cancel();
  }

  /** Cancels the attempt and ignores its outcome, because this laptop is in a cluster now. */
  end(): void {
    this.cancel();
    this.#request = null;
    this.#byInvite = null;
    this.#lastFailure = null;
  }

  /** Clears the last failure. Returns false if there was none. */
  dismissFailure(): boolean {
    const failed = this.#lastFailure !== null;
    this.#lastFailure = null;
    return failed;
  }

  /** Resolves when the request is sent. `phase()` shows the decision. Throws ApiError. */
  async request(target: JoinTarget, name: string | undefined, lostLaptop?: LostLaptop): Promise<void> {
    const { entry, network, transitions } = this.#options;
    this.#requireIdle(name);
    this.#isFindingCluster = true;
    try {
      const { via, cluster } = await findCluster(network, target, lostLaptop);
      await entry.requireRoom();
      await this.#saveName(name);
      // This laptop may be entering another cluster at this moment.
      await transitions.run(() => {
        entry.requireNoCluster();
        this.siblings.requireOther(cluster.id);
        this.#send(via, cluster, lostLaptop);
        return Promise.resolve();
      });
    } finally {
      this.#isFindingCluster = false;
    }
  }

  #send(via: NearbyPeer, cluster: { readonly id: string; readonly name: string }, lostLaptop?: LostLaptop): void {
    const { events, transitions } = this.#options;
    const request = new JoinByRequest(this.#options, via, cluster, () => events.updateStatus(), lostLaptop);
    this.#request = request;
    this.#lastFailure = null;
    events.updateStatus();
    request
      .run()
      .then((outcome) => transitions.run(() => this.#answered(request, outcome)))
      .catch((error: unknown) => events.halt(error));
  }

  async #answered(request: JoinByRequest, outcome: JoinByRequestOutcome): Promise<void> {
    if (this.#request !== request) return;
    const { clusterName } = request;
    switch (outcome.type) {
      case 'cancelled':
        break;
      case 'refused':
        this.#lastFailure = { type: 'refused', clusterName, by: outcome.by };
        break;
      case 'failed':
        this.#lastFailure = { type: 'join-failed', clusterName, reason: outcome.reason };
        break;
      case 'approved':
        // The phase stays `asking` until the laptop has joined. Otherwise it would briefly be `alone`.
        await this.#options.entry.join(outcome.approval);
        break;
      default:
        outcome satisfies never;
    }
    this.#request = null;
    this.#options.events.updateStatus();
  }

  /** Throws ApiError. */
  readInvite(link: string): InvitationLine {
    return invitationLine(readInvitation(link), this.#options.record.file.cluster?.id ?? null);
  }

  /** Resolves when this laptop is a member. Throws ApiError if the attempt fails, and `phase()` shows the failure too. */
  async byInvite(link: string, name: string | undefined): Promise<void> {
    const { events, transitions, entry } = this.#options;
    const invitation = readInvitation(link);
    this.#requireIdle(name);
    this.siblings.requireOther(invitation.clusterId);
    const attempt = new JoinByInvite(this.#options, invitation);
    this.#byInvite = attempt;
    this.#lastFailure = null;
    try {
      await entry.requireRoom();
      await this.#saveName(name);
      events.updateStatus();
      const outcome = await attempt.run();
      await transitions.run(async () => {
        // This laptop may have entered another cluster meanwhile, which ended this attempt.
        if (this.#byInvite !== attempt) throw cancelledError();
        const { clusterName, inviter } = attempt;
        switch (outcome.type) {
          case 'cancelled':
            throw cancelledError();
          case 'failed':
            this.#lastFailure = { type: 'invite-failed', clusterName, inviter, reason: outcome.reason };
            throw joiningError(outcome.reason, clusterName, invitation.isForRoom === true);
          case 'approved':
            await entry.join(outcome.approval).catch((error: unknown) => events.halt(error));
            return;
          default:
            outcome satisfies never;
        }
      });
    } finally {
      if (this.#byInvite === attempt) this.#byInvite = null;
      events.updateStatus();
    }
  }

  #requireIdle(name: string | undefined): void {
    this.#options.entry.requireNoCluster();
    if (name !== undefined) requireName(name);
    if (this.#request !== null || this.#byInvite !== null || this.#isFindingCluster) throw alreadyJoiningError();
  }

  async #saveName(name: string | undefined): Promise<void> {
    const { record } = this.#options;
    if (name !== undefined && name !== record.file.name) await record.save({ name });
  }
}

const alreadyJoiningError = (): ApiError =>
  new ApiError('already-asking', 'This laptop is already joining a cluster. Cancel that first.');
const cancelledError = (): ApiError => new ApiError('refused', 'Joining was cancelled. Nothing was changed.');
