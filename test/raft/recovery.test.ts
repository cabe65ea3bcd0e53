import { describe, expect, it } from 'vitest';
import { Raft, emptyRestored, recoverFromLostMajority } from '../../src/raft/raft.ts';
import {
  asEventId,
  asLogIndex,
  asSequence,
  asTerm,
  type Effect,
  type Input,
  type LogEntry,
  type ProposedCommand,
  type Restored,
} from '../../src/raft/types.ts';
import {
  A,
  B,
  C,
  TestMember,
  appendRequest,
  configurationOf,
  entry,
  logOf,
  preVoteRequest,
  timing,
} from './support/test-member.ts';

const lost: Restored = {
  hardState: { epoch: 0, term: asTerm(4), votedFor: B, commitIndex: asLogIndex(2) },
  snapshot: null,
  entries: logOf([1, 1, 3], configurationOf([A, B, B])),
};

const command = (session: number, number: number): ProposedCommand => ({
  sequence: asSequence(session * 2 ** 32 + number),
  payload: new Uint8Array(),
});

describe('Recovery from a lost majority', () => {
  it('appends one entry in a new term and a new epoch', () => {
    expect(recoverFromLostMajority(A, lost, () => 0)).toEqual({
      hardState: { epoch: 1, term: 5, votedFor: A, commitIndex: 4 },
      resetTo: null,
      entry: {
        kind: 'configuration',
        index: 4,
        term: 5,
        configuration: configurationOf([A]),
        changes: [{ type: 'recover', member: A }],
        requestedBy: A,
      },
    });
  });

  it('on two separate members creates two different epochs', () => {
    const [here, there] = [A, B].map((self, i) => recoverFromLostMajority(self, lost, () => (i + 1) / 3));
    expect(here?.hardState.epoch).not.toBe(there?.hardState.epoch);
    expect(Number.isSafeInteger(recoverFromLostMajority(A, lost, () => 1 - 2 ** -53).hardState.epoch)).toBe(true);
  });

  it('continues after a received snapshot that has not replaced the log yet', () => {
    const snapshot = {
      index: asLogIndex(3),
      term: asTerm(4),
      configuration: configurationOf([A, B]),
      configurationIndex: asLogIndex(1),
      sessions: [],
    };
    const { resetTo, entry: recovered, hardState } = recoverFromLostMajority(A, { ...lost, snapshot }, () => 0);
    expect(resetTo).toEqual({ index: 3, term: 4 });
    expect(recovered.index).toBe(4);
    // Without the reset, a restart would replace the whole log by the snapshot.
    const restored = { hardState, snapshot, entries: [recovered] };
    const raft = new Raft({ self: A, random: () => 0, timing, restored, now: 0 });
    expect(raft.status()).toMatchObject({ epoch: 1, commitIndex: 4, configuration: configurationOf([A]) });
  });

  it('lets the member lead alone immediately, with all entries applied', () => {
    const { hardState, entry: recovered } = recoverFromLostMajority(A, lost, () => 0);
    const restored = { hardState, snapshot: null, entries: [...lost.entries, recovered] };
    const raft = new Raft({ self: A, random: () => 0, timing, restored, now: 0 });
    raft.step({ type: 'tick' }, 0);
    expect(raft.status()).toMatchObject({ epoch: 1, appliedIndex: 4 });
    const [persist] = raft.step({ type: 'tick' }, 0).effects.filter(({ type }) => type === 'persist');
    expect(persist).toBe(undefined);
    expect(raft.status().role).toBe('candidate');
  });

  it('lets the member propose in a new session, but not in an old session that has lost a command', () => {
    const applied: LogEntry = { kind: 'command', index: asLogIndex(3), term: asTerm(3), member: A, ...command(1, 1) };
    const entries = [...lost.entries.slice(0, 2), applied];
    const { hardState, entry: recovered } = recoverFromLostMajority(A, { ...lost, entries }, () => 0);
    const waitingBehind = (proposed: ProposedCommand): number => {
      const restored = { hardState, snapshot: null, entries: [...entries, recovered] };
      const raft = new Raft({ self: A, random: () => 0, timing, restored, now: 0 });
      const inputs: Input[] = [{ type: 'tick' }, { type: 'propose', commands: [proposed] }];
      for (let input = inputs.shift(); input !== undefined; input = inputs.shift()) {
        for (const effect of raft.step(input, 0).effects)
          if (effect.type === 'persist') inputs.push({ type: 'persisted', persistId: effect.persistId });
      }
      expect(raft.status().role).toBe('leader');
      return raft.status().waitingProposals;
    };
    expect(waitingBehind(command(1, 2))).toBe(0);
    // The second command was applied here, but its entry was lost with the majority.
    expect(waitingBehind(command(1, 3))).toBe(1);
    expect(waitingBehind(command(2, 1))).toBe(0);
  });
});

