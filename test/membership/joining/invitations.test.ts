import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { InviteAges } from '../../../src/membership/joining/invite-ages.ts';
import { Invitations } from '../../../src/membership/joining/invitations.ts';
import { readInvitation } from '../../../src/lifecycle/joining/join-by-invite.ts';
import { inviteIdOf, inviteKey } from '../../../src/network/invite/invite-proof.ts';
import type { JoinAnswer } from '../../../src/network/types.ts';
import type { Invite } from '../../../src/notes/state/invite-table.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import type { Command } from '../../../src/notes/types.ts';
import { asLogIndex, asMemberId, asTerm, type MemberId, type RaftStatus } from '../../../src/raft/types.ts';
import { ApiError } from '../../../src/rpc/errors.ts';
import { newKey } from '../../network/support/apps.ts';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import { peerIdFromPrivateKey } from '@libp2p/peer-id';
import { systemClock } from '../../../src/system/clock.ts';
import { systemRandomness } from '../../../src/system/randomness.ts';

const clusterId = 'aa'.repeat(16);
const bo = asMemberId('12D3KooWBo');
const chen = asMemberId('12D3KooWChen');
const timeoutMs = 1_000;

/** A cluster whose log applies each command at once. */
class FakeCluster {
  notes = new NotesState();
  readonly admitted: MemberId[] = [];
  readonly voters: MemberId[];
  readonly self: MemberId;
  readonly learners: MemberId[] = [];
  /** Runs before the next command, to simulate another member winning a race. */
  before: (() => Promise<void>) | null = null;
  admission: ((peer: MemberId) => Promise<JoinAnswer>) | null = null;
  readonly #members: Invitations[] = [];
  #index = 0;

  constructor(self: MemberId) {
    this.self = self;
    this.voters = [self];
  }

