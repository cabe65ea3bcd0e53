import { describe, expect, it } from 'vitest';
import { TestCluster } from './support/test-cluster.ts';
import { asRequestId, type Input, type MemberId } from '../../src/raft/types.ts';
import { A, B, C, TestMember, preVoteRequest, timing, D, E, appendRequest } from './support/test-member.ts';

const idleAfterMs = 10_000;
const { electionTimeoutMs, heartbeatMs, idleHeartbeatMs } = timing;

const abc = [A, B, C];
const abcde = [...abc, D, E];

/** A cluster led by A that has been idle for a long time. */
function idleCluster(ids: readonly MemberId[], seed = 0): TestCluster {
  const cluster = TestCluster.ledBy(A, ids, {}, { idleAfterMs, seed });
  cluster.pass(idleAfterMs + 2 * idleHeartbeatMs + seed * 370, 50);
  return cluster;
}

describe('An idle cluster', () => {
  it('sends few heartbeats, and keeps its leader', () => {
    const cluster = idleCluster(abcde);
    const before = cluster.deliveredCount;
    cluster.pass(20 * idleHeartbeatMs, 50);
    expect(cluster.deliveredCount - before).toBeLessThanOrEqual(21 * 8);
    for (const id of abcde) expect(cluster.of(id).status).toMatchObject({ leader: A, term: 2 });
  });

  it('commits a command from any member immediately, and then resumes normal heartbeats', () => {
    const cluster = idleCluster(abc);
    for (const id of [B, C, A]) {
      cluster.of(id).propose(1);
      expect(cluster.passUntil(() => cluster.of(id).status.waitingProposals === 0, 60)).toBe(true);
    }
    const before = cluster.deliveredCount;
    cluster.pass(10 * heartbeatMs);
    expect(cluster.deliveredCount - before).toBeGreaterThanOrEqual(2 * 2 * 9);
  });

  it.each([3, 5])('of %i members replaces a silently lost leader as soon as a command is proposed', (size) => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const cluster = idleCluster(abcde.slice(0, size), seed);
      cluster.isolate(A);
      cluster.pass(((seed * 97) % 10) * 100);
      cluster.of(B).propose(1);
      const isDone = (): boolean => cluster.of(B).status.waitingProposals === 0;
      expect(cluster.passUntil(isDone, 5 * electionTimeoutMs), `seed ${seed}`).toBe(true);
    }
  });

  it('replaces a lost leader soon after the first missed heartbeat, even if nothing is proposed', () => {
    const cluster = idleCluster(abc);
    cluster.isolate(A);
    const isReplaced = (): boolean => cluster.leaders.some((id) => id !== A);
    expect(cluster.passUntil(isReplaced, idleHeartbeatMs + 5 * electionTimeoutMs)).toBe(true);
  });

  it('replaces a leader whose connections have closed just as quickly as a busy cluster does', () => {
    const cluster = idleCluster(abc);
    cluster.crash(A);
    expect(cluster.passUntil(() => cluster.leaders.length === 1, 300)).toBe(true);
  });
});

