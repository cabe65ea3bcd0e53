import { describe, expect, it } from 'vitest';
import { asRequestId, type MemberId } from '../../src/raft/types.ts';
import { B, C, D, TestMember, command } from './support/test-member.ts';

const spareBatchMs = 10;
const commitNoticeMs = 2;

/** The number of entries in each message to a member. */
const batches = (leader: TestMember, to: MemberId): number[] =>
  leader.sentOf('append-request', to).map(({ entries }) => entries.length);

/** Returns a leader that has just committed its first command with B, before C answered. */
function leaderWithSpare(): TestMember {
  const leader = TestMember.settledLeader({ spareBatchMs, commitNoticeMs });
  leader.pass(spareBatchMs);
  leader.propose(1);
  for (const follower of [B, C]) leader.accept(follower, 3);
  leader.clear();
  return leader;
}

describe('A commit notice', () => {
  /** Commits the next command with B's acknowledgement, and returns the commit indexes that are sent to B immediately. */
  function commitNext(leader: TestMember): number[] {
    leader.propose(2);
    leader.clear();
    leader.accept(B, 4);
    return leader.sentOf('append-request', B).map(({ leaderCommit }) => leaderCommit);
  }

  it('is sent immediately after a quiet period', () => {
    const leader = leaderWithSpare();
    leader.pass(spareBatchMs + 1);
    expect(commitNext(leader)).toEqual([4]);
  });

  it('is piggybacked on the next append while commits are frequent', () => {
    expect(commitNext(leaderWithSpare())).toEqual([]);
  });
});

describe("A follower that was not needed for the last commit's quorum", () => {
  it('gets back-to-back commands in one batch, instead of a commit notice', () => {
    const leader = leaderWithSpare();
    for (const sequence of [2, 3, 4]) {
      leader.propose(sequence);
      leader.pass(1);
      leader.accept(B, leader.status.lastIndex);
    }
    expect(batches(leader, B)).toEqual([1, 1, 1]);
    expect(batches(leader, C)).toEqual([]);
    leader.pass(commitNoticeMs);
    expect(batches(leader, C)).toEqual([3]);
    expect(leader.sentOf('append-request', C)).toMatchObject([{ leaderCommit: 6 }]);
  });

  it('gets the first command after a quiet period immediately', () => {
    const leader = leaderWithSpare();
    leader.pass(spareBatchMs);
    leader.clear();
    leader.propose(2);
    expect(batches(leader, C)).toEqual([1]);
  });

  it("takes a stalled follower's place in the quorum", () => {
    const leader = leaderWithSpare();
    leader.propose(2);
    leader.pass(commitNoticeMs);
    expect(leader.wakeAt).toBe(leader.now + spareBatchMs - commitNoticeMs);
    leader.pass(spareBatchMs - commitNoticeMs);
    leader.accept(C, 4);
    expect(leader.status.commitIndex).toBe(4);
    leader.propose(3);
    expect(batches(leader, C)).toEqual([1, 1]);
  });

  it('learns at once that a configuration is committed, because the leader may step down after it', () => {
    const leader = leaderWithSpare();
    leader.requestChange([{ type: 'add-learner', member: D }]);
    leader.propose(2);
    leader.accept(B, 4);
    expect(leader.sentOf('append-request', C).at(-1)).toMatchObject({ leaderCommit: 4 });
  });

  it.each<[string, (leader: TestMember) => void]>([
    [
      'its own proposal',
      (leader) => leader.receive(C, { type: 'propose', term: leader.status.term, commands: [command(1)] }),
    ],
    ['a configuration change', (leader) => leader.requestChange([{ type: 'add-learner', member: D }])],
    ['a leadership transfer', (leader) => leader.transfer(C)],
    ['a read', (leader) => leader.step({ type: 'read', request: asRequestId(1) })],
  ])('is sent all pending entries immediately after %s', (_, act) => {
    const leader = leaderWithSpare();
    leader.propose(2);
    expect(batches(leader, C)).toEqual([]);
    act(leader);
    expect(leader.peer(C).nextIndex).toBe(leader.status.lastIndex + 1);
  });
});
