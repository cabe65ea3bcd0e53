import { describe, expect, it } from 'vitest';
import { limits } from '../../src/raft/limits.ts';
import { asLogIndex, asRequestId, asTerm } from '../../src/raft/types.ts';
import { TestCluster } from './support/test-cluster.ts';
import {
  A,
  B,
  C,
  D,
  TestMember,
  appendRequest,
  configurationOf,
  electionTimeoutMs,
  heartbeatMs,
  logOf,
  snapshotAt,
  snapshotReceived,
} from './support/test-member.ts';

/** Creates a leader whose log is compacted after `count` applied commands. */
function compactedLeader(count = 10, trailingEntries = 0): TestMember {
  const leader = TestMember.leader({ trailingEntries });
  for (let n = 1; n <= count; n += 1) leader.propose(n);
  leader.accept(B, count + 2);
  leader.step({ type: 'snapshot-taken', snapshot: leader.raft.snapshotMetadata()! });
  leader.clear();
  return leader;
}

/** C has no entries and rejects a probe. */
function rejectFromC(leader: TestMember): void {
  const { lastIndex, term } = leader.status;
  const zero = { conflictIndex: asLogIndex(0), conflictTerm: asTerm(0) };
  const rejectedIndex = leader.status.peers.find(({ member }) => member === C)!.nextIndex - 1;
  leader.receive(C, { type: 'append-rejected', term, rejectedIndex: asLogIndex(rejectedIndex), ...zero, round: 1 });
  expect(lastIndex).toBeGreaterThan(0);
}

const abc = [A, B, C];

/** Creates a cluster whose leader A has compacted all entries that the isolated member C needs. */
function cutAhead(count = 10): TestCluster {
  const cluster = TestCluster.ledBy(A, abc, { [A]: { trailingEntries: 0 } });
  cluster.isolate(C);
  for (let n = 1; n <= count; n += 1) cluster.of(A).propose(n);
  cluster.settle();
  takeSnapshot(cluster.of(A));
  expect(cluster.of(A).status.firstIndex).toBe(count + 3);
  return cluster;
}

function takeSnapshot(member: TestMember): void {
  member.step({ type: 'snapshot-taken', snapshot: member.raft.snapshotMetadata()! });
}

/** Delivers messages until the leader sends the snapshot. */
function beginTransfer(cluster: TestCluster): void {
  cluster.of(A).pass(heartbeatMs);
  for (let turn = 0; turn < 10 && cluster.of(A).effectsOf('send-snapshot').length === 0; turn += 1) {
    cluster.deliver(cluster.takeMessages());
  }
}

/** Delivers all messages and snapshots. Returns the number of snapshot transfers. */
function settleWithData(cluster: TestCluster, isDataLost = (): boolean => false): number {
  let sent = 0;
  for (let turn = 0; turn < 50; turn += 1) {
    const data = [...cluster.members].flatMap(([from, member]) =>
      member.effectsOf('send-snapshot').map((effect) => ({ from, ...effect })),
    );
    const messages = cluster.takeMessages();
    cluster.deliver(messages);
    for (const { from, to, term, session, snapshot } of data) {
      sent += 1;
      if (isDataLost()) cluster.of(from).step({ type: 'snapshot-send-failed', to, term, session });
      else cluster.of(to).step({ type: 'snapshot-received', from, term, session, snapshot });
    }
    if (messages.length + data.length === 0) break;
  }
  return sent;
}

