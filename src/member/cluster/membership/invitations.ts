import { randomBytes } from 'node:crypto';
import os from 'node:os';
import type { InviteLine } from '../../../api/contract.ts';
import { encodeInviteLink } from '../../../network/invite/invite-link.ts';
import { inviteBytes, inviteIdOf, inviteKey } from '../../../network/invite/invite-proof.ts';
import type { Network } from '../../../network/network.ts';
import type { InviteRegistry, InviteRefusal, JoinAnswer } from '../../../network/types.ts';
import { isOpen, type Invite } from '../../../notes/state/invite-table.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import { limits as notesLimits } from '../../../notes/types.ts';
import { limits } from '../../../raft/limits.ts';
import type { MemberId } from '../../../raft/types.ts';
import { ApiError } from '../../errors.ts';
import { fingerprint } from '../../shared/names.ts';
import type { ConnectedPeers } from './connected-peers.ts';
import type { MemberDirectory } from './member-directory.ts';
import type { Consensus } from '../../raft/consensus.ts';
import type { JoinApprovals } from './join-approvals.ts';

export interface InvitationsOptions {
  readonly clusterId: string;
  readonly network: Pick<Network, 'self'>;
  readonly notes: NotesState;
  readonly consensus: Pick<Consensus, 'status' | 'run' | 'read'>;
  readonly directory: Pick<MemberDirectory, 'clusterName' | 'members' | 'nameOf'>;
  readonly connected: Pick<ConnectedPeers, 'has'>;
  readonly approvals: Pick<JoinApprovals, 'admitInvited'>;
}

type Approval = Extract<JoinAnswer, { type: 'approved' }>;
type Refusal = { readonly type: 'refused'; readonly reason: InviteRefusal };

const what = 'The invite';
/** For each step of an admission. */
const stepTimeoutMs = 6_000;
const retryMs = 60_000;

/** When this member applied an invite. */
interface Received {
  readonly awakeMs: number;
  readonly uptimeMs: number;
  /** On this laptop's clock, for people only. */
  readonly atMs: number;
}

/**
 * The invites of the cluster. They are in its log, so every member accepts them, even while the inviter is away. An invite
 * lasts for a duration, which each member measures itself. So a wrong clock on another laptop cannot end an invite early.
 */
export class Invitations implements InviteRegistry {
  readonly #options: InvitationsOptions;
  readonly #received = new Map<string, Received>();
  #timer: NodeJS.Timeout | null = null;

  constructor(options: InvitationsOptions) {
    this.#options = options;
  }

  /** To be called when the invites in the log have changed. After a restart, their durations begin anew. */
  changed(): void {
    const open = this.#options.notes.invites().filter(isOpen);
    for (const id of this.#received.keys()) if (this.#options.notes.invite(id) === null) this.#received.delete(id);
    for (const { id } of open) {
      if (this.#received.has(id)) continue;
      this.#received.set(id, { awakeMs: performance.now(), uptimeMs: uptimeMs(), atMs: Date.now() });
    }
    this.#expireLater(open);
  }

  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }

  /** All invites, newest first. */
  lines(): readonly InviteLine[] {
    const { directory, notes } = this.#options;
    return notes
      .invites()
      .map((invite): InviteLine => {
        const { state } = invite;
        const wasEnded = state.type === 'expired' || state.type === 'revoked';
        const createdAtMs = this.#received.get(invite.id)?.atMs ?? null;
        return {
          invite: invite.id,
          inviter: invite.inviter,
          inviterName: directory.nameOf(invite.inviter),
          createdAtMs,
          expiresAtMs: createdAtMs === null || wasEnded ? null : createdAtMs + invite.durationMs,
          state: isOpen(invite) && this.#leftMs(invite) <= 0 ? 'expired' : state.type,
          by:
            state.type === 'open'
              ? null
              : { member: state.member, name: directory.nameOf(state.member), fingerprint: fingerprint(state.member) },
        };
      })
      .reverse();
  }

  /** Creates an invite. The result contains the only copy of its link, because the log does not have the secret. Throws ApiError. */
  async create(
    expiresInMs: number,
    timeoutMs: number,
  ): Promise<{ readonly link: string; readonly invite: string; readonly expiresAtMs: number }> {
    const { clusterId, network, notes, consensus, directory, connected } = this.#options;
    const secret = new Uint8Array(randomBytes(inviteBytes.secret));
    const { publicKey } = await inviteKey(secret, clusterId, network.self);
    const invite = Buffer.from(inviteIdOf(publicKey.raw)).toString('hex');
    const command = { type: 'create-invite', invite, publicKey: publicKey.raw, durationMs: expiresInMs } as const;
    const { outcome } = await consensus.run(command, what, timeoutMs);
    if (outcome.type === 'no-effect') {
      const most = notesLimits.openInvites;
      throw new ApiError('refused', `${most} invites are open already. Revoke one that you no longer need.`);
    }
    const [inviter, ...others] = directory.members();
    if (inviter === undefined) throw new Error('the directory has no entry for this laptop');
    const reachableFirst = [...others].sort(
      (a, b) => Number(connected.has(b.member)) - Number(connected.has(a.member)),
    );
    const invitation = { clusterId, clusterName: directory.clusterName, secret, inviter, others: reachableFirst };
    return {
      link: encodeInviteLink(invitation, notes.featureLevel),
      invite,
      expiresAtMs: Date.now() + expiresInMs,
    };
  }

  /** Resolves when the invite cannot be used any more. Throws ApiError `unknown-invite` or `invite-used`. */
  async revoke(invite: string, timeoutMs: number): Promise<void> {
    const { outcome } = await this.#options.consensus.run(
      { type: 'end-invite', invite, how: 'revoked' },
      what,
      timeoutMs,
    );
    if (outcome.type !== 'no-effect') return;
    if (outcome.reason !== 'invite-used') throw new ApiError('unknown-invite', 'This invite does not exist any more.');
    throw new ApiError(
      'invite-used',
      'This invite has already been used. Remove the laptop if it should not be in the cluster.',
    );
  }

