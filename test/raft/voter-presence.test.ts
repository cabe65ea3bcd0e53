import { describe, expect, it } from 'vitest';
import { TestCluster } from './support/test-cluster.ts';
import { asRequestId, type MemberId } from '../../src/raft/types.ts';
import { A, B, C, D, E, TestMember, appendRequest, electionTimeoutMs, heartbeatMs } from './support/test-member.ts';

const awayMs = 5_000;
/** `vote-rule.test.ts` covers `keep`. */
const votes = 'shrink';

/** A leader whose first entry is committed and held by all. */
function settledLeader(voters: readonly MemberId[] = [A, B, C]): TestMember {
  const leader = TestMember.leader({ voters, awayMs, votes });
  for (const voter of voters) if (voter !== A) answer(leader, voter);
  leader.clear();
  return leader;
}

/** Has a member acknowledge the whole log. If `resting`, it also asks to give up its vote. */
function answer(leader: TestMember, from: MemberId, resting = false): void {
  const { term, lastIndex } = leader.status;
  const round = leader.lastRoundTo(from);
  const body = { type: 'append-accepted', term, matchIndex: lastIndex, round } as const;
  leader.receive(from, resting ? { ...body, resting } : body);
}

/** Lets time pass while the `present` members answer each heartbeat. */
function passWith(leader: TestMember, ms: number, ...present: MemberId[]): void {
  const end = leader.now + ms;
  while (leader.now < end) {
    leader.pass(Math.min(heartbeatMs, end - leader.now));
    for (const member of present) answer(leader, member);
  }
}

const votersOf = (member: TestMember): readonly MemberId[] => member.status.configuration.voters;

describe('A voter that is resting (about to shut down)', () => {
  it('is demoted once the other voters have responded, and remains a learner while it rests', () => {
    const leader = settledLeader();
    answer(leader, C, true);
    expect(votersOf(leader)).toEqual([A, B, C]); // the leader first checks that B is online
    answer(leader, B);
    expect(leader.status.configuration).toMatchObject({ voters: [A, B], learners: [C], demoted: [] });
    answer(leader, B);
    for (let turn = 0; turn < 20; turn += 1) {
      leader.pass(heartbeatMs);
      answer(leader, B);
      answer(leader, C, true);
    }
    expect(votersOf(leader)).toEqual([A, B]);
  });

  it('gets its vote back once it no longer rests and has caught up', () => {
    const leader = settledLeader();
    answer(leader, C, true);
    answer(leader, B);
    answer(leader, B);
    answer(leader, C, true);
    passWith(leader, 2 * electionTimeoutMs, B, C);
    expect(votersOf(leader)).toEqual([A, B, C]);
  });

  it('is demoted in one step with another resting voter, through a joint configuration', () => {
    const leader = settledLeader();
    answer(leader, C, true);
    answer(leader, B, true);
    expect(leader.status.configuration).toMatchObject({ voters: [A], learners: [B, C], votersOutgoing: [A, B, C] });
    answer(leader, B, true);
    expect(leader.status.configuration).toMatchObject({ voters: [A], learners: [B, C], votersOutgoing: [] });
    expect(leader.status.configurationIndex).toBeLessThanOrEqual(leader.status.commitIndex);
  });

  it('is demoted together with voters that do not answer for an election timeout', () => {
    const leader = settledLeader();
    answer(leader, C, true);
    leader.pass(electionTimeoutMs / 2);
    answer(leader, C, true);
    expect(votersOf(leader)).toEqual([A, B, C]); // B may only be slow
    leader.pass(electionTimeoutMs / 2);
    expect(leader.status.configuration).toMatchObject({ voters: [A], learners: [C, B], votersOutgoing: [A, B, C] });
    const [last] = leader.raft.entries(leader.status.lastIndex, leader.status.lastIndex);
    expect(last).toMatchObject({
      changes: [
        { type: 'demote', member: C, because: 'resting' },
        { type: 'demote', member: B, because: 'silent' },
      ],
    });
  });

  it('is demoted together with a silent voter even if the rest form a quorum, so that another failure can be tolerated', () => {
    const cluster = TestCluster.ledBy(A, [A, B, C, D, E], {}, { awayMs, votes });
    cluster.crash(C);
    cluster.of(B).step({ type: 'rest', resting: true });
    expect(cluster.passUntil(() => !votersOf(cluster.of(A)).includes(B), 3 * electionTimeoutMs)).toBe(true);
    cluster.crash(D);
    expect(cluster.passUntil(() => cluster.of(B).status.rest === 'resting', 2 * electionTimeoutMs)).toBe(true);
    cluster.crash(B);
    cluster.of(E).propose(1);
    expect(cluster.passUntil(() => cluster.of(E).status.waitingProposals === 0, electionTimeoutMs)).toBe(true);
  });

  it('tells its leader immediately, and tells any new leader in its responses', () => {
    const member = new TestMember({ self: B });
    member.receive(A, appendRequest({ term: 1, previous: [1, 1], leaderCommit: 1 }));
    member.clear();
    member.step({ type: 'rest', resting: true });
    expect(member.sentOf('append-accepted', A)).toMatchObject([{ resting: true }]);
    member.receive(C, appendRequest({ term: 2, previous: [1, 1], leaderCommit: 1 }));
    expect(member.sentOf('append-accepted', C)).toMatchObject([{ resting: true }]);
    member.clear();
    member.step({ type: 'rest', resting: false });
    expect(member.sentOf('append-accepted', C)).not.toMatchObject([{ resting: true }]);
  });

  it('may shut down once its demotion is committed', () => {
    const cluster = TestCluster.ledBy(A, [A, B, C], {}, { votes });
    cluster.of(B).step({ type: 'rest', resting: true });
    expect(cluster.of(B).status.rest).toBe('waiting');
    expect(cluster.passUntil(() => cluster.of(B).status.rest === 'resting', electionTimeoutMs)).toBe(true);
    const { configuration, configurationIndex, commitIndex } = cluster.of(A).status;
    expect(configuration).toMatchObject({ voters: [A, C], learners: [B] });
    expect(configurationIndex).toBeLessThanOrEqual(commitIndex);
  });

  it('may shut down without giving up its vote if all the others are resting too', () => {
    const leader = settledLeader();
    leader.step({ type: 'rest', resting: true });
    expect(leader.status).toMatchObject({ rest: 'waiting', transferTarget: B });
    answer(leader, B, true);
    answer(leader, C, true);
    for (let turn = 0; turn < 10; turn += 1) {
      leader.pass(heartbeatMs); // the transfer fails
      answer(leader, B, true);
      answer(leader, C, true);
    }
    expect(leader.status.rest).toBe('last');
    expect(votersOf(leader)).toEqual([A, B, C]);
  });

  it("cannot be demoted by a request that poses as the leader's own decision", () => {
    const leader = settledLeader();
    const changes = [{ type: 'demote', member: C, because: 'silent' }] as const;
    leader.receive(B, { type: 'change-request', term: leader.status.term, request: asRequestId(1), changes });
    expect(leader.rejections).toHaveLength(1);
    expect(votersOf(leader)).toEqual([A, B, C]);
  });
});

