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
  configurationOf,
  electionTimeoutMs,
  heartbeatMs,
  preVoteRequest,
  preVoteResponse,
  voteRequest,
  voteResponse,
} from './support/test-member.ts';

const abc = [A, B, C];

function inRole(role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'): TestMember {
  if (role === 'leader') return TestMember.leader();
  const member = new TestMember();
  if (role === 'candidate') member.campaign();
  if (role === 'pre-candidate') {
    member.step({ type: 'tick' });
    member.pass(2 * electionTimeoutMs);
  }
  expect(member.status.role).toBe(role);
  member.clear();
  return member;
}

describe('PreVote', () => {
  it('an isolated member never raises its term, and does not depose the leader when it returns', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.isolate(C);
    cluster.pass(25 * electionTimeoutMs);
    expect(cluster.of(C).status.term).toBe(2);
    cluster.heal();
    cluster.pass(5 * electionTimeoutMs);
    for (const id of abc) expect(cluster.of(id).status).toMatchObject({ leader: A, term: 2 });
  });

  it('a pre-vote changes neither term nor vote, and its response names the requested term', () => {
    const member = new TestMember();
    member.receive(B, preVoteRequest(2, 1, 1));
    member.receive(C, preVoteRequest(9, 1, 1));
    expect(member.sentOf('pre-vote-response')).toMatchObject([
      { granted: true, askedTerm: 2, term: 1 },
      { granted: true, askedTerm: 9, term: 1 },
    ]);
    expect(member.status.term).toBe(1);
    expect(member.persists).toEqual([]);
  });

  it.each([
    ['in the current term', preVoteRequest(1, 1, 1)],
    ['with a shorter log', preVoteRequest(2, 0, 0)],
  ])('a pre-vote is rejected for a candidate %s', (_, request) => {
    const member = new TestMember();
    member.receive(B, request);
    expect(member.sentOf('pre-vote-response')).toMatchObject([{ granted: false, term: 1 }]);
  });

  it('a response to an earlier pre-vote does not count for a later one', () => {
    const member = new TestMember({ term: 5 });
    member.step({ type: 'tick' });
    member.pass(2 * electionTimeoutMs);
    member.receive(B, { type: 'pre-vote-response', term: asTerm(4), granted: true, askedTerm: asTerm(5) });
    expect(member.status.role).toBe('pre-candidate');
    member.receive(B, { type: 'pre-vote-response', term: asTerm(4), granted: true, askedTerm: asTerm(6) });
    expect(member.status).toMatchObject({ role: 'candidate', term: 6 });
  });

  it('a pre-candidate in an older term learns the newer term from a rejection', () => {
    const ahead = new TestMember({ self: B, term: 6, log: [1] });
    ahead.receive(A, preVoteRequest(3, 2, 2));
    const [answer] = ahead.sentOf('pre-vote-response');
    const behind = new TestMember({ log: [1, 2], term: 2 });
    behind.step({ type: 'tick' });
    behind.pass(2 * electionTimeoutMs);
    behind.receive(B, answer!);
    expect(behind.status).toMatchObject({ role: 'follower', term: 6 });
    behind.campaign();
    expect(behind.status).toMatchObject({ role: 'candidate', term: 7 });
  });
});

