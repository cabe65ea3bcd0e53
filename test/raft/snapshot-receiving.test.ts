import { describe, expect, it } from 'vitest';
import { Raft } from '../../src/raft/raft.ts';
import { asLogIndex, asTerm, type SnapshotMetadata } from '../../src/raft/types.ts';
import {
  A,
  B,
  C,
  D,
  TestMember,
  appendRequest,
  configurationOf,
  electionTimeoutMs,
  entry,
  logOf,
  snapshotAt,
  snapshotOffer,
  snapshotReceived,
  timing,
} from './support/test-member.ts';

const abc = configurationOf([A, B, C]);

describe('A follower that is offered a snapshot', () => {
  it('accepts the offer, replaces its log after the transfer, and acknowledges the snapshot once it is durable', () => {
    const follower = new TestMember({ slowDisk: true, log: [1, 1] });
    follower.receive(B, snapshotOffer(3, snapshotAt(20, 2)));
    expect(follower.effectsOf('receive-snapshot')).toMatchObject([{ from: B, session: 5 }]);
    follower.persistAll();
    follower.clear();
    follower.step(snapshotReceived(snapshotAt(20, 2)));
    expect(follower.persists).toMatchObject([{ resetTo: { index: 20 }, entries: [], mustSync: true }]);
    expect(follower.effectsOf('install-snapshot')).toMatchObject([{ snapshot: { index: 20 } }]);
    expect(follower.status).toMatchObject({ commitIndex: 20, appliedIndex: 20, lastIndex: 20, firstIndex: 21 });
    expect(follower.sends(B).map(({ after }) => after)).toEqual([follower.persists[0]!.persistId]);
    expect(follower.sentOf('append-accepted', B)).toMatchObject([{ matchIndex: 20, round: 5 }]);
    follower.receive(B, appendRequest({ term: 3, previous: [20, 2], entries: [entry(21, 3)], leaderCommit: 21 }));
    expect(follower.applied.map(({ entry: { index } }) => index)).toEqual([21]);
  });

  it('informs its driver once for each transfer, even if the offer is repeated', () => {
    const follower = new TestMember();
    follower.receive(B, snapshotOffer(3, snapshotAt(20, 2)));
    follower.receive(B, snapshotOffer(3, snapshotAt(20, 2)));
    follower.receive(B, snapshotOffer(3, snapshotAt(20, 2), 6));
    expect(follower.effectsOf('receive-snapshot').map(({ session }) => session)).toEqual([5, 6]);
  });

  it.each([
    { of: 'another leader', earlier: B, earlierTerm: 3, later: C, laterTerm: 4 },
    { of: 'the same leader in an earlier term', earlier: B, earlierTerm: 3, later: B, laterTerm: 5 },
  ])(
    'does not mistake a late snapshot from $of for the expected one, even if the session numbers match',
    (attempts) => {
      const { earlier, earlierTerm, later, laterTerm } = attempts;
      const follower = new TestMember();
      follower.receive(earlier, snapshotOffer(earlierTerm, snapshotAt(10, 2)));
      follower.receive(later, snapshotOffer(laterTerm, snapshotAt(20, 2)));
      follower.clear();
      follower.step(snapshotReceived(snapshotAt(10, 2), earlier, earlierTerm));
      expect(follower.status.commitIndex, 'a snapshot of committed entries is valid from every leader').toBe(10);
      expect(follower.sentOf('append-accepted'), 'the snapshot does not belong to a round of this term').toEqual([]);
      follower.receive(later, snapshotOffer(laterTerm, snapshotAt(20, 2)));
      expect(follower.effectsOf('receive-snapshot'), 'the current transfer continues').toEqual([]);
      follower.step(snapshotReceived(snapshotAt(20, 2), later, laterTerm));
      expect(follower.sentOf('append-accepted', later)).toMatchObject([{ matchIndex: 20, round: 5, term: laterTerm }]);
      expect(follower.status.commitIndex).toBe(20);
    },
  );

  it('declines it if it has already committed those entries', () => {
    const follower = new TestMember({ log: [1, 1, 1], commitIndex: 3 });
    follower.receive(B, snapshotOffer(3, snapshotAt(2, 1)));
    expect(follower.effectsOf('receive-snapshot')).toEqual([]);
    expect(follower.sentOf('append-accepted', B)).toMatchObject([{ matchIndex: 3 }]);
  });

  it('keeps its log if the log contains the last entry of the snapshot, and commits up to it', () => {
    const follower = new TestMember({ log: [1, 1, 1, 1, 1] });
    follower.receive(B, snapshotOffer(3, snapshotAt(3, 1)));
    expect(follower.status).toMatchObject({ lastIndex: 5, commitIndex: 3 });
    expect(follower.effectsOf('receive-snapshot')).toEqual([]);
  });

  it('drops later entries that conflict with the snapshot', () => {
    const follower = new TestMember({ log: [1, 1, 1, 1, 1] });
    follower.receive(B, snapshotOffer(3, snapshotAt(3, 2)));
    follower.step(snapshotReceived(snapshotAt(3, 2)));
    expect(follower.status).toMatchObject({ lastIndex: 3, commitIndex: 3 });
  });

  it('keeps a newer commit index and configuration', () => {
    const follower = new TestMember({ log: [1, 1, 1, 1, 1], voters: [A, B], commitIndex: 5 });
    follower.step(snapshotReceived(snapshotAt(3, 1)));
    expect(follower.status).toMatchObject({ commitIndex: 5, configuration: { voters: [A, B] } });
    expect(follower.effectsOf('install-snapshot')).toEqual([]);
  });

  it('adopts the configuration of the snapshot, even if this member was not in its old one', () => {
    const newcomer = new TestMember({ self: C, voters: [A, B] });
    newcomer.receive(B, snapshotOffer(3, snapshotAt(20, 2)));
    newcomer.step(snapshotReceived(snapshotAt(20, 2)));
    expect(newcomer.status).toMatchObject({ configuration: abc, configurationIndex: 1 });
  });

  it('accepts appends that start before its compacted entries', () => {
    const follower = new TestMember();
    follower.receive(B, snapshotOffer(3, snapshotAt(20, 2)));
    follower.step(snapshotReceived(snapshotAt(20, 2)));
    follower.clear();
    const entries = [entry(19, 2), entry(20, 2), entry(21, 3)];
    follower.receive(B, appendRequest({ term: 3, previous: [18, 2], entries }));
    expect(follower.sentOf('append-accepted', B)).toMatchObject([{ matchIndex: 21 }]);
    follower.receive(
      B,
      appendRequest({ term: 3, previous: [18, 2], entries: [entry(19, 2), entry(20, 1)].slice(0, 1) }),
    );
    expect(follower.status.lastIndex).toBe(21);
  });

  it.each([
    ['from a future term', snapshotAt(20, 9)],
    ['at index 0', snapshotAt(0, 0)],
    ['without voters', snapshotAt(20, 2, configurationOf([]))],
    ['with a future configuration', { ...snapshotAt(20, 2), configurationIndex: asLogIndex(21) }],
  ])('ignores an offer %s', (_, snapshot) => {
    const follower = new TestMember();
    follower.receive(B, snapshotOffer(3, snapshot));
    expect(follower.rejections.length).toBe(1);
  });
});

