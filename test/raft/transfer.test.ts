import { describe, expect, it } from 'vitest';
import { asRequestId, asTerm } from '../../src/raft/types.ts';
import { TestCluster } from './support/test-cluster.ts';
import {
  A,
  B,
  C,
  D,
  TestMember,
  appendRequest,
  command,
  electionTimeoutMs,
  heartbeatMs,
  voteRequest,
  changesOf,
} from './support/test-member.ts';

const abc = [A, B, C];

describe('A leadership transfer', () => {
  it('tells a target with the whole log to campaign immediately', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B);
    expect(leader.sentOf('timeout-now', B)).toMatchObject([{ term: 2 }]);
    expect(leader.status).toMatchObject({ role: 'leader', transferTarget: B });
  });

  it("first brings the target's log up to date", () => {
    const leader = TestMember.settledLeader();
    leader.propose(1);
    leader.transfer(B);
    expect(leader.sentOf('timeout-now')).toEqual([]);
    leader.accept(B, 3);
    expect(leader.sentOf('timeout-now', B).length).toBe(1);
  });

  it('to an unresponsive voter is rejected immediately, without holding back commands', () => {
    const leader = TestMember.leader();
    leader.pass(electionTimeoutMs - 1);
    leader.accept(B, leader.status.lastIndex);
    leader.pass(1);
    leader.clear();
    leader.step({ type: 'transfer', request: asRequestId(1), to: C }); // it never answered
    expect(leader.effectsOf('transfer-settled')).toMatchObject([{ outcome: { reason: 'target-unreachable' } }]);
    expect(leader.status.transferTarget).toBe(null);
  });

  it('may target a voter that has not yet had time to respond to a new leader', () => {
    const leader = TestMember.leader();
    leader.step({ type: 'transfer', request: asRequestId(1), to: C });
    expect(leader.status.transferTarget).toBe(C);
    leader.accept(C, leader.status.lastIndex);
    expect(leader.sentOf('timeout-now', C).length).toBe(1);
  });

  it('goes to the most up-to-date voter if no target is named', () => {
    const leader = TestMember.settledLeader();
    leader.propose(1);
    leader.accept(C, 3);
    leader.transfer(null);
    expect(leader.status.transferTarget).toBe(C);
  });

  it('holds back commands, tells their proposers, and accepts them again if it fails', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B);
    leader.propose(1);
    leader.receive(C, { type: 'propose', term: asTerm(2), commands: [command(1)] });
    expect(leader.status).toMatchObject({ lastIndex: 2, proposalsHeld: 'leadership-transfer' });
    expect(leader.sentOf('propose-held', C)).toMatchObject([{ reason: 'leadership-transfer' }]);
    leader.pass(electionTimeoutMs - 1);
    expect(leader.effectsOf('transfer-settled')).toEqual([]);
    leader.accept(C, 2);
    leader.pass(1);
    expect(leader.effectsOf('transfer-settled')).toMatchObject([{ outcome: { type: 'refused', reason: 'timeout' } }]);
    expect(leader.status).toMatchObject({ role: 'leader', lastIndex: 3, proposalsHeld: null, transferTarget: null });
  });

  it('fails if the target does not catch up in time', () => {
    const leader = TestMember.settledLeader();
    leader.propose(1);
    leader.transfer(B);
    leader.pass(electionTimeoutMs - 1);
    leader.accept(C, 3);
    leader.pass(1);
    expect(leader.effectsOf('transfer-settled')).toMatchObject([
      { outcome: { type: 'refused', reason: 'target-behind' } },
    ]);
  });

  it('fails immediately when the connection to the target closes', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B);
    leader.step({ type: 'peer-disconnected', peer: B });
    expect(leader.effectsOf('transfer-settled')).toMatchObject([{ outcome: { reason: 'target-unreachable' } }]);
  });

  it.each([
    ['a learner', { learners: [D] }, D, { type: 'refused', reason: 'not-a-voter' }],
    ['a stranger', {}, D, { type: 'refused', reason: 'not-a-voter' }],
    ['the leader itself', {}, A, { type: 'already' }],
    [
      'an unspecified target in a single-voter cluster',
      { voters: [A] },
      null,
      { type: 'refused', reason: 'no-voter-present' },
    ],
  ] as const)('to %s does not start', (_, options, to, outcome) => {
    const leader = TestMember.settledLeader(options);
    leader.transfer(to);
    expect(leader.effectsOf('transfer-settled')).toMatchObject([{ outcome }]);
    expect(leader.status.transferTarget).toBe(null);
  });

  it('to another target replaces the first one, but a repeated request is rejected', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B, 1);
    leader.transfer(B, 2);
    leader.transfer(C, 3);
    expect(leader.effectsOf('transfer-settled')).toMatchObject([
      { request: 2, outcome: { reason: 'transfer-in-progress' } },
      { request: 1, outcome: { reason: 'superseded' } },
    ]);
    expect(leader.sentOf('timeout-now', C)).toMatchObject([{ successor: B }, { successor: C }]);
  });

  it('blocks membership changes', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B);
    leader.step({ type: 'change', request: asRequestId(9), changes: [{ type: 'remove', member: B }] });
    expect(leader.settled).toMatchObject([{ outcome: { type: 'refused', reason: 'transfer-in-progress' } }]);
  });

  it('succeeds when the new leader is known', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B);
    leader.receive(B, voteRequest(3, 2, 2));
    expect(leader.status.role).toBe('follower');
    expect(leader.sentOf('vote-response', B)).toMatchObject([{ granted: true }]);
    leader.receive(B, appendRequest({ term: 3, previous: [2, 2] }));
    expect(leader.effectsOf('transfer-settled')).toMatchObject([{ outcome: { type: 'transferred', leader: B } }]);
  });

  it('requested by a follower is made by the leader', () => {
    const follower = new TestMember();
    follower.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    follower.transfer(C);
    const [asked] = follower.sentOf('transfer-request', B);
    expect(asked).toMatchObject({ to: C });
    follower.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    expect(follower.effectsOf('transfer-settled')).toEqual([]);
    follower.receive(C, appendRequest({ term: 2, previous: [1, 1] }));
    expect(follower.effectsOf('transfer-settled')).toMatchObject([{ outcome: { type: 'transferred', leader: C } }]);
  });
});