describe('Campaigns', () => {
  it('a single voter leads as soon as its vote is durable', () => {
    const member = new TestMember({ voters: [A], slowDisk: true });
    member.step({ type: 'tick' });
    expect(member.status.role).toBe('candidate');
    member.persistAll();
    expect(member.status.role).toBe('leader');
    expect(member.now).toBe(0);
  });

  it('a learner and a new member never campaign and need no timer', () => {
    for (const options of [configurationOf([B], [A]), { log: [] }]) {
      const member = new TestMember(options);
      member.step({ type: 'tick' });
      expect(member.wakeAt).toBe(null);
      member.pass(10_000);
      expect(member.status).toMatchObject({ role: 'follower' });
      expect(member.sent()).toEqual([]);
    }
  });

  it('a learner forgets a silent or disconnected leader, and follows it again when it returns', () => {
    const losses = [
      (member: TestMember) => member.pass(2 * electionTimeoutMs),
      (member: TestMember) => {
        member.step({ type: 'peer-disconnected', peer: B });
        member.pass(heartbeatMs);
      },
    ];
    for (const lose of losses) {
      const member = new TestMember(configurationOf([B], [A]));
      member.receive(B, appendRequest({ term: 1 }));
      member.pass(electionTimeoutMs - 1);
      expect(member.status.leader).toBe(B);
      member.clear();
      lose(member);
      expect(member.status).toMatchObject({ role: 'follower', leader: null });
      expect([member.wakeAt, member.sent()]).toEqual([null, []]);
      member.receive(B, appendRequest({ term: 1 }));
      expect(member.status.leader).toBe(B);
    }
  });

  it('a learner votes for a candidate, which may have a newer configuration', () => {
    const member = new TestMember(configurationOf([B], [A]));
    member.receive(B, preVoteRequest(2, 1, 1));
    member.receive(B, voteRequest(2, 1, 1));
    expect(member.sent(B)).toMatchObject([{ granted: true }, { type: 'vote-response', granted: true }]);
  });

  it('a voter that connects during a campaign gets the vote request', () => {
    const member = new TestMember();
    member.campaign();
    member.clear();
    member.step({ type: 'peer-connected', peer: C });
    expect(member.sent(C)).toMatchObject([{ type: 'vote-request', term: 2 }]);
  });

  it('a quorum elects a leader even if only one member connects both sides', () => {
    const cluster = new TestCluster([A, B, C, D, E]);
    for (const left of [A, B]) for (const right of [D, E]) cluster.disconnect(left, right);
    expect(cluster.passUntil(() => cluster.leaders.length > 0, 25 * electionTimeoutMs)).toBe(true);
    cluster.of(C).propose(1);
    expect(cluster.passUntil(() => cluster.of(C).status.waitingProposals === 0, 10 * electionTimeoutMs)).toBe(true);
  });
});

describe('The vote cast in a term is remembered', () => {
  it('by a candidate that lost, or that heard from the winner', () => {
    for (const ended of [voteResponse(2, false), appendRequest({ term: 2, previous: [1, 1] })]) {
      const member = new TestMember();
      member.campaign();
      for (const peer of [B, C]) if (member.status.role === 'candidate') member.receive(peer, ended);
      expect(member.status).toMatchObject({ role: 'follower', term: 2 });
      member.clear();
      member.receive(C, voteRequest(2, 5, 1));
      expect(member.sentOf('vote-response', C)).toMatchObject([{ term: 2, granted: false }]);
      expect(member.persists.filter(({ hardState }) => hardState?.votedFor !== A && hardState !== null)).toEqual([]);
    }
  });

  it('by a voter whose own pre-vote in the next term fails', () => {
    const member = new TestMember();
    member.receive(B, voteRequest(2, 1, 1));
    member.pass(2 * electionTimeoutMs);
    expect(member.status).toMatchObject({ role: 'pre-candidate', term: 2 });
    for (const peer of [B, C]) {
      member.receive(peer, { type: 'pre-vote-response', term: asTerm(2), granted: false, askedTerm: asTerm(3) });
    }
    expect(member.status.role).toBe('follower');
    member.receive(C, voteRequest(2, 5, 1));
    expect(member.sentOf('vote-response', C)).toMatchObject([{ term: 2, granted: false }]);
  });
});

describe('A member that rejoined after losing its disk', () => {
  const joinedAt = { epoch: 0, index: asLogIndex(5), term: asTerm(3) };

  it('neither campaigns nor votes until its log reaches the position at which it joined', () => {
    const member = new TestMember({ log: [1, 1, 3], term: 3, joinedAt });
    member.pass(3 * electionTimeoutMs);
    expect(member.status.role).toBe('follower');
    member.receive(B, preVoteRequest(4, 4, 3));
    member.receive(B, voteRequest(4, 4, 3));
    expect(member.sentOf('pre-vote-response')).toMatchObject([{ granted: false }]);
    expect(member.sentOf('vote-response')).toMatchObject([{ granted: false }]);
  });

  it('campaigns and votes once its log reaches the position at which it joined', () => {
    const member = new TestMember({ log: [1, 1, 3, 3, 3], term: 3, joinedAt });
    member.receive(B, voteRequest(4, 5, 3));
    member.persistAll();
    expect(member.sentOf('vote-response')).toMatchObject([{ granted: true }]);
    member.pass(3 * electionTimeoutMs);
    expect(member.status.role).toBe('pre-candidate');
  });

  it('ignores earlier terms, and does not vote in the term in which it joined', () => {
    const member = new TestMember({ log: [], term: 0, joinedAt: { ...joinedAt, index: asLogIndex(0) } });
    expect(member.status.term).toBe(3);
    member.receive(B, voteRequest(3, 9, 3));
    expect(member.sentOf('vote-response')).toMatchObject([{ granted: false }]);
  });

  it('may vote before catching up if a newer epoch has begun', () => {
    const member = new TestMember({ log: [1, 1, 3], term: 3, epoch: 1, joinedAt });
    member.receive(B, voteRequest(4, 4, 3));
    member.persistAll();
    expect(member.sentOf('vote-response')).toMatchObject([{ granted: true }]);
  });
});

