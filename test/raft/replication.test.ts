import { describe, expect, it } from 'vitest';
import { limits } from '../../src/raft/limits.ts';
import { asLogIndex, asPersistId, asRequestId, asTerm } from '../../src/raft/types.ts';
import { seededRandom } from '../support/seeded-random.ts';
import { TestCluster } from './support/test-cluster.ts';
import {
  A,
  B,
  C,
  D,
  E,
  TestMember,
  appendRequest,
  command,
  electionTimeoutMs,
  entry,
  heartbeatMs,
} from './support/test-member.ts';

function reject(leader: TestMember, rejectedIndex: number, conflict: readonly [number, number]): void {
  leader.receive(B, {
    type: 'append-rejected',
    term: leader.status.term,
    rejectedIndex: asLogIndex(rejectedIndex),
    conflictIndex: asLogIndex(conflict[0]),
    conflictTerm: asTerm(conflict[1]),
    round: leader.lastRoundTo(B),
  });
}

const abc = [A, B, C];
const entriesSent = (leader: TestMember, to: typeof A) =>
  leader.sentOf('append-request', to).filter(({ entries }) => entries.length > 0);

describe('A leader', () => {
  it("pipelines appends once the follower's log matches its own", () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.clear();
    leader.propose(1);
    leader.propose(2);
    leader.propose(3);
    expect(leader.sentOf('append-request', B).map(({ previousIndex }) => previousIndex)).toEqual([2, 3, 4]);
    expect(leader.sentOf('append-request', C), 'C has not answered a probe yet').toEqual([]);
  });

  it('announces a commit immediately if nothing else is in flight, and otherwise with the next message', () => {
    const leader = TestMember.leader();
    for (const follower of [B, C]) leader.accept(follower, 2);
    leader.propose(1);
    leader.propose(2);
    leader.clear();
    leader.accept(B, 3);
    expect(leader.status.commitIndex).toBe(3);
    expect(leader.sentOf('append-request'), 'entry 4 is in flight').toEqual([]);
    leader.accept(B, 4);
    const notice = { entries: [], leaderCommit: 4 };
    expect(leader.sends().map(({ to }) => to)).toEqual([B, C]);
    expect(leader.sentOf('append-request')).toMatchObject([notice, notice]);

    leader.propose(3);
    leader.propose(4);
    leader.accept(B, 5);
    leader.clear();
    leader.propose(5);
    expect(leader.sentOf('append-request', C)).toMatchObject([{ previousIndex: 6, leaderCommit: 5 }]);
    leader.accept(B, 6);
    leader.clear();
    leader.pass(heartbeatMs);
    expect(leader.sentOf('append-request', C)).toMatchObject([{ entries: [], leaderCommit: 6 }]);
  });

  it('briefly delays announcing a commit, in case it can piggyback on the next append', () => {
    const commitNoticeMs = 2;
    const leader = TestMember.leader({ commitNoticeMs });
    for (const follower of [B, C]) leader.accept(follower, 2);
    leader.propose(1);
    leader.pass(1);
    leader.clear();
    leader.accept(B, 3);
    expect(leader.status.commitIndex).toBe(3);
    expect(leader.sentOf('append-request')).toEqual([]);
    expect(leader.wakeAt, 'the core asks for a timer').toBe(leader.now + commitNoticeMs);
    leader.pass(1);
    expect(leader.sentOf('append-request')).toEqual([]);
    leader.pass(1);
    const notice = { entries: [], leaderCommit: 3 };
    expect(leader.sentOf('append-request')).toMatchObject([notice, notice]);

    leader.propose(2);
    leader.accept(B, 4);
    leader.clear();
    leader.propose(3);
    expect(leader.sentOf('append-request', B)).toMatchObject([{ previousIndex: 4, leaderCommit: 4 }]);
    leader.clear();
    leader.pass(10 * commitNoticeMs);
    expect(leader.sentOf('append-request', B), 'B knows the commit already').toEqual([]);
  });

  it('announces a committed configuration immediately, because the leader may step down after it', () => {
    const leader = TestMember.leader();
    for (const follower of [B, C]) leader.accept(follower, 2);
    leader.step({ type: 'change', request: asRequestId(1), changes: [{ type: 'remove', member: A }] });
    leader.propose(1);
    leader.clear();
    for (const follower of [B, C]) leader.accept(follower, 3);
    expect(leader.sentOf('append-request', C)).toMatchObject([{ entries: [], leaderCommit: 3 }]);
    expect(leader.status.role).toBe('follower');
  });

  it('skips a whole conflicting term in one round trip', () => {
    const leader = TestMember.leader({ log: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6] });
    leader.clear();
    reject(leader, 10, [10, 3]);
    expect(leader.sentOf('append-request', B)).toMatchObject([
      { previousIndex: 3, previousTerm: 1, entries: { length: 8 } },
    ]);
  });

  it('probes again if a lost append leads to a rejected heartbeat', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.propose(1);
    leader.propose(2);
    leader.pass(heartbeatMs);
    leader.clear();
    reject(leader, 4, [2, 2]);
    expect(leader.sentOf('append-request', B)).toMatchObject([
      { previousIndex: 2, entries: [{ index: 3 }, { index: 4 }] },
    ]);
  });

  it('ignores a late rejection of entries that were accepted since', () => {
    const leader = TestMember.leader({ log: [1, 1, 1, 1] });
    leader.accept(B, 5);
    leader.clear();
    reject(leader, 4, [1, 1]);
    expect(leader.sent(B)).toEqual([]);
    expect(leader.status.peers[0]).toMatchObject({ matchIndex: 5, nextIndex: 6 });
  });

  it('sends entries again immediately over a new connection', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.propose(1);
    leader.step({ type: 'peer-disconnected', peer: B });
    leader.clear();
    leader.step({ type: 'peer-connected', peer: B });
    expect(leader.sentOf('append-request', B)).toMatchObject([{ previousIndex: 2, entries: [{ index: 3 }] }]);
  });

  it('limits the size of messages', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.clear();
    leader.step({ type: 'propose', commands: Array.from({ length: 10 }, (_, n) => command(n + 1, 12 * 1024)) });
    const sizes = leader.sentOf('append-request', B).map(({ entries }) => entries.length);
    expect(sizes).toEqual([2, 2, 2, 2, 2]);
  });

  it('limits the bytes in flight to a follower', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.clear();
    leader.step({ type: 'propose', commands: Array.from({ length: 20 }, (_, n) => command(n + 1, 500 * 1024)) });
    const sent = leader.sentOf('append-request', B).length;
    expect(sent).toBeLessThan(12);
    leader.accept(B, 4);
    expect(leader.sentOf('append-request', B).filter(({ entries }) => entries.length > 0).length).toBe(sent + 2);
  });
});

