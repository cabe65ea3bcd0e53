import { describe, expect, it } from 'vitest';
import {
  asLogIndex,
  asMemberId,
  asSequence,
  asTerm,
  type ConfigurationEntry,
  type LogEntry,
  type MessageBody,
} from '../../src/raft/types.ts';
import {
  A,
  B,
  C,
  TestMember,
  appendRequest,
  command,
  entry,
  voteRequest,
  configurationOf,
} from './support/test-member.ts';

const many = (count: number) => Array.from({ length: count }, (_, n) => asMemberId(`n${n}`));

function configurationEntry(fields: Partial<ConfigurationEntry>): ConfigurationEntry {
  return {
    kind: 'configuration',
    index: asLogIndex(2),
    term: asTerm(1),
    configuration: configurationOf([A, B]),
    changes: [{ type: 'remove', member: C }],
    requestedBy: B,
    ...fields,
  };
}

describe('A follower', () => {
  it('does not truncate its log when a duplicate or delayed append covers only a prefix of it', () => {
    const member = new TestMember({ log: [1, 1, 1, 1] });
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [entry(2, 1)] }));
    member.receive(B, appendRequest({ term: 1, previous: [1, 1] }));
    expect(member.logTerms).toEqual([1, 1, 1, 1]);
    expect(member.persists).toEqual([]);
  });

  it("does not commit beyond the last entry known to match the leader's log", () => {
    const member = new TestMember({ log: [1, 1, 1] });
    member.receive(B, appendRequest({ term: 2, previous: [1, 1], leaderCommit: 3 }));
    expect(member.status.commitIndex).toBe(1);
    member.receive(B, appendRequest({ term: 2, previous: [1, 1], entries: [entry(2, 1)], leaderCommit: 9 }));
    expect(member.status.commitIndex).toBe(2);
  });

  it('never lowers its commit index', () => {
    const member = new TestMember({ log: [1, 1, 1], commitIndex: 3 });
    member.receive(B, appendRequest({ term: 2, previous: [3, 1], leaderCommit: 1 }));
    expect(member.status.commitIndex).toBe(3);
  });

  it('accepts a leader that is not in its configuration, because the leader may be a newer member', () => {
    const member = new TestMember();
    member.receive(
      asMemberId('Z'),
      appendRequest({ term: 3, previous: [1, 1], entries: [entry(2, 3)], leaderCommit: 2 }),
    );
    expect(member.status).toMatchObject({ leader: 'Z', term: 3, commitIndex: 2 });
  });

  it('accepts the whole log as a new member', () => {
    const member = new TestMember({ log: [] });
    const { raft } = new TestMember({ log: [1, 1], learners: [asMemberId('D')] });
    const entries = raft.entries(asLogIndex(1), asLogIndex(2));
    member.receive(B, appendRequest({ term: 2, entries, leaderCommit: 2 }));
    expect(member.status).toMatchObject({
      commitIndex: 2,
      configurationIndex: 1,
      configuration: { voters: [A, B, C] },
    });
  });

  it('skips a whole conflicting term in one round trip', () => {
    const member = new TestMember({ log: [1, 1, 2, 2, 2, 2] });
    member.receive(B, appendRequest({ term: 5, previous: [6, 3] }));
    member.receive(B, appendRequest({ term: 5, previous: [6, 1] }));
    expect(member.sentOf('append-rejected')).toMatchObject([
      { rejectedIndex: 6, conflictIndex: 6, conflictTerm: 2 },
      { rejectedIndex: 6, conflictIndex: 2, conflictTerm: 1 },
    ]);
  });

  it('advances its commit index without replying if it has already acknowledged the entries', () => {
    const member = new TestMember();
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [entry(2, 1)] }));
    expect(member.sentOf('append-accepted')).toMatchObject([{ matchIndex: 2, round: 1 }]);
    member.clear();
    member.receive(B, appendRequest({ term: 1, previous: [2, 1], leaderCommit: 2 }));
    expect(member.sent()).toEqual([]);
    expect(member.status.commitIndex).toBe(2);
  });

  it('replies to every new heartbeat round and every append with entries, even if nothing has changed', () => {
    const member = new TestMember({ log: [1, 1] });
    const requests = [
      appendRequest({ term: 1, previous: [2, 1], round: 1 }),
      appendRequest({ term: 1, previous: [2, 1], round: 2 }),
      appendRequest({ term: 1, previous: [1, 1], entries: [entry(2, 1)], round: 2 }),
      appendRequest({ term: 1, previous: [2, 1], round: 1 }), // delivered out of order
    ];
    for (const request of requests) member.receive(B, request);
    expect(member.sentOf('append-accepted')).toMatchObject([{ round: 1 }, { round: 2 }, { round: 2, matchIndex: 2 }]);
  });

  it('replies to a heartbeat immediately with its durable index, and acknowledges the remaining entries only once', () => {
    const member = new TestMember({ slowDisk: true, term: 1 });
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [entry(2, 1)], round: 3 }));
    member.clear();
    // The acknowledgement for round 3 is waiting for the disk, but heartbeat replies must not be held up by it.
    member.receive(B, appendRequest({ term: 1, previous: [2, 1], round: 3 }));
    member.receive(B, appendRequest({ term: 1, previous: [2, 1], leaderCommit: 2, round: 3 }));
    expect(member.sentOf('append-accepted')).toMatchObject([{ round: 3, matchIndex: 1 }]);
    member.persistAll();
    member.receive(B, appendRequest({ term: 1, previous: [2, 1], leaderCommit: 2, round: 3 }));
    expect(member.sentOf('append-accepted').length).toBe(1);
  });

  it('repeats its acknowledgement for a new leader', () => {
    const member = new TestMember({ log: [1, 1] });
    member.receive(B, appendRequest({ term: 1, previous: [2, 1] }));
    member.receive(C, appendRequest({ term: 2, previous: [2, 1] }));
    expect(member.sends().map(({ to }) => to)).toEqual([B, C]);
  });

  it('rejects a request from an older term with round 0, because the sender may have since become leader of the current term', () => {
    const member = new TestMember({ term: 5 });
    member.receive(B, appendRequest({ term: 3, previous: [1, 1], round: 7 }));
    expect(member.sent(B)).toMatchObject([{ type: 'append-rejected', term: 5, round: 0 }]);
  });
});