describe('An idle leader', () => {
  const idleLeader = (): TestMember => {
    const leader = TestMember.leader({ idleAfterMs });
    while (leader.now < idleAfterMs + idleHeartbeatMs) {
      for (const peer of [B, C]) leader.accept(peer, leader.status.lastIndex);
      leader.pass(heartbeatMs);
    }
    for (const peer of [B, C]) leader.accept(peer, leader.status.lastIndex);
    leader.clear();
    leader.pass((leader.wakeAt ?? Infinity) - leader.now);
    expect(leader.sentOf('append-request', B)).toMatchObject([{ nextMs: idleHeartbeatMs }]);
    return leader;
  };

  it('steps down when no quorum answers one of its rare heartbeats', () => {
    const leader = idleLeader();
    leader.pass(electionTimeoutMs);
    expect(leader.status.role).not.toBe('leader');
  });

  it.each<[string, Input]>([
    ['a read', { type: 'read', request: asRequestId(1) }],
    ['a closed connection', { type: 'peer-disconnected', peer: C }],
    ['a new connection', { type: 'peer-connected', peer: C }],
  ])('sends normal heartbeats again after %s', (_, input) => {
    const leader = idleLeader();
    for (const peer of [B, C]) leader.accept(peer, leader.status.lastIndex);
    leader.clear();
    leader.step(input);
    const [first] = leader.sentOf('append-request', B);
    expect(first).toBeDefined();
    expect(first?.nextMs).toBeUndefined();
    expect(leader.wakeAt).toBeLessThanOrEqual(leader.now + heartbeatMs);
  });

  it('notices a voter that has been silent for a long time', () => {
    const awayMs = 3 * idleAfterMs;
    const leader = TestMember.leader({ idleAfterMs, awayMs, votes: 'shrink' });
    leader.accept(C, leader.status.lastIndex);
    while (leader.now < awayMs + 2 * idleHeartbeatMs) {
      leader.accept(B, leader.status.lastIndex);
      leader.pass(heartbeatMs);
    }
    expect(leader.status.configuration).toMatchObject({ voters: [A, B], learners: [C] });
  });

  it('sends normal heartbeats again after changing the voters by itself, since another change may have to follow', () => {
    const leader = TestMember.leader({ idleAfterMs, awayMs: 3 * idleAfterMs, votes: 'shrink' });
    leader.accept(C, leader.status.lastIndex);
    while (leader.status.configuration.voters.includes(C)) {
      leader.accept(B, leader.status.lastIndex);
      leader.pass((leader.wakeAt ?? Infinity) - leader.now);
    }
    leader.accept(B, leader.status.lastIndex);
    leader.clear();
    leader.pass(heartbeatMs);
    const pauses = leader.sentOf('append-request', B).map(({ nextMs }) => nextMs);
    expect(pauses).toEqual([undefined]);
  });

  it("cannot make a follower wait longer than the follower's own idle heartbeat interval", () => {
    const member = new TestMember({ log: [1, 1] });
    member.receive(B, { ...appendRequest({ term: 1, previous: [2, 1] }), nextMs: 2 ** 40 });
    member.pass(idleHeartbeatMs + 2 * electionTimeoutMs);
    expect(member.status.role).toBe('pre-candidate');
  });

  it('is woken by a follower that receives a vote request', () => {
    const member = new TestMember({ log: [1, 1] });
    member.receive(B, { ...appendRequest({ term: 1, previous: [2, 1] }), nextMs: idleHeartbeatMs });
    member.clear();
    member.receive(C, preVoteRequest(2, 2, 1));
    expect(member.sentOf('pre-vote-response', C)).toMatchObject([{ granted: false }]);
    expect(member.sentOf('pre-vote-request', B).length).toBe(1);
  });
});

describe('A member whose pre-votes nobody answers', () => {
  function aloneMember(): TestMember {
    const member = new TestMember();
    member.step({ type: 'tick' });
    member.pass(timing.aloneAfterMs + 4 * electionTimeoutMs);
    member.clear();
    return member;
  }

  it('repeats them rarely', () => {
    const member = aloneMember();
    member.pass(10 * idleHeartbeatMs);
    expect(member.sentOf('pre-vote-request', B).length).toBeLessThanOrEqual(10);
    expect(member.sentOf('pre-vote-request', B).length).toBeGreaterThan(5);
  });

  it.each<[string, (member: TestMember) => void]>([
    ['a voter connects', (member) => member.step({ type: 'peer-connected', peer: C })],
    ['another member asks for a pre-vote', (member) => member.receive(C, preVoteRequest(2, 0, 0))],
  ])('returns to the normal timeout when %s', (_, disturb) => {
    const member = aloneMember();
    disturb(member);
    member.clear();
    member.pass(4 * electionTimeoutMs);
    expect(member.sentOf('pre-vote-request', B).length).toBeGreaterThanOrEqual(2);
  });
});