describe('A follower whose log may not match', () => {
  it('is sent only one append until it responds to that or to a heartbeat', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.step({ type: 'peer-disconnected', peer: B });
    expect(leader.peer(B)).toMatchObject({ state: 'probing', nextIndex: 3 });
    leader.clear();
    leader.propose(1);
    leader.propose(2);
    leader.propose(3);
    expect(entriesSent(leader, B).map(({ entries }) => entries.map(({ index }) => index))).toEqual([[3]]);
    leader.clear();
    leader.pass(heartbeatMs);
    expect(leader.sentOf('append-request', B), 'a heartbeat at the position that may match').toMatchObject([
      { previousIndex: 2, entries: [] },
    ]);
    leader.accept(B, 2);
    expect(leader.peer(B).state).toBe('replicating');
    expect(entriesSent(leader, B)).toMatchObject([{ entries: [{ index: 3 }, { index: 4 }, { index: 5 }] }]);
  });

  it('is probed again if it reconnects with an older copy of its log', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.step({ type: 'peer-disconnected', peer: B });
    leader.step({ type: 'peer-connected', peer: B });
    leader.clear();
    const rejection = { rejectedIndex: asLogIndex(2), conflictIndex: asLogIndex(1), conflictTerm: leader.status.term };
    leader.receive(B, { type: 'append-rejected', term: leader.status.term, ...rejection, round: 1 });
    expect(entriesSent(leader, B).flatMap(({ entries }) => entries.map(({ index }) => index))).toContain(2);
  });

  it('is confirmed as matching by a heartbeat if it already has every entry', () => {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.step({ type: 'peer-disconnected', peer: B });
    leader.pass(heartbeatMs);
    leader.accept(B, 2);
    expect(leader.peer(B)).toMatchObject({ state: 'replicating', nextIndex: 3 });
  });
});