describe('A leader that is resting (about to shut down)', () => {
  it('transfers leadership to a voter that is not resting', () => {
    const leader = settledLeader();
    answer(leader, B, true);
    answer(leader, C);
    leader.clear();
    leader.step({ type: 'rest', resting: true });
    answer(leader, C);
    for (const peer of [B, C]) expect(leader.sentOf('timeout-now', peer)).toMatchObject([{ successor: C }]);
  });

  it('accepts commands between transfer attempts', () => {
    const leader = settledLeader();
    leader.step({ type: 'rest', resting: true });
    leader.propose(1);
    passWith(leader, electionTimeoutMs + 1, B, C);
    expect(leader.status).toMatchObject({ transferTarget: null, proposalsHeld: null, lastIndex: 3 });
    passWith(leader, electionTimeoutMs, B, C);
    expect(leader.status.transferTarget).not.toBe(null);
  });

  it('may shut down immediately if it is the only voter', () => {
    const leader = TestMember.leader({ voters: [A], learners: [B] });
    leader.step({ type: 'rest', resting: true });
    expect(leader.status.rest).toBe('last');
  });
});

describe('A silent voter', () => {
  it('is demoted to a learner after a timeout, with the reason recorded', () => {
    const leader = settledLeader();
    passWith(leader, awayMs - heartbeatMs, B);
    expect(votersOf(leader)).toEqual([A, B, C]);
    passWith(leader, 3 * heartbeatMs, B);
    expect(leader.status.configuration).toMatchObject({ voters: [A, B], learners: [C], demoted: [] });
  });

  it('keeps its vote if the reachable voters are not a majority', () => {
    const leader = settledLeader([A, B]);
    leader.pass(awayMs + electionTimeoutMs);
    expect(leader.status.role).not.toBe('leader');
    expect(votersOf(leader)).toEqual([A, B]);
  });

  it('that has never responded is timed from when the leader was elected', () => {
    const leader = TestMember.leader({ awayMs, votes }); // C has never answered
    passWith(leader, awayMs - heartbeatMs, B);
    expect(votersOf(leader)).toEqual([A, B, C]);
  });
});
