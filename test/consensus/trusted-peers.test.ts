import { describe, expect, it } from 'vitest';
import { TrustedPeers } from '../../src/consensus/trusted-peers.ts';
import { asLogIndex, asMemberId, type Configuration } from '../../src/raft/types.ts';

const [ana, bo, chen, dana, emil] = ['Ana', 'Bo', 'Chen', 'Dana', 'Emil'].map(asMemberId) as never[] as [
  never,
  never,
  never,
  never,
  never,
];
const removal = { type: 'removed', by: 'Bo', atMs: 1, index: asLogIndex(5) } as const;
const configurationOf = (...voters: readonly never[]): Configuration => ({
  voters,
  votersOutgoing: [],
  learners: [],
  demoted: [],
});
const introduction = (configurationIndex: number, ...members: readonly never[]) => ({
  configurationIndex,
  members: members.map((member) => ({ member, name: String(member), addresses: [] })),
});

describe('trusted peers', () => {
  it('only the members of the configuration are trusted', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo), asLogIndex(3));
    expect(trusted.membershipOf(bo)).toEqual({ type: 'member' });
    expect(trusted.membershipOf(chen)).toEqual({ type: 'stranger' });
    expect([...trusted.peers().keys()]).toEqual([bo]);
  });

  it('an added member counts as admitted when its configuration is committed, or when it has a vote', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo), asLogIndex(3));
    trusted.committed(configurationOf(ana, bo), asLogIndex(3));
    trusted.configured({ ...configurationOf(ana, bo), learners: [chen] }, asLogIndex(5));
    expect([bo, chen, dana].map((member) => trusted.isIn(member))).toEqual([true, false, false]);
    trusted.committed({ ...configurationOf(ana, bo), learners: [chen] }, asLogIndex(5));
    expect(trusted.isIn(chen)).toBe(true);
    trusted.configured({ ...configurationOf(ana, bo, dana), votersOutgoing: [ana, bo] }, asLogIndex(7));
    expect(trusted.isIn(dana)).toBe(true);
  });

  it('a removed member is trusted until its removal is committed, so that it can learn of it', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo, chen), asLogIndex(3));
    trusted.committed(configurationOf(ana, bo, chen), asLogIndex(3));
    trusted.configured(configurationOf(ana, bo), asLogIndex(5));
    expect(trusted.membershipOf(chen)).toEqual({ type: 'member' });
    trusted.committed(configurationOf(ana, bo), asLogIndex(5));
    trusted.removed(chen, { type: 'removed', by: 'Bo', atMs: 1, index: asLogIndex(5) });
    expect(trusted.membershipOf(chen)).toMatchObject({ type: 'removed', by: 'Bo' });
    expect([...trusted.peers().keys()]).toEqual([bo]);
  });

  it('a member can introduce a new leader to a laptop that was away, until its log has caught up', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo), asLogIndex(3));
    expect(trusted.introduced(introduction(9, ana, bo, dana))).toBe(true);
    trusted.led(dana);
    expect(trusted.membershipOf(dana)).toEqual({ type: 'member' });
    trusted.configured(configurationOf(ana, bo), asLogIndex(9));
    trusted.committed(configurationOf(ana, bo), asLogIndex(9));
    expect(trusted.membershipOf(dana)).toEqual({ type: 'stranger' });
  });

  it('a returning laptop keeps trusting its leader while it replays their earlier memberships', () => {
    const trusted = new TrustedPeers(ana, introduction(9, ana, bo, chen));
    const replay = (index: number, ...members: readonly never[]): void => {
      trusted.committed(configurationOf(...members), asLogIndex(index));
      trusted.configured(configurationOf(...members), asLogIndex(index));
    };
    trusted.led(chen);
    replay(3, ana, bo, chen);
    replay(5, bo);
    expect(trusted.membershipOf(chen)).toEqual({ type: 'member' });
    replay(9, ana, bo, chen);
    expect([trusted.isBehind, trusted.isIntroduced(chen)]).toEqual([false, false]);
  });

  it('a newcomer keeps trusting its leader while it replays an earlier removal of that leader', () => {
    const trusted = new TrustedPeers(ana, introduction(9, ana, bo, chen));
    trusted.led(chen);
    trusted.configured(configurationOf(bo), removal.index);
    trusted.committed(configurationOf(bo), removal.index);
    trusted.removed(chen, removal);
    expect(trusted.membershipOf(chen)).toEqual({ type: 'member' });
    trusted.removed(chen, { ...removal, index: asLogIndex(12) });
    expect(trusted.membershipOf(chen).type).toBe('removed');
  });

  it('an introduction with an older configuration is ignored', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo), asLogIndex(9));
    trusted.committed(configurationOf(ana, bo), asLogIndex(9));
    expect(trusted.introduced(introduction(5, ana, bo, dana))).toBe(false);
    expect(trusted.membershipOf(dana)).toEqual({ type: 'stranger' });
  });

  it('introductions are ignored while the log is up to date, and earlier ones are forgotten', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo), asLogIndex(3));
    trusted.introduced(introduction(2 ** 48, chen));
    expect(trusted.led(bo)).toBe(true);
    expect(trusted.membershipOf(chen)).toEqual({ type: 'stranger' });
    expect(trusted.introduced(introduction(2 ** 48, chen))).toBe(false);
    trusted.led(null);
    expect(trusted.membershipOf(chen)).toEqual({ type: 'stranger' });
  });

  it('a removed member cannot be introduced, even if the log is behind', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo, chen), asLogIndex(3));
    trusted.introduced(introduction(9, chen, dana));
    trusted.removed(dana, removal);
    trusted.configured(configurationOf(ana, bo), asLogIndex(5));
    trusted.removed(chen, removal);
    expect([chen, dana].map((member) => trusted.membershipOf(member).type)).toEqual(['removed', 'removed']);
  });
});

describe('reports that this laptop was removed', () => {
  it('a majority of the other voters must report the removal', () => {
    const trusted = new TrustedPeers(ana, null);
    trusted.configured(configurationOf(ana, bo, chen, dana), asLogIndex(3));
    trusted.committed(configurationOf(ana, bo, chen, dana), asLogIndex(3));
    const says = (witness: never): boolean => trusted.isRemovedAccordingTo(witness, 2 ** 40);
    expect([bo, bo, emil, chen].map(says)).toEqual([false, false, false, true]);
  });

  it('a newcomer without a log relies on the members listed in its approval', () => {
    const trusted = new TrustedPeers(ana, introduction(8, ana, bo, chen));
    expect(trusted.isRemovedAccordingTo(bo, 9)).toBe(false);
    expect(trusted.isRemovedAccordingTo(chen, 9)).toBe(true);
  });

  it('reports about a removal before the last admission are ignored', () => {
    const back = new TrustedPeers(ana, introduction(8, ana, bo));
    expect(back.isRemovedAccordingTo(bo, 6)).toBe(false);
    expect(back.isRemovedAccordingTo(bo, 8)).toBe(false);
  });
});
