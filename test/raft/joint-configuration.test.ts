import { describe, expect, it } from 'vitest';
import { TestCluster } from './support/test-cluster.ts';
import { A, B, C, D, E, TestMember, changesOf, electionTimeoutMs, heartbeatMs } from './support/test-member.ts';

/** Creates a leader of A, B and C that replaces B and C by the learners D and E. */
function replacing(): TestMember {
  const leader = TestMember.settledLeader({ learners: [D, E] });
  // The demotion prevents an automatic promotion of D and E.
  leader.requestChange(changesOf('demote', D, E), 7);
  leader.accept(B, 3);
  for (const learner of [D, E]) leader.accept(learner, 3);
  leader.clear();
  leader.requestChange([...changesOf('remove', B, C), ...changesOf('promote', D, E)]);
  return leader;
}

describe('A change to several voters', () => {
  it('starts with a joint configuration, which applies immediately', () => {
    const leader = replacing();
    expect(leader.status.configuration).toEqual({
      voters: [A, D, E],
      learners: [],
      votersOutgoing: [A, B, C],
      demoted: [],
    });
  });

  it('is committed by a majority of the old voters and one of the new voters, never by one side alone', () => {
    const leader = replacing();
    leader.accept(D, 4);
    leader.accept(E, 4);
    expect(leader.status.commitIndex, 'the new voters alone').toBe(3);
    leader.accept(B, 4);
    expect(leader.status.commitIndex).toBe(4);
  });

  it('leaves joint consensus once committed, and reports completion when the new configuration commits', () => {
    const leader = replacing();
    leader.accept(B, 4);
    leader.accept(D, 4);
    expect(leader.status).toMatchObject({ configuration: { voters: [A, D, E], votersOutgoing: [] }, lastIndex: 5 });
    expect(leader.settled).toEqual([]);
    const [entry] = leader.raft.entries(leader.status.lastIndex, leader.status.lastIndex);
    expect(entry).toMatchObject({ changes: [...changesOf('promote', D, E), ...changesOf('remove', B, C)] });
    leader.accept(B, 5);
    expect(leader.settled, 'the old voters no longer count').toEqual([]);
    leader.accept(D, 5);
    expect(leader.settled).toEqual([{ type: 'change-settled', request: 1, outcome: { type: 'committed', index: 5 } }]);
  });

  it('needs both majorities for elections and for CheckQuorum too', () => {
    const leader = replacing();
    for (let turn = 0; turn < 8 && leader.status.role === 'leader'; turn += 1) {
      leader.pass(electionTimeoutMs / 4);
      for (const peer of [D, E]) leader.accept(peer, 3);
    }
    expect(leader.traces('step-down')).toEqual([{ type: 'step-down', reason: 'no-quorum' }]);
    leader.clear();
    const { term } = leader.status;
    for (let turn = 0; turn < 40 && leader.sentOf('pre-vote-request').length === 0; turn += 1) leader.pass(50);
    const asked = new Set(leader.sends().map(({ to }) => to));
    expect(asked).toEqual(new Set([B, C, D, E]));
    expect(leader.status.term).toBe(term);
  });

  it('blocks the next change until the joint configuration has ended', () => {
    const leader = replacing();
    leader.requestChange(changesOf('add-learner', B), 2);
    leader.accept(B, 4);
    leader.accept(D, 4);
    leader.requestChange(changesOf('add-learner', B), 3);
    expect(leader.settled).toMatchObject([
      { request: 2, outcome: { reason: 'change-in-progress' } },
      { request: 3, outcome: { reason: 'change-in-progress' } },
    ]);
  });

  it('is completed by the next leader if the first is lost during joint consensus', () => {
    const cluster = TestCluster.ledBy(A, [A, B, C, D, E]);
    cluster.of(A).requestChange(changesOf('demote', D, E));
    cluster.deliver(cluster.takeMessages());
    cluster.crash(A);
    expect(cluster.of(B).status.configuration.votersOutgoing).toEqual([A, B, C, D, E]);
    expect(cluster.passUntil(() => cluster.leaders.length === 1, 5 * electionTimeoutMs)).toBe(true);
    cluster.pass(2 * heartbeatMs);
    for (const id of [B, C]) expect(cluster.of(id).status.configuration).toMatchObject({ votersOutgoing: [] });
  });

  it.each([
    ['names a member twice', [...changesOf('remove', B), ...changesOf('demote', B)], 'contradictory'],
    ['is empty', [], 'contradictory'],
    ['promotes a stranger', changesOf('promote', E), 'not-a-member'],
    ['promotes a learner that never answered', changesOf('promote', D), 'learner-behind'],
    ['leaves no voter', changesOf('demote', A, B, C), 'last-voter'],
  ] as const)('is rejected if it %s', (_, changes, reason) => {
    const leader = TestMember.settledLeader({ learners: [D] });
    leader.requestChange(changes);
    expect(leader.settled).toMatchObject([{ outcome: { type: 'refused', reason } }]);
    expect(leader.status.configurationIndex).toBe(1);
  });

  it('skips the parts that are already in effect', () => {
    const leader = TestMember.settledLeader();
    leader.requestChange([...changesOf('add-learner', D), ...changesOf('promote', B), ...changesOf('remove', E)]);
    const [entry] = leader.raft.entries(leader.status.lastIndex, leader.status.lastIndex);
    expect(entry).toMatchObject({ changes: changesOf('add-learner', D) });
  });
});

