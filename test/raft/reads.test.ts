import { describe, expect, it } from 'vitest';
import { asLogIndex, asRequestId, asTerm } from '../../src/raft/types.ts';
import { TestCluster } from './support/test-cluster.ts';
import {
  A,
  B,
  C,
  D,
  E,
  TestMember,
  appendRequest,
  electionTimeoutMs,
  entry,
  heartbeatMs,
} from './support/test-member.ts';

const abc = [A, B, C];
const askFrom = (leader: TestMember, from: typeof A, request: number): void =>
  leader.receive(from, { type: 'read-request', term: asTerm(2), request: asRequestId(request) });

describe('A read on the leader', () => {
  it('is ready once a quorum has answered a round that started after the read', () => {
    const leader = TestMember.settledLeader();
    const before = leader.lastRoundTo(B);
    leader.read(1);
    const { round } = leader.sentOf('append-request', B)[0]!;
    expect(round).toBeGreaterThan(before);
    leader.accept(B, 2, before);
    expect(leader.settled, 'an answer to an earlier round does not count').toEqual([]);
    leader.accept(B, 2, round);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 1 }]);
  });

  it('needs a quorum of the latest configuration, even before that is committed', () => {
    const leader = TestMember.settledLeader();
    leader.requestChange([{ type: 'remove', member: C }]);
    leader.read(2);
    leader.accept(C, 2);
    expect(leader.settled).toEqual([]);
    leader.accept(B, 2);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 2 }]);
  });

  it('shares a round with all reads that arrive during the previous round', () => {
    const leader = TestMember.settledLeader();
    leader.read(1);
    for (let request = 2; request <= 50; request += 1) leader.read(request);
    expect(leader.sentOf('append-request', B).length).toBe(1);
    leader.accept(B, 2);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 1 }]);
    expect(leader.sentOf('append-request', B).length).toBe(2);
    leader.accept(B, 2);
    expect(leader.settled.length).toBe(50);
  });

  it('waits until an entry from the current term has committed', () => {
    const leader = TestMember.leader();
    leader.read(1);
    leader.accept(B, 1);
    leader.pass(75);
    leader.accept(B, 1);
    expect(leader.settled).toEqual([]);
    leader.accept(B, 2);
    leader.accept(B, 2);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 1 }]);
  });

  it('is ready immediately if the leader is the only voter', () => {
    const leader = TestMember.leader({ voters: [A] });
    leader.read(1);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 1 }]);
  });

  it("is forwarded to the next leader if leadership is lost, while followers' reads must be retried", () => {
    const leader = TestMember.settledLeader();
    leader.read(1);
    leader.receive(C, { type: 'read-request', term: asTerm(2), request: asRequestId(9) });
    leader.receive(B, appendRequest({ term: 3, previous: [2, 2] }));
    expect(leader.sentOf('read-response', C)).toMatchObject([{ request: 9, readIndex: null }]);
    expect(leader.sentOf('read-request', B).length).toBe(1);
    expect(leader.settled).toEqual([]);
  });
});

describe('A read on a follower', () => {
  function asking(): { member: TestMember; wireRequest: number } {
    const member = new TestMember();
    member.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    member.read(1);
    const { request } = member.sentOf('read-request', B)[0]!;
    return { member, wireRequest: request };
  }
  const answer = (member: TestMember, request: number, readIndex: number | null): void =>
    member.receive(B, {
      type: 'read-response',
      term: asTerm(1),
      request: asRequestId(request),
      readIndex: readIndex === null ? null : asLogIndex(readIndex),
    });

  it('is ready once the follower has applied all entries that the leader had committed', () => {
    const { member, wireRequest } = asking();
    answer(member, wireRequest, 2);
    expect(member.settled).toEqual([]);
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [entry(2, 1)], leaderCommit: 2 }));
    expect(member.settled).toEqual([{ type: 'read-ready', request: 1 }]);
  });

  it('is sent again if the leader cannot answer or does not answer', () => {
    const { member, wireRequest } = asking();
    member.clear();
    answer(member, wireRequest, null);
    member.pass(75);
    expect(member.sentOf('read-request', B).length).toBe(1);
    member.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    member.clear();
    for (let waited = 0; waited <= electionTimeoutMs; waited += 100) {
      member.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
      member.pass(100);
    }
    expect(member.sentOf('read-request', B).length).toBe(1);
  });

  it('waits for a leader', () => {
    const member = new TestMember();
    member.read(1);
    expect(member.sent()).toEqual([]);
    member.receive(C, appendRequest({ term: 2, previous: [1, 1] }));
    expect(member.sentOf('read-request', C).length).toBe(1);
  });

  it('is not confirmed by the response to another read, for example from before a restart', () => {
    const { member, wireRequest } = asking();
    answer(member, wireRequest + 1, 1);
    answer(member, 1, 1);
    expect(member.settled).toEqual([]);
  });

  it('never completes once it is cancelled', () => {
    const { member, wireRequest } = asking();
    member.step({ type: 'forget', request: asRequestId(1) });
    answer(member, wireRequest, 1);
    expect(member.settled).toEqual([]);
  });
});

