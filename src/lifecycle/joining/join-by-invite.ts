import type { InvitationLine, InviteFailure, Phase } from '../../api/contract.ts';
import { IncompatibleVersionError } from '../../network/errors.ts';
import { InviteLinkError, parseInviteLink } from '../../network/invite/invite-link.ts';
import type { Network } from '../../network/network.ts';
import type { Invitation, InviteAnswer, KnownMember } from '../../network/types.ts';
import { sanitizeName } from '../../notes/text/names.ts';
import { supportedFeatureLevel } from '../../notes/supported-level.ts';
import type { MemberId } from '../../raft/types.ts';
import { ApiError } from '../../rpc/errors.ts';
import { fingerprint } from '../../rpc/names.ts';
import type { Clock } from '../../system/clock.ts';
import type { Randomness } from '../../system/randomness.ts';
import { pause, type Approval } from './join-by-request.ts';

export type JoinByInviteOutcome =
  | { readonly type: 'approved'; readonly approval: Approval }
  | { readonly type: 'failed'; readonly reason: InviteFailure }
  | { readonly type: 'cancelled' };

/** How many times to ask all the candidates, since one may be waking up or may not have received the invite yet. */
const maxRounds = 10;
/** Give up sooner if nobody knows the invite. Laptops that answer are usually up to date, so it rarely turns up later. */
const maxRoundsWhenNotKnown = 3;
/** Retry a full cluster a few times, since several laptops may be taking the last places and one of them may yet fail. */
const maxRoundsWhenFull = 3;
/**
 * How long to keep retrying beyond `maxRounds`. When a whole room joins at once, members turn some laptops away for a
 * while.
 */
const roomPatienceMs = 60_000;
/** The mean retry delay. It is jittered, so that laptops that were turned away together do not retry together. */
const pauseMs = 500;
/** A firewall may silently drop packets, so give up eventually and try the next candidate. */
const attemptLimitMs = 30_000;
/**
 * Limits the nearby candidates, because any laptop can claim to be in the cluster. Each must prove that it knows the
 * invite.
 */
const maxNearby = 8;

/** Joins a cluster with an invite: asks the inviter first, then other members, until one admits this laptop. */
export class JoinByInvite {
  readonly clusterId: string;
  readonly clusterName: string;
  readonly inviter: string;
  readonly #clock: Clock;
  readonly #random: Randomness;
  readonly #network: Pick<Network, 'joinByInvite' | 'nearby'>;
  readonly #invitation: Invitation;
  /** The laptops that may be asked, or null for any. */
  readonly #only: readonly string[] | null;
  readonly #sinceMs: number;
  readonly #abort = new AbortController();

  constructor(
    {
      clock,
      random,
      network,
    }: {
      readonly clock: Clock;
      readonly random: Randomness;
      readonly network: Pick<Network, 'joinByInvite' | 'nearby'>;
    },
    invitation: Invitation,
    only: readonly string[] | null = null,
  ) {
    const { clusterName, inviter } = invitationLine(invitation, null);
    this.clusterId = invitation.clusterId;
    this.clusterName = clusterName;
    this.inviter = inviter;
    this.#clock = clock;
    this.#random = random;
    this.#network = network;
    this.#invitation = invitation;
    this.#only = only;
    this.#sinceMs = clock.dateMs();
  }