describe('A durable snapshot', () => {
  it('lets the log be compacted, apart from the trailing entries', () => {
    const leader = TestMember.leader({ trailingEntries: 3 });
    for (let n = 1; n <= 10; n += 1) leader.propose(n);
    leader.accept(B, 12);
    leader.step({ type: 'snapshot-taken', snapshot: leader.raft.snapshotMetadata()! });
    expect(leader.effectsOf('compact')).toEqual([{ type: 'compact', through: 9 }]);
    expect(leader.status).toMatchObject({ firstIndex: 10, snapshotIndex: 12, lastIndex: 12 });
  });

  it.each([
    [1_000_000, 1_100],
    [1_000, limits.trailingEntries],
  ])('with a limit of %i trailing bytes leaves %i trailing entries', (trailingBytes, kept) => {
    const leader = TestMember.leader({ trailingEntries: 1_100, trailingBytes });
    for (let n = 1; n <= 1_200; n += 1) {
      leader.propose(n);
      leader.accept(B, n + 2);
    }
    leader.step({ type: 'snapshot-taken', snapshot: leader.raft.snapshotMetadata()! });
    expect(leader.effectsOf('compact')).toEqual([{ type: 'compact', through: 1_202 - kept }]);
  });

  it('contains the configuration and client sessions as of its own index', () => {
    const leader = TestMember.leader();
    leader.propose(1);
    leader.accept(B, 3);
    const snapshot = leader.raft.snapshotMetadata();
    leader.propose(2);
    expect(snapshot).toEqual({ ...snapshotAt(3, 2), sessions: [[A, 2 ** 32 + 1]] });
  });

  it('is not taken until the epoch and term are durable, because a restart would otherwise revert to an older epoch', () => {
    const newcomer = new TestMember({ self: B, log: [], slowDisk: true });
    newcomer.receive(A, appendRequest({ term: 2, entries: logOf([2], configurationOf([A, B])), leaderCommit: 1 }), 7);
    expect(newcomer.status).toMatchObject({ epoch: 7, appliedIndex: 1 });
    expect(newcomer.raft.snapshotMetadata()).toBe(null);
    newcomer.persistAll();
    expect(newcomer.raft.snapshotMetadata()).toMatchObject({ index: 1 });
  });

  it('is ignored if it is older than the latest one', () => {
    const leader = compactedLeader();
    leader.step({ type: 'snapshot-taken', snapshot: snapshotAt(2, 2) });
    expect(leader.status.snapshotIndex).toBe(12);
    expect(leader.effectsOf('compact')).toEqual([]);
  });
});

describe('A follower that needs compacted entries', () => {
  it('gets an offer, then the snapshot, and then the entries after it', () => {
    const leader = compactedLeader();
    rejectFromC(leader);
    const [offered] = leader.sentOf('snapshot-offer', C);
    expect(offered).toMatchObject({ snapshot: { index: 12, term: 2 } });
    expect(leader.effectsOf('send-snapshot')).toEqual([]);
    const { session, round } = offered!;
    const accepted = { type: 'snapshot-accepted', term: asTerm(2), session, round } as const;
    leader.receive(C, accepted);
    leader.receive(C, accepted);
    expect(leader.effectsOf('send-snapshot')).toMatchObject([{ to: C, session, snapshot: { index: 12 } }]);
    leader.propose(11);
    expect(leader.sentOf('append-request', C)).toEqual([]);
    leader.clear();
    leader.accept(C, 12, round);
    expect(leader.sentOf('append-request', C)[0]).toMatchObject({ previousIndex: 12, entries: [{ index: 13 }] });
    expect(leader.peer(C).state).toBe('replicating');
  });

  it('delays further compaction during the transfer, so that it needs no second snapshot', () => {
    const leader = compactedLeader();
    rejectFromC(leader);
    const { session, round } = leader.sentOf('snapshot-offer', C)[0]!;
    leader.receive(C, { type: 'snapshot-accepted', term: asTerm(2), session, round });
    for (let n = 11; n <= 20; n += 1) leader.propose(n);
    leader.accept(B, 22);
    leader.step({ type: 'snapshot-taken', snapshot: leader.raft.snapshotMetadata()! });
    expect(leader.status).toMatchObject({ snapshotIndex: 22, firstIndex: 13 });
    leader.accept(C, 12, round);
    expect(leader.peer(C)).toMatchObject({ state: 'replicating' });
    expect(leader.status.firstIndex, 'C still needs the entries after the snapshot').toBe(13);
    leader.accept(C, 22);
    expect(leader.status.firstIndex, 'C has all entries').toBe(23);
  });

  it('does not delay compaction any longer once it is silent', () => {
    const leader = compactedLeader();
    rejectFromC(leader);
    const { session, round } = leader.sentOf('snapshot-offer', C)[0]!;
    leader.receive(C, { type: 'snapshot-accepted', term: asTerm(2), session, round });
    for (let n = 11; n <= 20; n += 1) leader.propose(n);
    leader.accept(B, 22);
    leader.accept(C, 12, round);
    leader.step({ type: 'snapshot-taken', snapshot: leader.raft.snapshotMetadata()! });
    expect(leader.status.firstIndex).toBe(13);
    for (let ms = 0; ms <= electionTimeoutMs; ms += heartbeatMs) {
      leader.pass(heartbeatMs);
      leader.accept(B, 22);
    }
    expect(leader.status.firstIndex).toBe(23);
  });

  it('does not delay compaction any longer once it is removed', () => {
    const leader = compactedLeader();
    rejectFromC(leader);
    const { session, round } = leader.sentOf('snapshot-offer', C)[0]!;
    leader.receive(C, { type: 'snapshot-accepted', term: asTerm(2), session, round });
    for (let n = 11; n <= 20; n += 1) leader.propose(n);
    leader.accept(B, 22);
    takeSnapshot(leader);
    expect(leader.status.firstIndex).toBe(13);
    leader.step({ type: 'change', request: asRequestId(1), changes: [{ type: 'remove', member: C }] });
    expect(leader.status.firstIndex).toBe(23);
  });

  it('counts as live if it responds during the transfer, and is sent nothing twice', () => {
    const leader = compactedLeader();
    rejectFromC(leader);
    leader.clear();
    leader.pass(75);
    expect(leader.sentOf('snapshot-offer', C).length, 'the repeated offer replaces the heartbeat').toBe(1);
    rejectFromC(leader);
    expect(leader.peer(C).state).toBe('snapshotting');
  });

  it('is probed again with the next heartbeat if the transfer failed', () => {
    const leader = compactedLeader();
    rejectFromC(leader);
    const { session, round } = leader.sentOf('snapshot-offer', C)[0]!;
    leader.receive(C, { type: 'snapshot-accepted', term: asTerm(2), session, round });
    leader.clear();
    leader.step({ type: 'snapshot-send-failed', to: C, term: asTerm(2), session: session + 1 });
    expect(leader.peer(C).state, 'another transfer').toBe('snapshotting');
    leader.step({ type: 'snapshot-send-failed', to: C, term: asTerm(1), session });
    expect(leader.peer(C).state, 'a transfer of an earlier term').toBe('snapshotting');
    leader.step({ type: 'snapshot-send-failed', to: C, term: asTerm(2), session });
    expect(leader.sent(C)).toEqual([]);
    leader.pass(75);
    const again = leader.sentOf('snapshot-offer', C);
    expect(again.length).toBe(1);
    expect(again[0]!.session).not.toBe(session);
  });
});