describe('Appends in flight', () => {
  function saturated(): TestMember {
    const leader = TestMember.leader();
    leader.accept(B, 2);
    leader.clear();
    for (let n = 1; n <= limits.inFlightAppends + 10; n += 1) leader.propose(n);
    return leader;
  }

  it('are limited in number, but heartbeats continue', () => {
    const leader = saturated();
    expect(entriesSent(leader, B).length).toBe(limits.inFlightAppends);
    leader.clear();
    leader.pass(heartbeatMs);
    expect(leader.sentOf('append-request', B)).toMatchObject([{ entries: [] }]);
  });

  it('leave the window when they are acknowledged, and outdated answers have no effect', () => {
    const leader = saturated();
    leader.clear();
    leader.accept(B, 2);
    expect(entriesSent(leader, B), 'acknowledged before').toEqual([]);
    leader.accept(B, 4);
    // All waiting entries fit into one message.
    expect(entriesSent(leader, B)).toMatchObject([{ previousIndex: 2 + limits.inFlightAppends }]);
    leader.clear();
    leader.accept(B, 3);
    leader.propose(limits.inFlightAppends + 11);
    expect(entriesSent(leader, B).length, 'two appends were acknowledged, and one was sent').toBe(1);
    leader.propose(limits.inFlightAppends + 12);
    expect(entriesSent(leader, B).length).toBe(1);
  });

  it('that were all lost are sent again after a rejected heartbeat', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isolate(C);
    for (let n = 1; n <= limits.inFlightAppends + 10; n += 1) cluster.of(A).propose(n);
    cluster.settle();
    expect(cluster.of(A).status.commitIndex).toBe(limits.inFlightAppends + 12);
    cluster.heal();
    cluster.of(A).pass(heartbeatMs);
    cluster.settle();
    expect(cluster.of(C).status.commitIndex).toBe(limits.inFlightAppends + 12);
  });

  it('may arrive in any order and twice, and all logs are equal afterwards', () => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const random = seededRandom(seed);
      const cluster = TestCluster.ledBy(A, abc);
      for (let n = 1; n <= 10; n += 1) {
        cluster.of(A).propose(n);
        if (n % 3 === 0) cluster.of(A).pass(10);
      }
      for (let turn = 0; turn < 6; turn += 1) {
        const messages = cluster.takeMessages();
        const shuffled = [...messages, ...messages.filter(() => random() < 0.3)]
          .map((envelope) => ({ envelope, key: random() }))
          .sort((a, b) => a.key - b.key);
        cluster.deliver(shuffled.map(({ envelope }) => envelope));
      }
      cluster.pass(2 * heartbeatMs);
      for (const id of abc) {
        expect(cluster.of(id).status, `seed ${seed}`).toMatchObject({ commitIndex: 12, lastIndex: 12 });
        expect(cluster.of(id).raft.entries(asLogIndex(1), asLogIndex(12))).toEqual(
          cluster.of(A).raft.entries(asLogIndex(1), asLogIndex(12)),
        );
        expect(cluster.of(id).rejections).toEqual([]);
      }
    }
  });
});

describe('A commit', () => {
  it('is announced by the next heartbeat to a follower whose acknowledgements were lost', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isLost = ({ from, to, message }) =>
      (from === C && to === A) || (to === C && message.type === 'append-request' && message.leaderCommit > 2);
    cluster.of(A).propose(1, 2);
    cluster.settle();
    expect(cluster.of(A).status.commitIndex).toBe(4);
    expect(cluster.of(C).status).toMatchObject({ lastIndex: 4, commitIndex: 2 });
    cluster.isLost = ({ from }) => from === C;
    cluster.of(A).pass(heartbeatMs);
    cluster.settle();
    expect(cluster.of(C).status.commitIndex).toBe(4);
  });

  it('waits for an entry of the new term, even if all members have the earlier entries', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(A).propose(1);
    // All members have entry 3, nobody knows that it is committed, and A crashes.
    cluster.isLost = ({ from, message }) => from !== A && message.type === 'append-accepted';
    cluster.settle();
    for (const id of abc) expect(cluster.of(id).status).toMatchObject({ lastIndex: 3, commitIndex: 2 });
    cluster.isolate(A);
    cluster.forgetLeader(C);
    // B is elected, but nobody receives its no-op.
    cluster.isLost = ({ from, to, message }) =>
      [from, to].includes(A) || (message.type === 'append-request' && message.entries.length > 0);
    cluster.campaign(B);
    cluster.of(B).pass(heartbeatMs);
    cluster.settle();
    expect(cluster.of(B).status).toMatchObject({ role: 'leader', term: 3, commitIndex: 2 });
    expect(cluster.of(B).peer(C), 'a majority has entry 3').toMatchObject({ matchIndex: 3 });
    cluster.isolate(A);
    cluster.of(B).step({ type: 'peer-connected', peer: C });
    cluster.of(B).pass(heartbeatMs);
    cluster.settle();
    cluster.of(B).pass(heartbeatMs);
    cluster.settle();
    for (const id of [B, C]) expect(cluster.of(id).status).toMatchObject({ lastIndex: 4, commitIndex: 4 });
  });

  it('does not count acknowledgements from learners or non-members', () => {
    const leader = TestMember.leader({ learners: [D] });
    leader.accept(D, 2);
    leader.accept(E, 2);
    expect(leader.status.commitIndex).toBe(0);
    leader.accept(B, 2);
    expect(leader.status.commitIndex).toBe(2);
  });
});