describe('A read', () => {
  it('is answered for a learner, but not for a stranger', () => {
    const leader = TestMember.settledLeader({ learners: [D] });
    askFrom(leader, D, 7);
    askFrom(leader, E, 8);
    leader.accept(B, 2);
    expect(leader.sentOf('read-response', D)).toMatchObject([{ request: 7, readIndex: 2 }]);
    expect(leader.sent(E)).toEqual([]);
  });

  it("is not confirmed by learners, strangers or one voter's duplicate response", () => {
    const leader = TestMember.leader({ voters: [A, B, C, E], learners: [D] });
    for (const id of [B, C]) leader.accept(id, 2);
    leader.clear();
    leader.read(1);
    const round = leader.lastRoundTo(B);
    leader.accept(D, 0, round); // keep D behind, so that it is not promoted
    leader.accept(B, 2, round);
    leader.accept(B, 2, round);
    expect(leader.settled).toEqual([]);
    leader.accept(E, 2, round);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 1 }]);
  });

  it('that arrives twice with the same ID is answered twice', () => {
    const leader = TestMember.settledLeader({ learners: [D] });
    askFrom(leader, B, 7);
    askFrom(leader, B, 7);
    leader.accept(C, 2);
    leader.accept(C, 2);
    expect(leader.sentOf('read-response', B).map(({ request }) => request)).toEqual([7, 7]);
    leader.clear();
    leader.accept(C, 2);
    expect(leader.sentOf('read-response')).toEqual([]);
  });

  it('sent to a non-leader is rejected, and an unanswered one is resent to the next leader', () => {
    const follower = new TestMember();
    follower.receive(C, { type: 'read-request', term: asTerm(1), request: asRequestId(3) });
    expect(follower.sentOf('read-response', C)).toMatchObject([{ request: 3, readIndex: null }]);

    const asking = new TestMember();
    asking.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    asking.read(1);
    expect(asking.sentOf('read-request', B).length).toBe(1);
    asking.receive(C, appendRequest({ term: 2, previous: [1, 1] }));
    expect(asking.sentOf('read-request', C).length).toBe(1);
  });

  it('on a deposed leader is not answered with outdated data', () => {
    const cluster = TestCluster.ledBy(A, abc);
    // Some answers to A are still in flight when the others elect a new leader.
    cluster.of(A).pass(heartbeatMs);
    cluster.deliver(cluster.takeMessages());
    const lateAnswers = cluster.takeMessages();
    cluster.isolate(A);
    for (const id of [B, C]) cluster.of(id).step({ type: 'peer-disconnected', peer: A });
    cluster.campaign(B);
    expect(cluster.of(B).status.role).toBe('leader');
    cluster.of(B).propose(1);
    cluster.settle();
    expect(cluster.of(B).status.commitIndex).toBe(4);

    cluster.of(A).read(1);
    askFrom(cluster.of(A), C, 5);
    const ready: string[] = [];
    const answered: unknown[] = [];
    cluster.heal();
    cluster.isLost = ({ to, message }) => {
      if (message.type === 'read-response' && message.readIndex !== null) answered.push(message);
      return to !== A;
    };
    cluster.deliver(lateAnswers.filter(({ to }) => to === A));
    ready.push(...cluster.of(A).settled.map(({ type }) => type));
    cluster.of(A).pass(electionTimeoutMs);
    ready.push(...cluster.of(A).settled.map(({ type }) => type));
    cluster.settle();
    expect(ready).toEqual([]);
    expect(answered).toEqual([]);
    expect(cluster.of(A).status.role).not.toBe('leader');
  });

  it('during a leadership transfer is ready under the new leader, with all earlier commits', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(A).propose(1);
    cluster.settle();
    cluster.of(A).step({ type: 'transfer', request: asRequestId(9), to: B });
    cluster.of(A).read(1);
    const ready: number[] = [];
    for (let turn = 0; turn < 40; turn += 1) {
      for (const { type } of cluster.of(A).settled)
        if (type === 'read-ready') ready.push(cluster.of(A).status.appliedIndex);
      cluster.deliver(cluster.takeMessages());
      if (turn % 10 === 9) cluster.of(B).pass(heartbeatMs);
    }
    expect(cluster.leaders).toEqual([B]);
    expect(ready.length).toBe(1);
    expect(ready[0]).toBeGreaterThanOrEqual(3);
  });

  it('from a member that disconnected from the leader is dropped', () => {
    const leader = TestMember.settledLeader({ learners: [D] });
    askFrom(leader, C, 7);
    leader.step({ type: 'peer-disconnected', peer: C });
    leader.accept(B, 2);
    leader.pass(heartbeatMs);
    leader.accept(B, 2);
    expect(leader.sentOf('read-response')).toEqual([]);
  });

  it('that is cancelled on the leader is not answered', () => {
    const leader = TestMember.settledLeader({ learners: [D] });
    leader.read(1);
    leader.read(2);
    leader.step({ type: 'forget', request: asRequestId(1) });
    for (let turn = 0; turn < 3; turn += 1) leader.accept(B, 2);
    expect(leader.settled).toEqual([{ type: 'read-ready', request: 2 }]);
  });
});