describe('A member that is told to campaign', () => {
  it('campaigns immediately and without a pre-vote', () => {
    const target = new TestMember();
    target.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    target.clear();
    target.receive(B, { type: 'timeout-now', term: asTerm(1), successor: A });
    expect(target.status).toMatchObject({ role: 'candidate', term: 2 });
    expect(target.sentOf('pre-vote-request')).toEqual([]);
    expect(target.sentOf('vote-request', C).length).toBe(1);
  });

  it.each(['before', 'after'])('is elected by voters that hear of the transfer %s the vote request', (order) => {
    const voter = new TestMember({ self: C });
    // The limit on how often a member may disrupt a leader does not apply to a named successor.
    for (let term = 1; term < 9; term += 1) {
      const news = { type: 'timeout-now', term: asTerm(term), successor: A } as const;
      voter.receive(B, appendRequest({ term, previous: [1, 1] }));
      voter.clear();
      if (order === 'before') voter.receive(B, news);
      voter.receive(A, voteRequest(term + 1, 1, 1));
      if (order === 'after') {
        expect(voter.sentOf('vote-response')).toEqual([]);
        voter.receive(D, news); // not its leader
        expect(voter.sentOf('vote-response')).toEqual([]);
        voter.receive(B, news);
      }
      expect(voter.sentOf('vote-response', A)).toMatchObject([{ term: term + 1, granted: true }]);
    }
  });

  it('does not campaign if it is not a voter, or if the sender is not its leader', () => {
    const learner = new TestMember({ self: D, learners: [D] });
    learner.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    learner.receive(B, { type: 'timeout-now', term: asTerm(1), successor: D });
    const follower = new TestMember();
    follower.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    follower.receive(C, { type: 'timeout-now', term: asTerm(1), successor: A });
    for (const { status } of [learner, follower]) expect(status).toMatchObject({ role: 'follower', term: 1 });
  });
});