describe('An election', () => {
  it('can be won by each member in turn', () => {
    const cluster = new TestCluster(abc);
    for (const candidate of [...abc, ...abc]) {
      cluster.forgetLeader(...abc.filter((id) => id !== candidate && cluster.of(id).status.role !== 'leader'));
      cluster.of(candidate).clear();
      // The current leader is isolated, because a leader ignores candidates while a quorum answers.
      cluster.isolate(...cluster.leaders);
      cluster.campaign(candidate);
      expect(cluster.of(candidate).status.role).toBe('leader');
      cluster.heal();
      cluster.pass(heartbeatMs);
      expect(cluster.leaders).toEqual([candidate]);
    }
  });

  it('can be won by a member that lacks uncommitted entries from a newer term, which are then overwritten', () => {
    const ids = [A, B, C, D, E];
    // C was elected in term 2 by D and E, and wrote one entry that nobody else received.
    const voted = { term: 2, votedFor: C };
    const cluster = new TestCluster(ids, { [C]: { log: [1, 2], ...voted }, [D]: voted, [E]: voted });
    cluster.isolate(C);
    cluster.campaign(A);
    expect(cluster.of(A).status, 'A learns of term 2 first').toMatchObject({ role: 'follower', term: 2 });
    cluster.campaign(A);
    expect(cluster.of(A).status).toMatchObject({ role: 'leader', term: 3 });
    cluster.heal();
    cluster.pass(2 * heartbeatMs);
    for (const id of ids) expect(cluster.of(id).logTerms).toEqual([1, 3]);
  });

  it('does not count the votes of learners and strangers', () => {
    for (const other of [D, E]) {
      const member = new TestMember({ learners: [D] });
      member.step({ type: 'tick' });
      member.pass(2 * electionTimeoutMs);
      member.receive(other, preVoteResponse(2, true));
      expect(member.status.role).toBe('pre-candidate');
      member.grantPreVotes();
      member.receive(other, voteResponse(2, true));
      expect(member.status.role).toBe('candidate');
    }
  });

  it('needs a majority of the latest configuration in the log, committed or not', () => {
    const member = new TestMember();
    const configuration = configurationOf([A, B, C, D]);
    const promotion = {
      kind: 'configuration',
      index: asLogIndex(2),
      term: asTerm(1),
      configuration,
      changes: [{ type: 'promote', member: D }],
      requestedBy: B,
    } as const;
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [promotion] }));
    member.campaign();
    member.receive(B, voteResponse(2, true));
    expect(member.status.role, 'two votes are a majority of three, but not of four').toBe('candidate');
    member.receive(D, voteResponse(2, true));
    expect(member.status.role).toBe('leader');
  });

  it('counts the vote of a member that does not know yet that it is a voter', () => {
    // A promoted C, sent this entry only to B, and crashed.
    const promotion = {
      kind: 'configuration',
      index: asLogIndex(2),
      term: asTerm(1),
      configuration: configurationOf(abc),
      changes: [{ type: 'promote', member: C }],
      requestedBy: A,
    } as const;
    const cluster = new TestCluster(abc, {
      [A]: { voters: [A, B], learners: [C] },
      [B]: { voters: [A, B], learners: [C] },
      [C]: { voters: [A, B], learners: [C] },
    });
    cluster.of(B).receive(A, appendRequest({ term: 1, previous: [1, 1], entries: [promotion], leaderCommit: 2 }));
    cluster.takeMessages();
    cluster.isolate(A);
    expect(cluster.of(C).status.configuration.voters).toEqual([A, B]);
    cluster.campaign(B);
    expect(cluster.of(B).status.role).toBe('leader');
    expect(cluster.of(C).status).toMatchObject({ leader: B, configuration: { voters: abc }, commitIndex: 3 });
  });
});

