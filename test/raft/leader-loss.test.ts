import { describe, expect, it } from 'vitest';
import { asRequestId, asMemberId, type MemberId } from '../../src/raft/types.ts';
import { TestCluster } from './support/test-cluster.ts';
import {
  A,
  B,
  C,
  D,
  E,
  TestMember,
  appendRejected,
  appendRequest,
  electionTimeoutMs,
  entry,
  heartbeatMs,
  preVoteRequest,
  preVoteResponse,
  timing,
  voteRequest,
  voteResponse,
} from './support/test-member.ts';

const heartbeat = appendRequest({ term: 1, previous: [1, 1] });

const abc = [A, B, C];

describe('While a leader is live', () => {
  it('its followers reject votes and pre-votes, and keep their term', () => {
    const member = new TestMember();
    member.receive(B, heartbeat);
    member.clear();
    member.receive(C, preVoteRequest(2, 5, 1));
    member.receive(C, voteRequest(2, 5, 1));
    expect(member.sent()).toMatchObject([{ type: 'pre-vote-response', granted: false }]);
    expect(member.status).toMatchObject({ term: 1, leader: B });
  });

  it('its followers vote again only after an election timeout without a message', () => {
    const member = new TestMember({ random: () => 0.99 });
    member.receive(B, heartbeat);
    member.pass(electionTimeoutMs);
    member.receive(C, voteRequest(2, 1, 1));
    expect(member.sentOf('vote-response')).toMatchObject([{ granted: true, term: 2 }]);
  });

  it('it ignores candidates as long as a quorum answers', () => {
    const leader = TestMember.leader();
    leader.receive(C, voteRequest(9, 9, 9));
    leader.receive(C, preVoteRequest(9, 9, 8));
    expect(leader.status).toMatchObject({ role: 'leader', term: 2 });
  });
});

describe('When the connection to the leader closes', () => {
  it('a follower campaigns within 60 ms of losing its connection to the leader', () => {
    const member = new TestMember();
    member.receive(B, heartbeat);
    member.step({ type: 'peer-disconnected', peer: B });
    expect(member.wakeAt! - member.now).toBeLessThanOrEqual(60);
    member.receive(C, preVoteRequest(2, 1, 1));
    expect(member.sentOf('pre-vote-response')).toMatchObject([{ granted: true }]);
  });

  it('the leader stays in office if only one follower loses its connection to it', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.disconnect(A, B);
    cluster.pass(25 * electionTimeoutMs);
    expect(cluster.of(A).status).toMatchObject({ role: 'leader', term: 2 });
  });

  it.each([3, 5, 9])('in a cluster of %i, a leader whose process dies is replaced within 300 ms', (size) => {
    const ids = Array.from({ length: size }, (_, position) => asMemberId(`member ${position}`));
    const [leader = A] = ids;
    for (let seed = 1; seed <= 50; seed += 1) {
      const cluster = TestCluster.ledBy(leader, ids, {}, { seed });
      cluster.crash(leader);
      expect(
        cluster.passUntil(() => cluster.leaders.length === 1, 300),
        `seed ${seed}`,
      ).toBe(true);
    }
  });

  it("a member retries quickly if it is rejected by a voter that has not yet noticed the leader's loss", () => {
    const member = new TestMember();
    member.receive(B, heartbeat);
    member.step({ type: 'peer-disconnected', peer: B });
    member.pass(60);
    expect(member.sentOf('pre-vote-request', C)).toHaveLength(1);
    member.receive(C, preVoteResponse(2, false));
    member.pass(120);
    expect(member.sentOf('pre-vote-request', C)).toHaveLength(2);
  });

  it('two members that split the vote retry quickly', () => {
    const member = new TestMember();
    member.receive(B, heartbeat);
    member.step({ type: 'peer-disconnected', peer: B });
    member.pass(60);
    member.receive(C, preVoteResponse(2, true));
    member.receive(C, voteResponse(2, false));
    member.pass(120);
    expect(member.sentOf('pre-vote-request', C)).toMatchObject([{ term: 2 }, { term: 3 }]);
  });

  it('a member waits for the full timeout if it may still be elected, or if the leader was lost long ago', () => {
    const members = [A, B, C, D, E];
    const patient = new TestMember({ voters: members });
    patient.receive(B, heartbeat);
    patient.step({ type: 'peer-disconnected', peer: B });
    patient.pass(60);
    for (const other of [C, D]) patient.receive(other, preVoteResponse(2, true));
    patient.receive(C, voteResponse(2, false));
    patient.pass(electionTimeoutMs - 60);
    expect(patient.status).toMatchObject({ role: 'candidate', term: 2 });

    const late = new TestMember({ random: () => 0.99 });
    late.receive(B, heartbeat);
    late.step({ type: 'peer-disconnected', peer: B });
    late.pass(60);
    late.pass(electionTimeoutMs);
    late.receive(C, preVoteResponse(2, false));
    expect(late.wakeAt! - late.now).toBeGreaterThan(250);
  });
});

