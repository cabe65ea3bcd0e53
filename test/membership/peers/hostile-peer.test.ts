import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { PrivateKey } from '@libp2p/interface';
import { multiaddr } from '@multiformats/multiaddr';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { commitmentTo } from '../../../src/network/join/verification-code.ts';
import { encodeJoinAsk, encodeJoinReveal } from '../../../src/network/codec/frame-codec.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import type { PeerFrame } from '../../../src/network/types.ts';
import { asEventId, asLogIndex, asMemberId, asTerm } from '../../../src/raft/types.ts';
import { newKey } from '../../network/support/apps.ts';
import { HostilePeer } from '../../network/support/hostile-peer.ts';
import { addressOf, idOf, Laptops, leaderOf, type MemberProcess } from '../../support/members/harness.ts';

const maxExtraBytes = 50 * 1024 * 1024;

/** No attack by a peer may crash a member, use much memory, change the leader or write into the log. */
describe('hostile peers', { tags: 'linux' }, () => {
  let laptops: Laptops;
  let members: MemberProcess[];
  let clusterId: string;
  let leader: MemberProcess;

  beforeAll(async () => {
    laptops = new Laptops();
    members = await laptops.cluster('Ana', 'Bo', 'Chen');
    leader = await leaderOf(members);
    clusterId = leader.status.cluster?.id ?? '';
    // New members write their names to the log. Once these notes have committed, so have the names, and the log stops
    // growing.
    await Promise.all(members.map((member) => member.call('notes.create', { title: 'Field trip' })));
  });
  afterAll(() => laptops.close());

  /** Returns the state of each member when all have applied the same entries. */
  async function memberStates(): Promise<readonly MemberState[]> {
    const { appliedIndex } = (await leader.call('status', {})).cluster!;
    return await Promise.all(
      members.map(async (member) => {
        await member.until(
          'it is up to date',
          ({ cluster }) => cluster !== null && cluster.appliedIndex >= appliedIndex,
        );
        await member.now();
        return stateOf(member);
      }),
    );
  }

  /**
   * Checks that `attack` has no effect. A busy machine can lose its leader anyway, so the attack is repeated if the
   * term changes: a real effect would show up every time.
   */
  async function expectNoEffect(attack: () => Promise<unknown>): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      leader = await leaderOf(members);
      const before = await memberStates();
      for (const { child } of members) resetPeak(child.pid);
      await attack();
      for (const member of members) expect(member.child.exitCode, member.output).toBeNull();
      leader = await leaderOf(members);
      const after = await memberStates();
      if (attempt < 3 && after.some(({ raft }, at) => raft.term !== before[at]!.raft.term)) continue;
      expect(after.map(({ raft }) => raft)).toEqual(before.map(({ raft }) => raft));
      const extraBytes = after.map(({ memory }, at) => memory.peakBytes - before[at]!.memory.residentBytes);
      console.log(
        `extra memory at its peak: ${extraBytes.map((bytes) => (bytes / 2 ** 20).toFixed(1)).join(', ')} MiB`,
      );
      expect(Math.max(...extraBytes), 'extra memory').toBeLessThan(maxExtraBytes);
      return;
    }
  }
  const attackAsPeer = (attack: (mallory: HostilePeer) => Promise<unknown>): Promise<void> =>
    expectNoEffect(async () => {
      const mallory = await HostilePeer.start();
      try {
        await attack(mallory);
      } finally {
        await mallory.stop();
      }
    });
  const eachMember = (attack: (address: string) => Promise<unknown>): Promise<unknown> =>
    Promise.all(members.map((member) => attack(addressOf(member))));
  const noRequests = (): Promise<unknown> =>
    Promise.all(members.map((member) => member.until('nobody asks', ({ joinRequests }) => joinRequests.length === 0)));

  it('a replayed join request is rejected, because it is bound to its sender', async () => {
    const dana = await HostilePeer.start();
    const recorded: Uint8Array[] = [];
    const asked = dana.ask(addressOf(leader), clusterId, recorded);
    const via = leader;
    await via.until('Dana asks', ({ joinRequests }) => joinRequests.length === 1);
    const code = via.status.joinRequests[0]?.code;
    await attackAsPeer(async (mallory) => {
      expect(await mallory.replay(addressOf(via), recorded)).toBe('closed');
      expect((await via.now()).joinRequests.map(({ member }) => member)).toEqual([dana.self]);
    });
    await via.call('refuse', { member: dana.self });
    expect(await asked).toMatchObject({ type: 'refused' });
    await noRequests();
    // Dana may replay her own request. The member's part of the exchange is new, so the digits differ.
    const again = dana.replay(addressOf(via), recorded);
    const { joinRequests } = await via.until('Dana asks again', (status) => status.joinRequests.length === 1);
    expect(joinRequests[0]?.code).not.toBe(code);
    await via.call('refuse', { member: dana.self });
    expect(await again).toMatchObject({ type: 'refused' });
    await dana.stop();
    await noRequests();
  });

  it('two simultaneous join requests from one peer count as one', async () => {
    await attackAsPeer(async (mallory) => {
      const via = leader;
      const asks = [mallory.ask(addressOf(via), clusterId), mallory.ask(addressOf(via), clusterId)];
      expect(await Promise.race(asks)).toEqual({ type: 'unavailable', reason: 'busy' });
      await via.until('one asks', ({ joinRequests }) => joinRequests.length === 1);
    });
    await noRequests();
  });

  it('ten thousand join requests from one peer count as one', async () => {
    await attackAsPeer((mallory) => mallory.flood(addressOf(leader), clusterId, 10_000, 400));
    await noRequests();
  });

  it('only six of twelve new identities can ask to join at the same time', async () => {
    await expectNoEffect(async () => {
      const crowd = await Promise.all(Array.from({ length: 12 }, () => HostilePeer.start()));
      const via = members.find((member) => member !== leader)!;
      const asks = crowd.map((each) => each.ask(addressOf(via), clusterId));
      await via.until('they ask', ({ joinRequests }) => joinRequests.length === 6);
      const types = new Set<string>();
      let answered = 0;
      for (const asked of asks) {
        void asked.then((answer) => {
          answered += 1;
          types.add(answer === 'closed' ? answer : answer.type);
        });
      }
      for (let waited = 0; answered < 6 && waited < 30_000; waited += 20) await delay(20);
      expect(answered).toBe(6);
      expect([...types]).toEqual(['unavailable']);
      await Promise.all(crowd.map((each) => each.stop()));
      await noRequests();
    });
  });

  it('oversized frames, slow frames and idle streams are cut off', async () => {
    const every = Object.values(protocols);
    await attackAsPeer((mallory) =>
      eachMember(async (address) => {
        for (const protocol of every) {
          await mallory.sendHuge(address, protocol, networkLimits.publicFrameBytes);
          await mallory.sendHuge(address, protocol, 2 ** 32 - 1);
        }
        await Promise.all(every.map((protocol) => mallory.sendSlowly(address, protocol, 1_500)));
        await Promise.all(every.map((protocol) => mallory.sitIn(address, protocol, 500)));
      }),
    );
  });

  it('a peer cannot claim to be a member, because each connection proves its identity', async () => {
    const own = privateKeyFromProtobuf(await newKey());
    if (own.type !== 'Ed25519') throw new Error('not an Ed25519 key');
    // Mallory presents Ana's public key, which is no secret, but has to sign with another private key.
    const [ana, bo] = members as [MemberProcess, MemberProcess];
    const anas = (await HostilePeer.start()).libp2p;
    const connection = await anas.dial(multiaddr(addressOf(ana)));
    const { publicKey } = connection.remotePeer;
    await anas.stop();
    const stolen = { ...own, type: own.type, publicKey, raw: own.raw, sign: own.sign.bind(own) } as PrivateKey;
    const mallory = await HostilePeer.withKey(stolen);
    expect(mallory.self).toBe(idOf(ana));
    await expect(mallory.hello(addressOf(bo))).rejects.toThrow();
    await mallory.stop();
    // A message may contain Ana's name. Only the identity of the connection counts.
    await attackAsPeer(async (other) => {
      expect((await other.hello(addressOf(bo), ana.status.self.addresses)).membership).toEqual({ type: 'stranger' });
      expect(await other.openRaft(addressOf(bo))).toBeNull();
      const parties = { clusterId, asker: asMemberId(idOf(ana)), member: asMemberId(idOf(bo)) };
      const nonce = new Uint8Array(32);
      const commitment = commitmentTo(nonce, 'asker', parties);
      const ask = encodeJoinAsk({ clusterId, name: 'Ana', addresses: [], isRepair: false, commitment });
      expect(await other.replay(addressOf(bo), [ask, encodeJoinReveal(nonce)])).toBe('closed');
      const repair = encodeJoinAsk({ clusterId, name: 'Ana', addresses: [], isRepair: true, commitment: null });
      expect(await other.replay(addressOf(bo), [repair])).toMatchObject({ type: 'removed' });
    });
  });

  it('members ignore a peer that they have removed', async () => {
    const mallory = await HostilePeer.start(members.map(idOf));
    const asked = mallory.ask(addressOf(leader), clusterId);
    await leader.until('it asks', ({ joinRequests }) => joinRequests.some(({ member }) => member === mallory.self));
    await leader.call('approve', { members: [mallory.self] });
    expect(await asked).toMatchObject({ type: 'approved' });
    const streams = await Promise.all(
      members.map(async (member) => {
        await member.until('the peer is a member', ({ cluster }) => cluster?.members.length === 4);
        await mallory.hello(addressOf(member));
        return await mallory.openRaft(addressOf(member));
      }),
    );
    const remover = leader;
    await remover.call('remove', { members: [mallory.self] });
    await Promise.all(
      members.map((member) => member.until('the peer is removed', ({ cluster }) => cluster?.members.length === 3)),
    );

    const header = { epoch: 0, event: asEventId(1), term: asTerm(1_000) };
    const last = { lastLogIndex: asLogIndex(1_000), lastLogTerm: asTerm(999) };
    const zero = asLogIndex(0);
    const frames: readonly PeerFrame[] = [
      { type: 'raft', message: { type: 'vote-request', ...header, ...last } },
      { type: 'raft', message: { type: 'pre-vote-request', ...header, ...last } },
      { type: 'raft', message: { type: 'append-accepted', ...header, matchIndex: zero, round: 1 } },
      { type: 'raft', message: { type: 'timeout-now', ...header, successor: mallory.self } },
      {
        type: 'raft',
        message: { type: 'propose', ...header, commands: [{ sequence: 1 as never, payload: new Uint8Array(100) }] },
      },
      { type: 'membership', configurationIndex: asLogIndex(10_000), members: [] },
      { type: 'join-withdrawn', peer: mallory.self },
    ];
    await expectNoEffect(async () => {
      for (let round = 0; round < 200; round += 1) {
        for (const stream of streams) if (stream !== null) for (const frame of frames) mallory.sendFrame(stream, frame);
        if (round % 20 === 0) await delay(10);
      }
      // A hello gets the removal notice in reply, and everything else is rejected. The first hello can fail while the
      // old connection is closing.
      for (const member of members) {
        const { membership } = await vi.waitFor(() => mallory.hello(addressOf(member)), {
          timeout: 45_000,
          interval: 1_500,
        });
        expect(membership).toMatchObject({ type: 'removed', by: idOf(remover) });
        expect(await mallory.openRaft(addressOf(member))).toBeNull();
      }
    });
    await mallory.stop();
    expect(leader.status.cluster?.members).toHaveLength(3);
  });
});

interface MemberState {
  readonly raft: {
    readonly term: number | undefined;
    readonly leader: string | null | undefined;
    readonly lastIndex: number | undefined;
    readonly members: number | undefined;
  };
  /** `peakBytes` is the highest value since `resetPeak`. */
  readonly memory: { readonly residentBytes: number; readonly peakBytes: number };
}

function stateOf({ status: { cluster }, child }: MemberProcess): MemberState {
  return {
    raft: {
      term: cluster?.term,
      leader: cluster?.leader,
      lastIndex: cluster?.lastIndex,
      members: cluster?.members.length,
    },
    memory: { residentBytes: memoryOf(child.pid, 'VmRSS'), peakBytes: memoryOf(child.pid, 'VmHWM') },
  };
}

function memoryOf(pid: number | undefined, what: 'VmRSS' | 'VmHWM'): number {
  const [, kilobytes] =
    new RegExp(`^${what}:\\s+(\\d+) kB$`, 'm').exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
  return Number(kilobytes) * 1024;
}

/** Resets the highest memory use that the system has recorded. */
function resetPeak(pid: number | undefined): void {
  writeFileSync(`/proc/${pid}/clear_refs`, '5');
}