describe('Three leaders that overwrite the same position during a slow write', () => {
  it('each get an acknowledgement only for their own entry', () => {
    const member = new TestMember({ slowDisk: true, voters: [A, B, C, D, E] });
    const leaders = [
      [B, 2],
      [C, 3],
      [D, 4],
    ] as const;
    for (const [leader, term] of leaders) {
      member.receive(leader, appendRequest({ term, previous: [1, 1], entries: [entry(2, term)] }));
    }
    const writes = member.persists.map(({ persistId }) => persistId);
    expect(writes.length).toBe(3);
    const acknowledgements = member.sends().filter(({ message }) => message.type === 'append-accepted');
    expect(acknowledgements.map(({ to, after }) => [to, after])).toEqual(
      leaders.map(([leader], position) => [leader, writes[position]]),
    );
    const durable = writes.map((persistId) => {
      member.step({ type: 'persisted', persistId });
      return member.status.durableIndex;
    });
    expect(durable, 'the first two writes contain replaced entries').toEqual([1, 1, 2]);
  });

  it('do not get an acknowledgement for entries that are not durable', () => {
    const member = new TestMember({ slowDisk: true });
    member.receive(B, appendRequest({ term: 2, previous: [1, 1], entries: [entry(2, 2)] }));
    member.receive(C, appendRequest({ term: 3, previous: [1, 1], entries: [entry(2, 3)] }));
    member.clear();
    member.step({ type: 'persisted', persistId: asPersistId(1) });
    member.receive(C, appendRequest({ term: 3, previous: [2, 3], round: 2 }));
    expect(
      member.sends(C),
      'the first write held the replaced entry, so the answer waits for the second',
    ).toMatchObject([{ after: 2, message: { type: 'append-accepted', matchIndex: 2 } }]);
  });
});

describe('A leader with a full uncommitted log', () => {
  it('rejects commands with a reason, and accepts them again after a commit', () => {
    const leader = TestMember.leader();
    const all = [B, C];
    const big = limits.payloadBytes;
    for (let n = 1; n * big <= limits.uncommittedBytes + big; n += 1) {
      leader.receive(B, { type: 'propose', term: asTerm(2), commands: [command(n, big)] });
    }
    const { lastIndex } = leader.status;
    leader.receive(B, { type: 'propose', term: asTerm(2), commands: [command(lastIndex - 1, 1)] });
    expect(leader.status).toMatchObject({ lastIndex, proposalsHeld: 'uncommitted-log-full' });
    expect(leader.sentOf('propose-held', B).pop()).toMatchObject({ reason: 'uncommitted-log-full' });
    for (const id of all) leader.accept(id, lastIndex);
    leader.receive(B, { type: 'propose', term: asTerm(2), commands: [command(lastIndex - 1, 1)] });
    expect(leader.status).toMatchObject({ lastIndex: lastIndex + 1, proposalsHeld: null });
  });
});

describe('An uncommitted command from a lost leader', () => {
  it.each([
    { heldBy: 'one follower', survives: true, terms: [1, 2, 2, 3] },
    { heldBy: 'no other member', survives: false, terms: [1, 2, 3, 3] },
  ])('is applied exactly once under the next leader if $heldBy has it', ({ survives, terms }) => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(A).propose(1);
    cluster.isLost = ({ from, to }) => !(survives && from === A && to === B);
    cluster.settle();
    cluster.isolate(A);
    cluster.forgetLeader(C);
    cluster.campaign(B);
    expect(cluster.of(B).status.role).toBe('leader');
    cluster.of(A).pass(2 * electionTimeoutMs);
    cluster.heal();
    cluster.pass(2 * heartbeatMs);
    for (const id of abc) expect(cluster.of(id).logTerms).toEqual(terms);
    expect(cluster.of(A).status).toMatchObject({ commitIndex: 4, waitingProposals: 0 });
  });
});