describe('A restarted member', () => {
  const restart = (snapshot: SnapshotMetadata, entries: ReturnType<typeof logOf>) => {
    const hardState = { epoch: 0, term: asTerm(3), votedFor: null, commitIndex: asLogIndex(0) };
    const restored = { hardState, snapshot, entries };
    return new Raft({ self: A, random: () => 0.5, timing, restored, now: 0 });
  };
  const log = logOf([1, 1, 1, 2, 2, 3], abc);

  it.each([
    ['the log was not compacted after the snapshot', log, 6, 1],
    ['the log was compacted with trailing entries', log.slice(2), 6, 4],
    ['the log was compacted up to the snapshot', log.slice(5), 6, 6],
    ['the log ends before the snapshot', log.slice(0, 3), 5, 6],
    ['there is no log', [], 5, 6],
    ['the log conflicts with the snapshot', logOf([1, 1, 1, 1, 1, 1], abc), 5, 6],
  ] as const)('continues after the snapshot if %s', (_, entries, lastIndex, firstIndex) => {
    const raft = restart(snapshotAt(5, 2), [...entries]);
    expect(raft.status()).toMatchObject({ lastIndex, firstIndex, commitIndex: 5, appliedIndex: 5, configuration: abc });
    const { effects } = raft.step({ type: 'tick' }, 0);
    const resets = effects.flatMap((effect) => (effect.type === 'persist' ? [effect.resetTo?.index ?? null] : []));
    expect(resets, 'a log that does not fit is also deleted on disk').toEqual(lastIndex === 5 ? [5] : []);
  });

  it('fails to start if there is a gap between its snapshot and its log', () => {
    expect(() => restart(snapshotAt(3, 1), log.slice(5))).toThrow('no entries are missing after the snapshot');
  });
});