describe('After the leader is lost', () => {
  /** Returns a member that has lost its leader, and will campaign after 30 ms. */
  function orphan(self: MemberId): TestMember {
    const member = new TestMember({ self, voters: [A, B, C, D], random: () => 0.5 });
    member.receive(D, heartbeat);
    member.step({ type: 'peer-disconnected', peer: D });
    return member;
  }

  it.each([3, 5, 9])('in a cluster of %i, the first election succeeds even if everyone campaigns at once', (size) => {
    const ids = Array.from({ length: size }, (_, position) => asMemberId(`member ${position}`));
    const cluster = TestCluster.ledBy(ids[0]!, ids);
    cluster.crash(ids[0]!);
    cluster.pass(60, 60);
    expect(cluster.leaders).toEqual([ids[1]]);
    expect(cluster.of(ids[1]!).status.term).toBe(3);
  });

  it('a member that grants a pre-vote leaves time for that election, and campaigns if nothing follows', () => {
    const member = orphan(A);
    member.receive(B, preVoteRequest(2, 1, 1));
    member.pass(timing.giveWayMs);
    expect(member.status.role).toBe('follower');
    member.pass(60);
    expect(member.status.role).toBe('pre-candidate');
  });

  it('if two members ask each other for pre-votes, the one with the greater ID gives way, and soon retries', () => {
    const first = orphan(A);
    const second = orphan(B);
    for (const member of [first, second]) member.pass(30);
    first.receive(B, preVoteRequest(2, 1, 1));
    second.receive(A, preVoteRequest(2, 1, 1));
    expect([first.status.role, second.status.role]).toEqual(['pre-candidate', 'follower']);
    second.pass(timing.giveWayMs + 60);
    expect(second.status.role).toBe('pre-candidate');
  });

  it('a member that keeps requesting pre-votes without winning delays the others by only one election timeout', () => {
    const member = orphan(B);
    for (let passedMs = 0; passedMs < electionTimeoutMs + timing.giveWayMs + 60; passedMs += 20) {
      member.receive(A, preVoteRequest(2, 1, 1));
      member.pass(20);
    }
    expect(member.status.role).toBe('pre-candidate');
  });
});

describe('When two members without a leader connect', () => {
  /** Returns a member whose pre-vote went unanswered, and which has just connected to `peer`. */
  function connecting(self: MemberId, peer: MemberId): TestMember {
    const member = new TestMember({ self, random: () => 0.5 });
    while (member.status.role !== 'pre-candidate') member.pass(10);
    member.clear();
    member.step({ type: 'peer-connected', peer });
    return member;
  }

  it('only the one with the smaller ID requests a pre-vote immediately, so that they do not split the vote', () => {
    expect(connecting(A, B).sent(B)).toMatchObject([{ type: 'pre-vote-request' }]);
    expect(connecting(B, A).sent(A)).toEqual([]);
  });

  it('the one with the greater ID requests a pre-vote shortly afterwards if no election follows', () => {
    const member = connecting(B, A);
    member.pass(timing.giveWayMs + 60);
    expect(member.sent(A)).toMatchObject([{ type: 'pre-vote-request' }]);
  });
});

describe('CheckQuorum', () => {
  it('a leader without answers from a quorum steps down within an election timeout', () => {
    const leader = TestMember.leader();
    leader.pass(electionTimeoutMs - 1);
    expect(leader.status.role).toBe('leader');
    leader.pass(1);
    expect(leader.status).toMatchObject({ role: 'follower', term: 2, leader: null });
  });

  it('a leader does not step down while one of its two followers responds', () => {
    const leader = TestMember.leader();
    for (let turn = 0; turn < 20; turn += 1) {
      leader.pass(100);
      leader.accept(B, 2);
    }
    expect(leader.status.role).toBe('leader');
  });

  it('a leader that learns of a newer term campaigns again', () => {
    const leader = TestMember.leader();
    leader.receive(B, appendRejected(8));
    expect(leader.status).toMatchObject({ role: 'pre-candidate', term: 8 });
  });
});