  invites(self = this.self): Invitations {
    const options: ConstructorParameters<typeof Invitations>[0] = {
      clock: systemClock,
      random: systemRandomness,
      clusterId,
      notes: this.notes,
      ages: new InviteAges(systemClock, this.notes, { saved: null, save: () => Promise.resolve() }),
      network: { self },
      directory: {
        clusterName: 'Field team',
        nameOf: (member) => `name of ${member}`,
        contactsForInvite: () =>
          [...this.voters, ...this.learners].map((member) => ({ member, name: 'x', addresses: [] })),
      },
      connected: { has: () => true },
      consensus: {
        status: () => {
          const configuration = { voters: this.voters, learners: this.learners, votersOutgoing: [], demoted: [] };
          return { configuration } as unknown as RaftStatus;
        },
        change: () => Promise.resolve(),
        read: () => Promise.resolve(),
        run: async (command) => {
          const { before } = this;
          this.before = null;
          await before?.();
          this.#index += 1;
          const { outcome } = this.notes.apply(command as Command, { index: this.#index, member: self });
          for (const member of this.#members) member.changed();
          return { index: this.#index, outcome };
        },
      },
      approvals: {
        admitInvited: ({ peer }) => this.admission?.(peer) ?? Promise.resolve(this.admit(peer)),
        hasRoomFor: () => true,
      },
      guests: {
        find: () => undefined,
        of: () => [],
        invitesUsedBy: () => [],
        remove: () => Promise.resolve({ removed: [], staying: [] }),
      },
      removals: { excludes: () => false },
    };
    const invites = new Invitations(options);
    this.#members.push(invites);
    onTestFinished(() => invites.stop());
    return invites;
  }

  admit(peer: MemberId): JoinAnswer {
    this.admitted.push(peer);
    this.learners.push(peer);
    this.notes.configured([...this.voters, ...this.learners]);
    const approved = { type: 'approved', clusterId, clusterName: 'Field team', members: [] } as const;
    return { ...approved, configurationIndex: asLogIndex(1), term: asTerm(1), epoch: 0 };
  }

  list(): readonly Invite[] {
    return this.notes.invites();
  }
}

const newcomer = (peer: MemberId) => ({ peer, name: 'Newcomer', addresses: [] });
async function idOf(link: string): Promise<Uint8Array> {
  const { secret, inviter } = readInvitation(link);
  return inviteIdOf((await inviteKey(secret, clusterId, inviter.member)).publicKey.raw);
}

describe('Invitations', () => {
  let cluster: FakeCluster;
  let invites: Invitations;
  beforeEach(async () => {
    const self = peerIdFromPrivateKey(privateKeyFromProtobuf(await newKey())).toString();
    cluster = new FakeCluster(asMemberId(self));
    invites = cluster.invites();
  });
  afterEach(() => {
    vi.useRealTimers();
  });

  it('the log does not contain the secret of an invite', async () => {
    const { link } = await invites.create(60_000, timeoutMs);
    const { secret } = readInvitation(link);
    const kept = Buffer.concat([...cluster.notes.capture().chunks()]);
    expect(kept.includes(Buffer.from(secret))).toBe(false);
  });

  it('if two members accept an invite at the same time, the log decides which newcomer is admitted', async () => {
    const { link } = await invites.create(60_000, timeoutMs);
    const id = await idOf(link);
    // The other member writes its claim after this member has read the invite.
    cluster.before = async () => void (await cluster.invites(bo).admit(id, newcomer(chen)));
    expect(await invites.admit(id, newcomer(bo))).toEqual({ type: 'refused', reason: 'used' });
    expect(cluster.admitted).toEqual([chen]);
  });

  it('after an interruption, only the newcomer that claimed an invite can continue with it', async () => {
    const { link } = await invites.create(60_000, timeoutMs);
    const id = await idOf(link);
    cluster.admission = () => Promise.reject(new ApiError('no-majority', 'too few'));
    expect(await invites.admit(id, newcomer(bo))).toEqual({ type: 'refused', reason: 'no-majority' });
    cluster.admission = null;
    expect(await invites.admit(id, newcomer(chen))).toEqual({ type: 'refused', reason: 'used' });
    expect(await cluster.invites(chen).admit(id, newcomer(bo))).toMatchObject({ type: 'approved' });
    expect(cluster.admitted).toEqual([bo]);
  });

  it('a newcomer that missed its approval can get it again until it becomes a voter', async () => {
    const id = await idOf((await invites.create(60_000, timeoutMs)).link);
    await invites.admit(id, newcomer(bo));
    expect(cluster.list()[0]?.state).toEqual({ type: 'used', member: bo });
    expect(await invites.admit(id, newcomer(bo))).toMatchObject({ type: 'approved' });
    // A voter has received the log, and the others rely on its vote.
    cluster.voters.push(...cluster.learners.splice(0));
    expect(await invites.admit(id, newcomer(bo))).toEqual({ type: 'refused', reason: 'used' });
  });

  it('a claimed invite is used when its newcomer is admitted, even if the admitting member stops', async () => {
    const id = await idOf((await invites.create(60_000, timeoutMs)).link);
    cluster.admission = (peer) => {
      cluster.admit(peer);
      return Promise.reject(new ApiError('timeout', 'it stopped'));
    };
    await invites.admit(id, newcomer(bo));
    expect(cluster.list()[0]?.state.type).toBe('used');
    cluster.learners.pop(); // removed again
    expect(await invites.admit(id, newcomer(bo))).toEqual({ type: 'refused', reason: 'used' });
  });

  it('any member can revoke an invite, and an unknown invite is an error', async () => {
    const { invite } = await invites.create(60_000, timeoutMs);
    await cluster.invites(bo).revoke(invite, timeoutMs);
    expect(cluster.list().map(({ state }) => state)).toEqual([{ type: 'revoked', member: bo }]);
    await expect(invites.revoke('ab'.repeat(16), timeoutMs)).rejects.toMatchObject({ code: 'unknown-invite' });
  });

  it('the invites of a removed member are revoked, because it could return with them', async () => {
    const { invite } = await cluster.invites(bo).create(60_000, timeoutMs);
    cluster.notes.configured([...cluster.voters, bo]);
    cluster.notes.configured(cluster.voters);
    expect(cluster.list()).toMatchObject([{ state: { type: 'revoked', member: bo } }]);
    const answer = await invites.admit(Buffer.from(invite, 'hex'), newcomer(chen));
    expect(answer).toEqual({ type: 'refused', reason: 'revoked' });
  });

  it('an invite lasts for its duration, even if clocks change', async () => {
    vi.useFakeTimers({ toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout'] });
    const id = await idOf((await invites.create(3_600_000, timeoutMs)).link);
    vi.setSystemTime(Date.now() + 86_400_000);
    expect(await invites.admit(id, newcomer(chen))).toMatchObject({ type: 'approved' });
    const second = await idOf((await invites.create(3_600_000, timeoutMs)).link);
    vi.setSystemTime(Date.now() - 172_800_000);
    await vi.advanceTimersByTimeAsync(3_599_000);
    expect(invites.lines()[0]?.state).toBe('open');
    await vi.advanceTimersByTimeAsync(2_000);
    expect(await invites.admit(second, newcomer(bo))).toEqual({ type: 'refused', reason: 'expired' });
    expect(invites.find(second)).not.toBeNull();
  });

  it("an invite's expiry is logged on time, even if its timer fires slightly early", async () => {
    vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
    await invites.create(1_000, timeoutMs);
    const now = performance.now.bind(performance);
    vi.spyOn(performance, 'now').mockImplementation(() => now() - 0.5);
    await vi.advanceTimersByTimeAsync(1_010);
    expect(cluster.list().map(({ state }) => state.type)).toEqual(['expired']);
  });

  it('an expired invite stays expired after a restart', async () => {
    vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] });
    const id = await idOf((await invites.create(60_000, timeoutMs)).link);
    await vi.advanceTimersByTimeAsync(61_000);
    cluster.notes = restoreState(cluster.notes.capture().chunks());
    const restarted = cluster.invites();
    restarted.changed();
    expect(await restarted.admit(id, newcomer(bo))).toEqual({ type: 'refused', reason: 'expired' });
  });

  it('a member can have sixteen open invites, and can create another once one is closed', async () => {
    const made: { readonly invite: string }[] = [];
    for (let at = 0; at < 16; at += 1) made.push(await invites.create(60_000, timeoutMs));
    await expect(invites.create(60_000, timeoutMs)).rejects.toThrow('16 invites are open');
    expect((await cluster.invites(bo).create(60_000, timeoutMs)).invite).not.toBe('');
    for (let at = 0; at < 200; at += 1) {
      await invites.revoke(made[at]!.invite, timeoutMs);
      made.push(await invites.create(60_000, timeoutMs));
    }
    expect(cluster.list().length).toBe(200);
    expect(cluster.list().filter(({ state }) => state.type === 'open')).toHaveLength(17);
  });
});