describe('A received snapshot', () => {
  it.each(['candidate', 'leader'] as const)('does not replace the log of a %s', (role) => {
    const member = role === 'leader' ? TestMember.leader() : new TestMember();
    if (role === 'candidate') member.campaign();
    const { lastIndex } = member.status;
    member.step(snapshotReceived(snapshotAt(20, 1)));
    expect(member.status).toMatchObject({ role, lastIndex, snapshotIndex: 0 });
    expect(member.effectsOf('install-snapshot')).toEqual([]);
  });

  it('is installed even if the leader changed, but is not acknowledged', () => {
    const follower = new TestMember();
    follower.receive(B, snapshotOffer(3, snapshotAt(20, 2)));
    follower.receive(C, appendRequest({ term: 4, previous: [1, 1] }));
    follower.clear();
    follower.step(snapshotReceived(snapshotAt(20, 2)));
    expect(follower.status).toMatchObject({ commitIndex: 20, leader: C });
    expect(follower.sent()).toEqual([]);
    follower.receive(C, appendRequest({ term: 4, previous: [20, 2], entries: [entry(21, 4)], leaderCommit: 21 }));
    expect(follower.status.commitIndex).toBe(21);
  });

  it('is dropped if the log has caught up without it', () => {
    const follower = new TestMember();
    follower.receive(B, snapshotOffer(3, snapshotAt(3, 1)));
    const entries = [entry(2, 1), entry(3, 1), entry(4, 3)];
    follower.receive(B, appendRequest({ term: 3, previous: [1, 1], entries, leaderCommit: 4 }));
    follower.clear();
    follower.step(snapshotReceived(snapshotAt(3, 1)));
    expect(follower.status).toMatchObject({ commitIndex: 4, lastIndex: 4, snapshotIndex: 0 });
    expect(follower.effectsOf('install-snapshot')).toEqual([]);
  });

  it('leaves matching later entries in the log, uncommitted', () => {
    const follower = new TestMember();
    follower.receive(B, snapshotOffer(3, snapshotAt(3, 1)));
    const entries = [entry(2, 1), entry(3, 1), entry(4, 3)];
    follower.receive(B, appendRequest({ term: 3, previous: [1, 1], entries }));
    follower.clear();
    follower.step(snapshotReceived(snapshotAt(3, 1)));
    expect(follower.status).toMatchObject({ commitIndex: 3, lastIndex: 4, snapshotIndex: 0 });
    expect(follower.applied.map(({ entry: { index } }) => index)).toEqual([1, 2, 3]);
    expect(follower.sentOf('append-accepted', B)).toMatchObject([{ matchIndex: 3 }]);
  });

  it.each([
    ['lets its receiver campaign if it is listed as a voter', configurationOf([A, B, C]), true],
    ['stops a former voter from campaigning if it is listed as a learner', configurationOf([B, C], [A]), false],
    [
      'lets its receiver campaign if it is listed only as an outgoing voter',
      { ...configurationOf([B, C, D]), votersOutgoing: [A, B, C] },
      true,
    ],
    ['stops its receiver from campaigning if it is not listed', configurationOf([B, C]), false],
  ])('%s', (_, configuration, campaigns) => {
    const member = new TestMember(campaigns ? { voters: [B], learners: [A] } : {});
    member.receive(B, snapshotOffer(3, snapshotAt(20, 2, configuration)));
    member.step(snapshotReceived(snapshotAt(20, 2, configuration)));
    expect(member.status.configuration).toEqual(configuration);
    member.clear();
    member.pass(2 * electionTimeoutMs);
    expect(member.sentOf('pre-vote-request').length > 0).toBe(campaigns);
  });
});