describe('A leader steps down', () => {
  it('when it is removed, and has a successor within 50 ms', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const cluster = TestCluster.ledBy(A, abc, {}, { seed });
      cluster.of(A).requestChange(changesOf('remove', A));
      const isReplaced = (): boolean => cluster.leaders.some((id) => id !== A);
      expect(cluster.passUntil(isReplaced, 50), `seed ${seed}`).toBe(true);
    }
  });

  it('when its disk stalls for an election timeout, and does not campaign during the stall', () => {
    const leader = TestMember.leader({ slowDisk: true });
    leader.propose(1);
    for (let turn = 0; turn < 5; turn += 1) {
      leader.accept(B, 3);
      leader.accept(C, 3);
      leader.pass(electionTimeoutMs / 4);
    }
    expect(leader.traces('step-down')).toEqual([{ type: 'step-down', reason: 'disk-stalled' }]);
    expect(leader.sentOf('timeout-now', B).length).toBe(1);
    expect(leader.status).toMatchObject({ role: 'follower', commitIndex: 3 });
    leader.clear();
    leader.pass(5_000);
    expect(leader.sentOf('pre-vote-request')).toEqual([]);
    leader.persistAll();
    leader.pass(2 * electionTimeoutMs);
    expect(leader.sentOf('pre-vote-request').length).toBeGreaterThan(0);
  });

  it('only if its disk completes no writes at all, not if each write is merely slow', () => {
    const leader = TestMember.leader({ slowDisk: true });
    leader.clear();
    for (let number = 1; number <= 6; number += 1) leader.propose(number);
    const writes = leader.persists.map(({ persistId }) => persistId);
    expect(writes.length).toBe(6);
    const passWithAnswers = (ms: number): void => {
      leader.pass(ms);
      leader.accept(B, 8);
      leader.accept(C, 8);
    };
    for (const persistId of writes.slice(0, 5)) {
      passWithAnswers(electionTimeoutMs / 2);
      leader.step({ type: 'persisted', persistId });
    }
    passWithAnswers(electionTimeoutMs / 2);
    expect(leader.status.role).toBe('leader');
    leader.pass(electionTimeoutMs / 2);
    expect(leader.traces('step-down')).toEqual([{ type: 'step-down', reason: 'disk-stalled' }]);
  });
});