describe('A member that missed a term', () => {
  it('does not prevent an election by returning just as the leader is isolated', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isolate(C);
    // B leads a newer term, but C does not know it.
    cluster.forgetLeader(A);
    cluster.of(A).step({ type: 'peer-disconnected', peer: B });
    cluster.forgetLeader(B);
    cluster.campaign(B);
    if (cluster.of(B).status.role !== 'leader') cluster.campaign(B);
    expect(cluster.of(B).status.term).toBeGreaterThan(cluster.of(C).status.term);
    cluster.pass(heartbeatMs);
    cluster.isolate(B);
    cluster.pass(10 * electionTimeoutMs);
    expect(cluster.leaders.filter((id) => id !== B).length).toBe(1);
    expect(cluster.of(A).status.term).toBe(cluster.of(C).status.term);
  });

  it('cannot win while others hear the leader, and its answer to a late heartbeat deposes nobody', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isolate(C);
    cluster.of(A).propose(1);
    cluster.settle();
    cluster.of(A).pass(heartbeatMs);
    const heartbeats = cluster.takeMessages();
    cluster.campaign(C);
    expect(cluster.of(C).status).toMatchObject({ role: 'pre-candidate', term: 2 });
    cluster.heal();
    cluster.deliver(heartbeats);
    cluster.settle();
    expect(cluster.of(C).status).toMatchObject({ role: 'follower', leader: A, lastIndex: 3 });
    expect(cluster.of(A).status).toMatchObject({ role: 'leader', term: 2 });
  });
});

describe('A member in a newer term than its leader', () => {
  it.each([
    ['its log could win an election', [1]],
    ['its log could not win an election', []],
  ])('causes the leader to be re-elected in a later term if %s', (_, log) => {
    const cluster = new TestCluster(abc, { [C]: { log, term: 7 } });
    cluster.isolate(C);
    cluster.campaign(A);
    expect(cluster.leaders).toEqual([A]);
    cluster.heal();
    cluster.of(A).pass(heartbeatMs);
    cluster.settle();
    expect(cluster.of(A).status, 'C rejected the heartbeat of A').toMatchObject({ role: 'leader', term: 8 });
    cluster.pass(10 * electionTimeoutMs);
    const [leader, ...more] = cluster.leaders;
    expect(more).toEqual([]);
    for (const id of abc) expect(cluster.of(id).status).toMatchObject({ leader });
    expect(cluster.of(C).status.term).toBeGreaterThan(7);
  });
});

describe('A quorum that lost its leader', () => {
  it('elects another one, even if the first leader is still running', () => {
    const cluster = TestCluster.ledBy(A, abc);
    // B and C lost their connections to A, but A has not noticed yet.
    for (const id of [B, C]) cluster.of(id).step({ type: 'peer-disconnected', peer: A });
    cluster.isolate(A);
    cluster.campaign(B);
    expect(cluster.of(B).status).toMatchObject({ role: 'leader', term: 3 });
    cluster.heal();
    cluster.of(B).pass(heartbeatMs);
    cluster.settle();
    expect(cluster.of(A).status).toMatchObject({ role: 'follower', leader: B, term: 3 });
  });
});

describe('A removed member that does not know about its removal', () => {
  it('can neither depose the leader nor win an election', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isolate(C);
    cluster.of(A).step({ type: 'change', request: asRequestId(1), changes: [{ type: 'remove', member: C }] });
    cluster.settle();
    cluster.pass(5 * electionTimeoutMs);
    expect(cluster.of(A).status).toMatchObject({ role: 'leader', term: 2, configuration: { voters: [A, B] } });
    cluster.heal();
    // C gets no messages from now on, but can send messages to all others.
    cluster.isLost = ({ to }) => to === C;
    cluster.pass(5 * electionTimeoutMs);
    expect(cluster.of(A).status).toMatchObject({ role: 'leader', term: 2 });
    cluster.isLost = ({ from, to }) => to === A || from === A;
    cluster.forgetLeader(B);
    cluster.campaign(C);
    expect(cluster.of(C).status, 'the log of C does not contain its removal').toMatchObject({ term: 2 });
    expect(cluster.of(C).status.role).not.toBe('leader');
    expect(cluster.of(B).logTerms).toEqual([1, 2, 2]);
  });
});

describe('A deposed leader', () => {
  it('does not regain followers through delayed heartbeats', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(A).pass(heartbeatMs);
    const late = cluster.takeMessages();
    cluster.isolate(A);
    cluster.pass(2 * electionTimeoutMs + 100);
    expect(cluster.of(A).status.role).not.toBe('leader');
    cluster.pass(5 * electionTimeoutMs);
    const [leader] = cluster.leaders as [typeof A];
    const { term } = cluster.of(leader).status;
    cluster.heal();
    cluster.deliver(late.filter(({ from }) => from === A));
    for (const id of [B, C]) expect(cluster.of(id).status.term).toBe(term);
    expect(cluster.of(leader).status.role).toBe('leader');
  });

  it('commits nothing when its disk completes old writes', () => {
    const leader = TestMember.leader({ slowDisk: true });
    leader.accept(B, 2);
    leader.propose(1);
    leader.accept(B, 3);
    leader.receive(C, appendRequest({ term: 3, previous: [2, 2], entries: [entry(3, 3)] }));
    leader.persistAll();
    expect(leader.status).toMatchObject({ role: 'follower', commitIndex: 2, lastIndex: 3, durableIndex: 3 });
    expect(leader.sentOf('append-accepted', C)).toMatchObject([{ matchIndex: 3 }]);
  });
});