describe('A follower that was away during a compaction', () => {
  it('gets one snapshot and then the log, even without new commands', () => {
    const cluster = cutAhead();
    cluster.heal();
    cluster.of(A).pass(heartbeatMs);
    expect(settleWithData(cluster)).toBe(1);
    expect(cluster.of(A).peer(C)).toMatchObject({ state: 'replicating', matchIndex: 12 });
    expect(cluster.of(C).status).toMatchObject({ commitIndex: 12, snapshotIndex: 12 });
    cluster.of(A).propose(11);
    settleWithData(cluster);
    expect(cluster.of(C).status).toMatchObject({ lastIndex: 13, firstIndex: 13 });
  });

  it('gets the snapshot after several failures, with one attempt for each heartbeat', () => {
    const cluster = cutAhead();
    cluster.heal();
    let failures = 0;
    for (let turn = 0; turn < 5; turn += 1) {
      cluster.of(A).pass(heartbeatMs);
      expect(settleWithData(cluster, () => ++failures <= 3)).toBeLessThanOrEqual(1);
    }
    expect(failures).toBe(4);
    expect(cluster.of(C).status.commitIndex).toBe(12);
  });

  it('gets the snapshot in a new session if it restarts during the transfer', () => {
    const cluster = cutAhead();
    cluster.heal();
    beginTransfer(cluster);
    const [first] = cluster.of(A).effectsOf('send-snapshot');
    expect(first).toMatchObject({ to: C, snapshot: { index: 12 } });
    // C restarts with the log on its disk.
    cluster.of(A).step({ type: 'peer-disconnected', peer: C });
    const { term } = cluster.of(C).status;
    cluster.members.set(C, new TestMember({ self: C, log: [1, 2], term }));
    cluster.of(A).clear();
    cluster.of(A).step({ type: 'peer-connected', peer: C });
    expect(cluster.of(A).peer(C).snapshotIndex, 'the leader offers the snapshot again').toBe(12);
    settleWithData(cluster);
    expect(cluster.of(C).status).toMatchObject({ commitIndex: 12, snapshotIndex: 12 });
    cluster.of(A).step({ type: 'snapshot-send-failed', to: C, term: first!.term, session: first!.session });
    expect(cluster.of(A).peer(C), 'the late failure of the first transfer').toMatchObject({ state: 'replicating' });
  });

  it('gets the latest snapshot if a newer one was taken before its answer', () => {
    const cluster = cutAhead();
    cluster.isLost = ({ from }) => from === C;
    cluster.of(A).step({ type: 'peer-connected', peer: C });
    cluster.settle();
    cluster.heal();
    cluster.isLost = ({ from, to, message }) => to === C || (from === C && message.type === 'snapshot-accepted');
    cluster.of(A).receive(C, {
      type: 'append-rejected',
      term: cluster.of(A).status.term,
      rejectedIndex: asLogIndex(2),
      conflictIndex: asLogIndex(0),
      conflictTerm: asTerm(0),
      round: 1,
    });
    cluster.of(A).propose(11, 12);
    cluster.settle();
    takeSnapshot(cluster.of(A));
    cluster.heal();
    cluster.of(A).pass(heartbeatMs);
    const offered = cluster.of(A).sentOf('snapshot-offer', C).pop();
    expect(offered?.snapshot.index).toBe(14);
    settleWithData(cluster);
    expect(cluster.of(C).status.commitIndex).toBe(14);
  });

  it('ends the transfer if it turns out to have every entry, and a late failure has no effect', () => {
    const cluster = cutAhead();
    cluster.heal();
    beginTransfer(cluster);
    const { term, session } = cluster.of(A).effectsOf('send-snapshot')[0]!;
    cluster.of(A).accept(C, 12, session);
    expect(cluster.of(A).peer(C).state).toBe('replicating');
    cluster.of(A).step({ type: 'snapshot-send-failed', to: C, term, session });
    expect(cluster.of(A).peer(C)).toMatchObject({ state: 'replicating', matchIndex: 12 });
  });

  it('still catches up if it acknowledges an older snapshot than the one offered', () => {
    const cluster = cutAhead();
    // C received the snapshot at 12 from another member, while A compacted its log again.
    cluster.of(A).propose(11, 12);
    cluster.settle();
    takeSnapshot(cluster.of(A));
    cluster.heal();
    cluster.of(C).step(snapshotReceived(snapshotAt(12, 2), B, 1));
    expect(cluster.of(C).status.commitIndex).toBe(12);
    cluster.of(C).clear();
    cluster.of(A).pass(heartbeatMs);
    settleWithData(cluster);
    cluster.of(A).pass(heartbeatMs);
    settleWithData(cluster);
    expect(cluster.of(C).status.commitIndex).toBe(14);
    expect(cluster.of(A).peer(C).state).toBe('replicating');
  });
});