describe('A requested transfer', () => {
  it('to a follower that was offline catches it up first', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isolate(C);
    cluster.of(A).propose(1, 2, 3);
    cluster.settle();
    cluster.heal();
    cluster.of(A).transfer(C);
    cluster.of(A).pass(heartbeatMs);
    cluster.settle();
    expect(cluster.leaders).toEqual([C]);
    expect(cluster.of(C).status).toMatchObject({ term: 3, commitIndex: 6 });
  });

  it('to a follower that needs a snapshot waits for that snapshot', () => {
    const leader = TestMember.settledLeader({ trailingEntries: 0 });
    for (let n = 1; n <= 5; n += 1) leader.propose(n);
    leader.accept(B, 7);
    leader.step({ type: 'peer-disconnected', peer: C });
    leader.step({ type: 'snapshot-taken', snapshot: leader.raft.snapshotMetadata()! });
    expect(leader.status.firstIndex).toBe(8);
    leader.clear();
    leader.transfer(C);
    leader.pass(heartbeatMs);
    const [offer] = leader.sentOf('snapshot-offer', C);
    const { session, round } = offer!;
    leader.receive(C, { type: 'snapshot-accepted', term: asTerm(2), session, round });
    expect(leader.sentOf('timeout-now')).toEqual([]);
    leader.accept(C, 7, round);
    expect(leader.sentOf('timeout-now', C).length).toBe(1);
  });

  it('to the leader itself succeeds immediately, and does not stop the current transfer', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B, 1);
    leader.transfer(A, 2);
    expect(leader.effectsOf('transfer-settled')).toMatchObject([{ request: 2, outcome: { type: 'already' } }]);
    expect(leader.status.transferTarget).toBe(B);
  });

  it('to the same target does not extend the timeout', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B, 1);
    leader.pass(electionTimeoutMs - 10);
    leader.accept(C, 2);
    leader.transfer(B, 2);
    leader.pass(10);
    expect(
      leader
        .effectsOf('transfer-settled')
        .map(({ request, outcome }) => [request, 'reason' in outcome && outcome.reason]),
    ).toEqual([
      [2, 'transfer-in-progress'],
      [1, 'timeout'],
    ]);
  });

  it('to a member whose removal or demotion is in the log does not start', () => {
    for (const type of ['remove', 'demote'] as const) {
      const leader = TestMember.settledLeader();
      leader.step({ type: 'change', request: asRequestId(1), changes: [{ type, member: B }] });
      expect(leader.status.commitIndex).toBe(2);
      leader.transfer(B, 2);
      expect(leader.effectsOf('transfer-settled')).toMatchObject([
        { outcome: { type: 'refused', reason: 'not-a-voter' } },
      ]);
    }
  });

  it('is reported as lost if a third member becomes the leader', () => {
    const leader = TestMember.settledLeader();
    leader.transfer(B);
    leader.receive(C, appendRequest({ term: 5, previous: [2, 2] }));
    expect(leader.effectsOf('transfer-settled')).toMatchObject([
      { outcome: { type: 'refused', reason: 'leadership-lost' } },
    ]);
    expect(leader.status).toMatchObject({ role: 'follower', leader: C, transferTarget: null });
  });

  it('still takes effect if its caller abandons it, but is not reported', () => {
    const follower = new TestMember();
    follower.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    follower.transfer(C);
    follower.step({ type: 'forget', request: asRequestId(1) });
    follower.receive(C, appendRequest({ term: 2, previous: [1, 1] }));
    expect(follower.effectsOf('transfer-settled')).toEqual([]);
  });

  it('from a follower is rejected with a reason, whether by the leader or by a non-leader', () => {
    const leader = TestMember.settledLeader({ learners: [D] });
    const request = asRequestId(8);
    leader.receive(B, { type: 'transfer-request', term: asTerm(2), request, to: D });
    leader.receive(B, { type: 'transfer-request', term: asTerm(2), request, to: C });
    leader.step({ type: 'peer-disconnected', peer: C });
    expect(leader.sentOf('transfer-response', B)).toMatchObject([
      { outcome: { reason: 'not-a-voter' } },
      { outcome: { reason: 'target-unreachable' } },
    ]);
    const follower = new TestMember();
    follower.receive(C, { type: 'transfer-request', term: asTerm(1), request, to: A });
    expect(follower.sentOf('transfer-response', C)).toMatchObject([{ outcome: { reason: 'not-leader' } }]);
    follower.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    follower.transfer(C, 3);
    const asked = follower.sentOf('transfer-request', B)[0]!.request;
    const outcome = { type: 'refused', reason: 'target-behind' } as const;
    follower.receive(C, { type: 'transfer-response', term: asTerm(1), request: asked, outcome });
    expect(follower.effectsOf('transfer-settled'), 'the request was sent to B').toEqual([]);
    follower.receive(B, { type: 'transfer-response', term: asTerm(1), request: asked, outcome });
    expect(follower.effectsOf('transfer-settled')).toMatchObject([{ request: 3, outcome }]);
  });

  it('without a known leader is rejected', () => {
    const member = new TestMember();
    member.transfer(null);
    expect(member.effectsOf('transfer-settled')).toMatchObject([
      { outcome: { type: 'refused', reason: 'not-leader' } },
    ]);
  });

  it('followed by a transfer back preserves the log and all commands', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(C).propose(1);
    cluster.settle();
    cluster.of(A).transfer(B);
    cluster.of(C).propose(2);
    cluster.settle();
    expect(cluster.leaders).toEqual([B]);
    cluster.of(A).transfer(A, 2);
    cluster.of(C).propose(3);
    cluster.settle();
    expect(cluster.leaders).toEqual([A]);
    cluster.pass(2 * electionTimeoutMs);
    expect(cluster.of(C).status).toMatchObject({ waitingProposals: 0, term: 4 });
  });
});

describe('A removed member', () => {
  it('does not campaign when told to', () => {
    const member = new TestMember({ voters: [B, C] });
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], leaderCommit: 1 }));
    member.receive(B, { type: 'timeout-now', term: asTerm(1), successor: A });
    expect(member.status).toMatchObject({ role: 'follower', term: 1 });
    expect(member.sentOf('vote-request')).toEqual([]);
  });
});