describe('A vote', () => {
  it.each(['follower', 'pre-candidate', 'candidate'] as const)('in a newer term is granted by a %s', (role) => {
    const member = inRole(role);
    member.receive(B, voteRequest(9, 5, 5));
    expect(member.sentOf('vote-response', B)).toMatchObject([{ term: 9, granted: true }]);
    expect(member.status).toMatchObject({ role: 'follower', term: 9, leader: null });
  });

  it('in a newer term is granted by a leader only after a leadership transfer to that candidate', () => {
    const leader = inRole('leader');
    leader.clear();
    leader.receive(B, voteRequest(9, 5, 5));
    expect(leader.sent()).toEqual([]);
    leader.step({ type: 'transfer', request: asRequestId(1), to: B });
    leader.receive(B, voteRequest(9, 5, 5));
    expect(leader.sentOf('vote-response', B)).toMatchObject([{ term: 9, granted: true }]);
  });

  it.each([
    ['follower', true],
    ['pre-candidate', true],
    ['candidate', true],
    ['leader', false],
  ] as const)('is not affected by a pre-vote request to a %s', (role, granted) => {
    const member = inRole(role);
    const before = member.status;
    member.clear();
    member.receive(B, preVoteRequest(9, 5, 5));
    expect(member.sentOf('pre-vote-response', B)).toMatchObject([{ granted, askedTerm: 9 }]);
    expect(member.status).toEqual(before);
    expect(member.persists).toEqual([]);
  });

  it('is not granted to a shorter log, even right after the loss of the leader', () => {
    const member = new TestMember({ log: [1, 1] });
    member.receive(B, appendRequest({ term: 1, previous: [2, 1] }));
    member.step({ type: 'peer-disconnected', peer: B });
    member.clear();
    member.receive(C, preVoteRequest(2, 1, 1));
    member.receive(C, voteRequest(2, 1, 1));
    expect(member.sent(C)).toMatchObject([{ granted: false }, { granted: false }]);
  });

  it('that a candidate casts for itself does not count if it becomes durable after the election', () => {
    const member = new TestMember({ slowDisk: true, voters: [A, B, C, D, E] });
    member.step({ type: 'tick' });
    member.pass(2 * electionTimeoutMs);
    member.grantPreVotes();
    for (const peer of [B, C]) member.receive(peer, voteResponse(2, true));
    expect(member.status.role, 'the own vote is not durable yet').toBe('candidate');
    member.receive(D, appendRequest({ term: 2, previous: [1, 1] }));
    member.persistAll();
    expect(member.status).toMatchObject({ role: 'follower', leader: D, term: 2 });
  });
});

describe('Two simultaneous candidates', () => {
  it('that split the vote elect a leader in the next round', () => {
    // Members running earlier releases do not give way to each other.
    const cluster = TestCluster.ledBy(A, abc, {}, { giveWayMs: 0 });
    cluster.isolate(A);
    cluster.forgetLeader(B, C);
    for (const id of [B, C]) cluster.startCampaign(id);
    cluster.settle();
    const terms = [B, C].map((id) => cluster.of(id).status.term);
    expect(Math.max(...terms), 'both voted for themselves').toBe(3);
    cluster.pass(10 * electionTimeoutMs);
    const [leader] = cluster.leaders.filter((id) => id !== A);
    expect(leader).toBeDefined();
    expect(cluster.of(leader!).status.term).toBeGreaterThan(3);
  });

  it('without a connection between them elect one leader, and the loser does not disturb that leader', () => {
    const cluster = new TestCluster(abc);
    cluster.isLost = ({ from, to }) => [from, to].includes(A) && [from, to].includes(C);
    cluster.startCampaign(A);
    cluster.startCampaign(C);
    cluster.settle();
    expect(cluster.leaders.length).toBe(1);
    const [leader] = cluster.leaders as [typeof A];
    const loser = leader === A ? C : A;
    const { term } = cluster.of(leader).status;
    cluster.of(leader).propose(1);
    cluster.pass(5 * electionTimeoutMs);
    expect(cluster.of(leader).status).toMatchObject({ role: 'leader', term });
    cluster.heal();
    cluster.pass(2 * heartbeatMs);
    expect(cluster.of(loser).status).toMatchObject({ role: 'follower', leader, term, lastIndex: 3 });
  });
});