describe('A removed follower that needs compacted entries', () => {
  it('is not sent a snapshot just to tell it of its removal', () => {
    const cluster = cutAhead();
    cluster.of(A).step({ type: 'change', request: asRequestId(1), changes: [{ type: 'remove', member: C }] });
    cluster.settle();
    takeSnapshot(cluster.of(A));
    let offers = 0;
    cluster.isLost = ({ message }) => message.type === 'snapshot-offer' && ++offers > 0;
    cluster.of(A).pass(heartbeatMs);
    settleWithData(cluster);
    expect(offers).toBe(0);
    expect(cluster.of(A).status.peers.map(({ member }) => member)).toEqual([B]);
  });
});

describe('A learner', () => {
  it('receives a snapshot just like a voter, and is then promoted', () => {
    const leader = TestMember.leader({ voters: [A, B], learners: [D], trailingEntries: 0 });
    leader.accept(B, 2);
    for (let n = 1; n <= 5; n += 1) leader.propose(n);
    leader.accept(B, 7);
    takeSnapshot(leader);
    leader.step({ type: 'peer-connected', peer: D });
    const { session, round } = leader.sentOf('snapshot-offer', D)[0]!;
    leader.receive(D, { type: 'snapshot-accepted', term: asTerm(2), session, round });
    expect(leader.effectsOf('send-snapshot')).toMatchObject([{ to: D, term: 2, snapshot: { index: 7 } }]);
    leader.propose(6);
    leader.accept(D, 7, round);
    expect(leader.status).toMatchObject({ commitIndex: 7, configuration: { voters: [A, B, D], learners: [] } });
  });
});

describe('a snapshot that is withheld', () => {
  it.each([
    ['is offered to a voter until the withheld entries are committed', 1, true],
    ['is not offered to a voter after that', 0, false],
  ])('%s', (_name, uncommitted, isOffered) => {
    const leader = compactedLeader();
    leader.propose(11);
    leader.accept(B, leader.status.lastIndex);
    leader.step({ type: 'withhold', before: asLogIndex(leader.status.commitIndex + uncommitted) });
    rejectFromC(leader);
    leader.pass(heartbeatMs);
    const offers = leader.effectsOf('send').filter(({ message }) => message.type === 'snapshot-offer');
    expect(offers.length > 0).toBe(isOffered);
  });
});