describe('Learners', () => {
  it('that have caught up are promoted in a single change', () => {
    const leader = TestMember.settledLeader();
    leader.requestChange(changesOf('add-learner', D, E));
    leader.accept(D, 3);
    leader.accept(E, 3);
    leader.accept(B, 3);
    expect(leader.status.configuration).toMatchObject({ voters: [A, B, C, D, E], votersOutgoing: [A, B, C] });
  });

  it('that were demoted manually are not promoted automatically', () => {
    const leader = TestMember.settledLeader();
    leader.requestChange(changesOf('demote', C));
    leader.accept(B, 3);
    leader.accept(C, 3);
    leader.accept(C, 3);
    expect(leader.status.configuration).toMatchObject({ voters: [A, B], learners: [C], demoted: [C] });
    leader.requestChange(changesOf('promote', C), 2);
    expect(leader.status.configuration).toMatchObject({ voters: [A, B, C], learners: [], demoted: [] });
  });

  it('that join together become voters of a running cluster', () => {
    const joining = { log: [] };
    const cluster = new TestCluster([A, B, C, D], { [A]: { voters: [A] }, [B]: joining, [C]: joining, [D]: joining });
    cluster.of(A).requestChange(changesOf('add-learner', B, C, D));
    cluster.pass(2 * heartbeatMs);
    expect(cluster.of(A).status.configuration).toMatchObject({ voters: [A, B, C, D], votersOutgoing: [] });
  });
});

describe('A leader that is removed together with others', () => {
  it('counts only in the old majority, names a successor after the commit, and steps down', () => {
    const leader = TestMember.settledLeader({ voters: [A, B, C, D] });
    leader.requestChange(changesOf('remove', A, B));
    leader.accept(C, 3);
    expect(leader.status.commitIndex, 'A and C are no majority of A, B, C, D').toBe(2);
    leader.accept(D, 3);
    expect(leader.status.commitIndex).toBe(3);
    leader.accept(C, 4);
    expect(leader.status.role).toBe('leader');
    leader.clear();
    leader.accept(D, 4);
    expect(leader.settled).toMatchObject([{ outcome: { type: 'committed', index: 4 } }]);
    expect(leader.sentOf('timeout-now', C)).toMatchObject([{ successor: C }]);
    expect(leader.status).toMatchObject({ role: 'follower', leader: null });
  });
});
