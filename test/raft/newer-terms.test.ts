import { numberLimit as wireNumberLimit } from '../../src/wire/checks.ts';
import { describe, expect, it } from 'vitest';
import { TestCluster } from './support/test-cluster.ts';
import { Raft, emptyRestored, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { asEventId, asLogIndex, asSequence, asTerm, numberLimit, type MessageBody } from '../../src/raft/types.ts';
import {
  A,
  B,
  C,
  D,
  E,
  TestMember,
  appendRejected,
  appendRequest,
  configurationOf,
  electionTimeoutMs,
  entry,
  timing,
  voteRequest,
} from './support/test-member.ts';

const million = 1_000_000;
const accepted = (term: number): MessageBody => ({
  type: 'append-accepted',
  term: asTerm(term),
  matchIndex: asLogIndex(0),
  round: 0,
});

describe('An implausibly large number is rejected', () => {
  it.each([2 ** 53 - 2, 2 ** 48, 2 ** 48 - 1, million + 2])('as the term %d', (term) => {
    const member = new TestMember({ log: [1, 1] });
    for (const message of [
      accepted(term),
      appendRejected(term),
      voteRequest(term, 0, 0),
      appendRequest({ term, previous: [2, 1] }),
    ])
      member.receive(B, message);
    expect(member.rejections.length).toBe(4);
    expect(member.status).toMatchObject({ term: 1, leader: null });
  });

  it('as a term reached in many small steps, because the limit is relative to the log', () => {
    const member = new TestMember({ log: [1, 1] });
    for (let step = 1; step < 100; step += 1) {
      member.receive(B, voteRequest(1 + (step * million) / 2, 1, 1));
      member.now += electionTimeoutMs;
    }
    expect(member.status.term).toBeLessThanOrEqual(1 + million + 100 * 1_000);
  });

  it('in an entry, in a snapshot and in a command', () => {
    const huge = 2 ** 48;
    const member = new TestMember({ log: [1, 1] });
    const snapshot = {
      index: asLogIndex(huge),
      term: asTerm(1),
      configuration: configurationOf([A, B]),
      configurationIndex: asLogIndex(1),
      sessions: [],
    };
    const offer = { type: 'snapshot-offer', term: asTerm(1), session: 1, round: 1 } as const;
    const messages: MessageBody[] = [
      { ...offer, snapshot },
      { ...offer, snapshot: { ...snapshot, index: asLogIndex(9), sessions: [[B, asSequence(huge + 1)]] } },
      { type: 'propose', term: asTerm(1), commands: [{ sequence: asSequence(huge + 1), payload: new Uint8Array() }] },
      appendRequest({ term: 1, previous: [huge, 1] }),
      appendRequest({ term: 1, previous: [2, 1], leaderCommit: huge }),
      appendRequest({ term: 1, previous: [2, 1], entries: [entry(3, huge)] }),
    ];
    for (const message of messages) member.receive(B, message);
    expect(member.rejections.length).toBe(messages.length);
    expect(member.status).toMatchObject({ term: 1, lastIndex: 2, leader: null });
  });

  it('in the epoch, even by a new member', () => {
    const raft = new Raft({ self: A, random: () => 0, timing, restored: emptyRestored, now: 0 });
    const message = { ...appendRequest({ term: 1, entries: [entry(1, 1)] }), epoch: million + 1, event: asEventId(1) };
    raft.step({ type: 'message', from: B, message }, 0);
    expect(raft.status()).toMatchObject({ epoch: 0, lastIndex: 0 });
  });

  it('in the response to a read, from a member that was not asked', () => {
    const member = new TestMember({ log: [1, 1] });
    member.receive(B, appendRequest({ term: 1, previous: [2, 1], leaderCommit: 2 }));
    member.step({ type: 'read', request: 1 as never });
    const [asked] = member.sentOf('read-request', B);
    const answer = { type: 'read-response', term: asTerm(1), request: asked!.request } as const;
    member.receive(C, { ...answer, readIndex: asLogIndex(2 ** 40) });
    member.receive(B, { ...answer, readIndex: asLogIndex(2) });
    expect(member.settled).toMatchObject([{ type: 'read-ready' }]);
  });
});

describe("A member whose term is far from the others'", () => {
  const far = 5 * million;
  it('adopts a far newer term if a majority of voters report it, but never from a single member', () => {
    const member = new TestMember({ voters: [A, B, C, D, E] });
    for (let n = 0; n < 3; n += 1) member.receive(B, appendRequest({ term: far, previous: [1, 1] }));
    expect(member.status.term).toBe(1);
    // The member asks the others, whose responses contain their terms.
    expect(member.sentOf('pre-vote-request').length).toBeGreaterThan(0);
    const answer = { type: 'pre-vote-response', granted: false, askedTerm: asTerm(2) } as const;
    member.receive(C, { ...answer, term: asTerm(far) });
    expect(member.status.term).toBe(1);
    member.receive(D, { ...answer, term: asTerm(far + 1) });
    expect(member.status.term).toBe(far);
    member.receive(B, appendRequest({ term: far, previous: [1, 1] }));
    expect(member.status.leader).toBe(B);
  });

  it('makes its leader catch up in steps if it is far ahead', () => {
    const leader = TestMember.leader();
    for (let round = 0; leader.status.term < far; round += 1) {
      expect(round).toBeLessThan(11);
      leader.pass(5 * electionTimeoutMs);
      if (leader.status.role !== 'leader') leader.campaign();
      leader.receive(B, { type: 'vote-response', term: leader.status.term, granted: true });
      leader.receive(C, appendRejected(far));
      leader.receive(C, appendRejected(far));
    }
    expect(leader.status.term).toBe(far);
  });

  it("starts near the cluster's term if it has just joined", () => {
    const raft = new Raft({
      self: A,
      random: () => 0,
      timing,
      restored: emptyRestored,
      now: 0,
      joinedAt: { epoch: 0, index: asLogIndex(9), term: asTerm(far) },
    });
    const message = { ...appendRequest({ term: far + 3, entries: [entry(1, 1)] }), epoch: 0, event: asEventId(1) };
    raft.step({ type: 'message', from: B, message }, 0);
    expect(raft.status()).toMatchObject({ term: far + 3, leader: B });
  });
});

describe('A member that always sends newer terms', () => {
  it('does not depose a live leader', () => {
    const member = new TestMember({ log: [1, 1] });
    member.receive(B, appendRequest({ term: 1, previous: [2, 1] }));
    for (let term = 2; term < 50; term += 1) member.receive(C, accepted(term));
    expect(member.status).toMatchObject({ term: 1, leader: B });
    const leader = TestMember.leader();
    for (let term = 3; term < 50; term += 1) leader.receive(C, accepted(term));
    expect(leader.status).toMatchObject({ role: 'leader', term: 2 });
  });

  it.each([
    ['rejecting appends', (term: number) => appendRejected(term)],
    ['campaigning', (term: number) => voteRequest(term, 0, 0)],
  ])('disrupts the others only briefly by %s', (_, message) => {
    const cluster = TestCluster.ledBy(A, [A, B, C, D]);
    cluster.crash(D);
    const members = [...cluster.members.values()];
    let msWithLeader = 0;
    for (let ms = 0; ms < 30_000; ms += 10) {
      const term = Math.max(...members.map(({ status }) => status.term)) + 1;
      for (const member of members) member.receive(D, message(term));
      cluster.pass(10);
      const [leader] = cluster.leaders;
      if (leader !== undefined && members.every(({ status }) => status.leader === leader)) msWithLeader += 10;
    }
    expect(msWithLeader).toBeGreaterThan(27_000);
  });
});

describe('A member that sends the highest acceptable term', () => {
  it.each([3, 4])('cannot stop the others in a cluster of %d from electing a leader', (size) => {
    const ids = [A, B, C, D].slice(0, size);
    const hostile = ids.pop() ?? D;
    const cluster = TestCluster.ledBy(A, [...ids, hostile]);
    cluster.crash(hostile);
    for (let round = 0; round < 10; round += 1) {
      const leader = cluster.of(cluster.leaders[0] ?? A);
      leader.receive(hostile, appendRejected(leader.status.term + million));
      expect(
        cluster.passUntil(() => cluster.leaders.length === 1, 5 * electionTimeoutMs),
        `round ${round}`,
      ).toBe(true);
      cluster.pass(5 * electionTimeoutMs);
    }
  });
});

describe('Recovery', () => {
  it('uses the same number limit as the codecs', () => {
    expect(numberLimit).toBe(wireNumberLimit);
  });

  it('starts in an epoch that new members accept', () => {
    const restored = { ...emptyRestored, entries: [] };
    const { hardState } = recoverFromLostMajority(A, restored, () => 1 - 2 ** -53);
    expect(hardState.epoch).toBeLessThanOrEqual(million);
  });
});