describe('A different epoch', () => {
  it('causes a message to be ignored and reported, whether it is older or newer', () => {
    const member = new TestMember();
    for (const epoch of [1, 7]) {
      member.receive(B, appendRequest({ term: 9, previous: [1, 1] }), epoch);
      member.receive(B, preVoteRequest(9, 9, 9), epoch);
    }
    expect(member.status).toMatchObject({ epoch: 0, term: 1, leader: null });
    expect(member.sent()).toEqual([]);
    expect(member.traces('other-epoch')[0]).toEqual({ type: 'other-epoch', from: B, epoch: 1, own: 0 });
  });

  it('is adopted once by a new member without a log, and made durable before any response', () => {
    const raft = new Raft({ self: A, random: () => 0, timing, restored: emptyRestored, now: 0 });
    const receive = (epoch: number, term: number): readonly Effect[] => {
      const body = appendRequest({ term, entries: [entry(1, term)] });
      return raft.step({ type: 'message', from: B, message: { ...body, epoch, event: asEventId(1) } }, 0).effects;
    };
    const effects = receive(2, 3);
    expect(effects.slice(0, 2)).toMatchObject([
      { type: 'persist', hardState: { epoch: 2, term: 3 } },
      { type: 'send', after: 1 },
    ]);
    receive(3, 4);
    expect(raft.status()).toMatchObject({ epoch: 2, term: 3 });
  });

  it('is not adopted by a member that has given up its log to rejoin another epoch', () => {
    const joinedAt = { epoch: 0, index: asLogIndex(9), term: asTerm(1), replacesLog: true };
    const raft = new Raft({ self: A, random: () => 0, timing, restored: emptyRestored, now: 0, joinedAt });
    const body = appendRequest({ term: 3, entries: [entry(1, 3)] });
    raft.step({ type: 'message', from: B, message: { ...body, epoch: 2, event: asEventId(1) } }, 0);
    expect(raft.status()).toMatchObject({ epoch: 0, leader: null, lastIndex: 0 });
  });

  it('has its own leader, even if the terms have the same number', () => {
    const member = new TestMember({ log: [] });
    member.receive(B, appendRequest({ term: 3, previous: [5, 2] }), 0);
    expect(member.status).toMatchObject({ epoch: 0, leader: B });
    member.receive(C, appendRequest({ term: 3, entries: [entry(1, 3)] }), 1);
    expect(member.status).toMatchObject({ epoch: 1, leader: C, lastIndex: 1 });
    expect(member.traces('rejected-message')).toEqual([]);
  });

  it('is not adopted from a member that does not lead', () => {
    const newcomer = new TestMember({ log: [] });
    newcomer.receive(C, { type: 'propose', term: asTerm(1), commands: [] }, 5);
    newcomer.receive(B, appendRequest({ term: 1 }), 0);
    expect(newcomer.status).toMatchObject({ epoch: 0, leader: B });
  });

  it('is not adopted during a snapshot transfer of the older epoch', () => {
    const member = new TestMember({ log: [] });
    const snapshot = {
      index: asLogIndex(5),
      term: asTerm(2),
      configuration: configurationOf([B]),
      configurationIndex: asLogIndex(1),
      sessions: [],
    };
    member.receive(B, { type: 'snapshot-offer', term: asTerm(3), snapshot, session: 1, round: 1 }, 0);
    member.receive(C, appendRequest({ term: 9, entries: [entry(1, 9)] }), 1);
    expect(member.status).toMatchObject({ epoch: 0, leader: B, lastIndex: 0 });
  });
});