  // Calls of the network, for laptops with an invite

  find(inviteId: Uint8Array): { readonly clusterId: string; readonly publicKey: Uint8Array } | null {
    const invite = this.#options.notes.invite(Buffer.from(inviteId).toString('hex'));
    return invite === null ? null : { clusterId: this.#options.clusterId, publicKey: invite.publicKey };
  }

  async admit(
    inviteId: Uint8Array,
    {
      peer,
      name,
      addresses,
    }: { readonly peer: MemberId; readonly name: string; readonly addresses: readonly string[] },
  ): Promise<Approval | Refusal> {
    const { consensus, approvals } = this.#options;
    try {
      await consensus.read(stepTimeoutMs);
      const refusal = await this.#claim(Buffer.from(inviteId).toString('hex'), peer);
      if (refusal !== null) return { type: 'refused', reason: refusal };
      const answer = await approvals.admitInvited(
        { peer, name, addresses, isRepair: false, code: null },
        stepTimeoutMs,
      );
      return answer.type === 'approved' ? answer : { type: 'refused', reason: 'busy' };
    } catch (error) {
      // The claim remains. The newcomer asks again, here or at another member, and the admission continues.
      if (error instanceof ApiError) return { type: 'refused', reason: reasonOf(error) };
      console.error('raftpad: a fault prevented an admission by invite:', error);
      return { type: 'refused', reason: 'busy' };
    }
  }

  /** Reserves the invite for this newcomer. Returns why that is not possible, or null. */
  async #claim(id: string, newcomer: MemberId): Promise<InviteRefusal | null> {
    const invite = this.#options.notes.invite(id);
    if (invite === null) return 'expired';
    const { configuration } = this.#options.consensus.status();
    // The newcomer may not have received its answer, so a learner may ask again. A laptop that was removed, or that already
    // had a vote, cannot return with its old invite.
    const { state } = invite;
    if (state.type === 'used' && state.member === newcomer && configuration.learners.includes(newcomer)) return null;
    if (isOpen(invite) && this.#leftMs(invite) <= 0) return 'expired';
    const members = [...configuration.voters, ...configuration.learners];
    if (state.type === 'open' && members.length >= limits.members && !members.includes(newcomer)) return 'cluster-full';
    const { outcome } = await this.#options.consensus.run(
      { type: 'claim-invite', invite: id, newcomer },
      what,
      stepTimeoutMs,
    );
    if (outcome.type !== 'no-effect') return null;
    if (outcome.reason === 'invite-used') return 'used';
    return outcome.reason === 'invite-revoked' ? 'revoked' : 'expired';
  }

  // Expiry

  #leftMs({ id, durationMs }: Invite): number {
    const received = this.#received.get(id);
    if (received === undefined) return durationMs;
    const awakeMs = performance.now() - received.awakeMs;
    // The uptime includes sleep, but some systems round it to seconds.
    const upMs = uptimeMs() - received.uptimeMs - 1_000;
    return durationMs - Math.max(awakeMs, upMs);
  }

  /** Every member ends expired invites in the log. Otherwise a restart of one member would prolong them there. */
  #expireLater(open: readonly Invite[], soonestMs = 0): void {
    this.stop();
    if (open.length === 0) return;
    const nextMs = Math.min(...open.map((invite) => this.#leftMs(invite)));
    this.#timer = setTimeout(() => this.#expire(), Math.max(soonestMs, nextMs)).unref();
  }

  #expire(): void {
    const open = this.#options.notes.invites().filter(isOpen);
    for (const { id: invite } of open.filter((each) => this.#leftMs(each) <= 0)) {
      // This fails without a majority, and is retried. No member accepts the invite meanwhile.
      this.#options.consensus
        .run({ type: 'end-invite', invite, how: 'expired' }, what, stepTimeoutMs)
        .catch(() => undefined);
    }
    this.#expireLater(open, retryMs);
  }
}

const uptimeMs = (): number => os.uptime() * 1_000;

function reasonOf(error: ApiError): InviteRefusal {
  if (error.code === 'cluster-full') return 'cluster-full';
  return error.code === 'busy' || error.code === 'too-many-waiting' ? 'busy' : 'no-majority';
}