describe('An invalid message is ignored and reported, without throwing', () => {
  const base = { term: asTerm(2) };
  const bad: [string, MessageBody][] = [
    ['a negative term', { ...voteRequest(-1, 0, 0) }],
    ['a term that is not a safe integer', { ...voteRequest(2 ** 53, 1, 1) }],
    ['a fractional index', appendRequest({ term: 2, previous: [0.5, 1] })],
    ['entries with a gap', appendRequest({ term: 2, previous: [1, 1], entries: [entry(3, 1)] })],
    [
      'entries with decreasing terms',
      appendRequest({ term: 2, previous: [1, 1], entries: [entry(2, 2), entry(3, 1)] }),
    ],
    ['an entry from a future term', appendRequest({ term: 2, previous: [1, 1], entries: [entry(2, 3)] })],
    ['a conflict with a committed entry', appendRequest({ term: 2, previous: [1, 1], entries: [entry(2, 2)] })],
    ['a committed index with a different term', appendRequest({ term: 2, previous: [2, 2] })],
    ['a previous entry in term 0', appendRequest({ term: 2, previous: [1, 0] })],
    ['an invalid round', appendRequest({ term: 2, previous: [1, 1], round: NaN })],
    ['a command that is too large', { ...base, type: 'propose', commands: [command(1, 512 * 1024 + 1)] }],
    ['commands out of order', { ...base, type: 'propose', commands: [command(2), command(1)] }],
    [
      'a command without a sequence number',
      { ...base, type: 'propose', commands: [{ sequence: asSequence(2 ** 32), payload: new Uint8Array() }] },
    ],
    ['a negative match index', { ...base, type: 'append-accepted', matchIndex: asLogIndex(-3), round: 1 }],
    [
      'an acknowledgement of entries that were never sent',
      { ...base, type: 'append-accepted', matchIndex: asLogIndex(99), round: 1 },
    ],
    ['a response to a future round', { ...base, type: 'append-accepted', matchIndex: asLogIndex(1), round: 99 }],
    ['an append from another leader in the same term', appendRequest({ term: 2, previous: [1, 1] })],
  ];
  it.each(bad.slice(0, 13))('%s', (_, message) => {
    const member = new TestMember({ log: [1, 1], commitIndex: 2 });
    member.step({ type: 'tick' });
    member.receive(B, message);
    expect(member.rejections.length).toBe(1);
    expect(member.sent()).toEqual([]);
    expect(member.logTerms).toEqual([1, 1]);
  });
  it.each(bad.slice(13))('%s, sent to a leader', (_, message) => {
    const leader = TestMember.leader();
    leader.clear();
    leader.receive(B, message);
    expect(leader.rejections.length).toBe(1);
    expect(leader.status).toMatchObject({ role: 'leader', commitIndex: 0 });
  });
  it('an append from a second leader in the same term', () => {
    const member = new TestMember();
    member.receive(B, appendRequest({ term: 2, previous: [1, 1] }));
    member.clear();
    member.receive(C, appendRequest({ term: 2, previous: [1, 1], entries: [entry(2, 2)] }));
    expect(member.rejections).toEqual(['append-request: a second leader in this term']);
    expect(member.status).toMatchObject({ leader: B, lastIndex: 1 });
    expect(member.sent()).toEqual([]);
  });
  it.each([
    ['an entry that is too large', [{ ...entry(2, 1), payload: new Uint8Array(512 * 1024 + 1) } as LogEntry]],
    ['an entry without a sequence number', [{ ...entry(2, 1), sequence: asSequence(2 ** 32) } as LogEntry]],
    ['a configuration without changes', [configurationEntry({ changes: [] })]],
    ['a demoted voter', [configurationEntry({ configuration: { ...configurationOf([A, B]), demoted: [B] } })]],
    ['too many members', [configurationEntry({ configuration: configurationOf(many(600)) })]],
  ])('%s, in an append', (_, entries) => {
    const member = new TestMember();
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries }));
    expect(member.rejections.length).toBe(1);
    expect(member.status.lastIndex).toBe(1);
  });
  it.each([
    ['an invalid client table', { sessions: [[A, asSequence(2 ** 32)]] as const }],
    ['too many commands in one message', null],
  ])('%s', (_, fields) => {
    const member = TestMember.leader();
    member.clear();
    const place = { index: asLogIndex(20), term: asTerm(2), configurationIndex: asLogIndex(1) };
    if (fields === null) {
      const commands = Array.from({ length: 513 }, (_command, n) => command(n + 1));
      member.receive(B, { type: 'propose', term: asTerm(2), commands });
    } else {
      const snapshot = { ...place, configuration: configurationOf([A, B]), ...fields };
      member.receive(B, { type: 'snapshot-offer', term: asTerm(3), snapshot, session: 1, round: 1 });
    }
    expect(member.rejections.length).toBe(1);
    expect(member.status).toMatchObject({ role: 'leader', lastIndex: 2 });
  });
  it('a configuration that names a member twice', () => {
    const member = new TestMember();
    const configuration = configurationOf([B, B]);
    const twice = {
      kind: 'configuration',
      index: asLogIndex(2),
      term: asTerm(1),
      configuration,
      changes: [{ type: 'promote', member: B }],
      requestedBy: B,
    } as const;
    member.receive(B, appendRequest({ term: 1, previous: [1, 1], entries: [twice] }));
    expect(member.rejections.length).toBe(1);
  });
});