  phase(): Phase {
    return {
      type: 'joining',
      clusterName: this.clusterName,
      inviter: this.inviter,
      inviterFingerprint: fingerprint(this.#invitation.inviter.member),
      sinceMs: this.#sinceMs,
    };
  }

  cancel(): void {
    this.#abort.abort();
  }

  async run(): Promise<JoinByInviteOutcome> {
    const { signal } = this.#abort;
    const patientUntilMs = this.#clock.awakeMs() + (this.#invitation.isForRoom ? roomPatienceMs : 0);
    for (let round = 1; ; round += 1) {
      const outcome = await this.#askAll();
      if (signal.aborted) return { type: 'cancelled' };
      if (typeof outcome !== 'string') return { type: 'approved', approval: outcome };
      const isPassing = outcome === 'unreachable' || outcome === 'busy' || outcome === 'no-majority';
      if (round >= roundsAfter(outcome) && !(isPassing && this.#clock.awakeMs() < patientUntilMs))
        return { type: 'failed', reason: outcome };
      await pause(this.#clock, pauseMs * (0.5 + this.#random.fraction()), signal);
    }
  }

  /** Asks each candidate in turn, until one gives a definitive answer. */
  async #askAll(): Promise<InviteFailure | Approval> {
    const { inviter, isForRoom } = this.#invitation;
    let reason: InviteFailure = 'unreachable';
    for (const { member, addresses } of this.#candidates()) {
      if (this.#abort.signal.aborted) break;
      const outcome = await this.#ask(member, addresses);
      // The candidate has proved that it knows the invite, so every other member would give the same answer.
      if (typeof outcome !== 'string' || isFinal(outcome) || outcome === 'cluster-full') return outcome;
      // Guests that have just joined do not have the log yet.
      if (isForRoom && outcome === 'not-known' && member !== inviter.member) continue;
      if (weight[outcome] > weight[reason]) reason = outcome;
    }
    return reason;
  }

  async #ask(member: MemberId, addresses: readonly string[]): Promise<InviteFailure | Approval> {
    const attempt = new AbortController();
    const abort = (): void => attempt.abort();
    const timer = this.#clock.after(attemptLimitMs, abort);
    this.#abort.signal.addEventListener('abort', abort);
    try {
      return outcomeOf(await this.#network.joinByInvite({ peer: member, addresses }, this.#invitation, attempt.signal));
    } catch (error) {
      return error instanceof IncompatibleVersionError ? 'other-version' : 'unreachable';
    } finally {
      timer.cancel();
      this.#abort.signal.removeEventListener('abort', abort);
    }
  }

  #candidates(): readonly Pick<KnownMember, 'member' | 'addresses'>[] {
    const { inviter, others, clusterId } = this.#invitation;
    const nearby = this.#network
      .nearby()
      .filter(
        ({ peer, cluster }) => cluster?.id === clusterId && cluster.isObserver !== true && peer !== inviter.member,
      )
      .filter(({ peer }) => others.every((other) => other.member !== peer))
      .filter(({ peer }) => this.#mayAsk(peer))
      .slice(0, maxNearby)
      .map(({ peer, addresses }) => ({ member: peer, addresses }));
    return [inviter, ...others, ...nearby].filter(({ member }) => this.#mayAsk(member));
  }

  #mayAsk(peer: MemberId): boolean {
    return this.#only?.includes(peer) ?? true;
  }
}

/** The reason with the highest weight is shown, because it is the most helpful. */
const weight: Readonly<Record<InviteFailure, number>> = {
  unreachable: 0,
  'not-known': 1,
  'other-version': 2,
  busy: 3,
  'no-majority': 4,
  'cluster-full': 5,
  expired: 6,
  used: 6,
  revoked: 6,
};

const isFinal = (reason: InviteFailure): boolean => reason === 'expired' || reason === 'used' || reason === 'revoked';

function roundsAfter(reason: InviteFailure): number {
  if (isFinal(reason)) return 1;
  if (reason === 'cluster-full') return maxRoundsWhenFull;
  return reason === 'not-known' || reason === 'other-version' ? maxRoundsWhenNotKnown : maxRounds;
}

function outcomeOf(answer: InviteAnswer): InviteFailure | Approval {
  switch (answer.type) {
    case 'approved':
      return answer;
    case 'refused':
      return answer.reason;
    case 'not-known':
      return answer.type;
    default:
      return answer satisfies never;
  }
}

const codes = {
  'not-an-invite': 'not-an-invite',
  'cut-off': 'invite-cut-off',
  damaged: 'invite-damaged',
  newer: 'invite-newer',
} as const;

/** Throws ApiError. */
export function readInvitation(link: string): Invitation {
  try {
    return parseInviteLink(link, supportedFeatureLevel);
  } catch (error) {
    if (error instanceof InviteLinkError) throw new ApiError(codes[error.problem], error.message);
    throw error;
  }
}

/** Describes an invite for the window. `ownClusterId` is null if this laptop is not in a cluster. */
export function invitationLine(
  { clusterId, clusterName, inviter }: Invitation,
  ownClusterId: string | null,
): InvitationLine {
  return {
    clusterId,
    clusterName: sanitizeName(clusterName, clusterId.slice(0, 8)),
    inviter: sanitizeName(inviter.name, fingerprint(inviter.member)),
    inviterFingerprint: fingerprint(inviter.member),
    standing: ownClusterId === null ? 'none' : ownClusterId === clusterId ? 'same' : 'other',
  };
}

export function joiningError(reason: InviteFailure, clusterName: string, isForRoom: boolean): ApiError {
  switch (reason) {
    case 'expired':
      return new ApiError('invite-expired', 'This invite has expired. Ask for a new one.');
    case 'used':
      return new ApiError(
        'invite-used',
        isForRoom
          ? 'This laptop has already used this invite. Ask for a new one.'
          : 'This invite has already been used. Each invite admits one laptop. Ask for a new one.',
      );
    case 'revoked':
      return new ApiError(
        'invite-revoked',
        'This invite was revoked, or was created before this laptop was removed. Ask for a new one.',
      );
    case 'not-known':
      return new ApiError('unknown-invite', `The reachable laptops in ${clusterName} do not know this invite.`);
    case 'other-version':
      return new ApiError(
        'other-version',
        `The laptops in ${clusterName} have another version of Raftpad. Update the older side, then use the invite again.`,
      );
    case 'unreachable':
      return new ApiError(
        'unreachable',
        `No laptop in ${clusterName} is responding. Is one of them awake on this network?`,
      );
    case 'no-majority':
      return new ApiError(
        'no-majority',
        `Too few laptops in ${clusterName} are awake to admit another one. Try again later.`,
      );
    case 'cluster-full':
      return new ApiError(
        'invite-failed',
        `${clusterName} has the maximum number of laptops. One of them must leave first.`,
      );
    case 'busy':
      return new ApiError('busy', `The laptops in ${clusterName} are busy. Try again.`);
    default:
      return reason satisfies never;
  }
}
