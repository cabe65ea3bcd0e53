import { describe, expect, it } from 'vitest';
import { asMemberId } from '../../src/raft/types.ts';
import { TestCluster } from './support/test-cluster.ts';
import { A, B, E, TestMember } from './support/test-member.ts';

const votersOf = (count: number) => [A, B, ...Array.from({ length: count - 2 }, (_, at) => asMemberId(`M${at}`))];
/** The number of entries in each message to B. */
const batches = (leader: TestMember): number[] =>
  leader.sent(B).flatMap((message) => (message.type === 'append-request' ? [message.entries.length] : []));

/** Returns a leader whose first batching delay has elapsed, well before its next heartbeat. */
function quietLeader(members: number): TestMember {
  const leader = TestMember.settledLeader({ voters: votersOf(members) });
  leader.pass(60);
  leader.clear();
  return leader;
}

describe('A leader', () => {
  it('in a nine-member cluster sends each command immediately', () => {
    const leader = quietLeader(9);
    for (const sequence of [1, 2, 3]) leader.propose(sequence);
    expect(batches(leader)).toEqual([1, 1, 1]);
  });

  it('in a larger cluster sends the first command immediately, and batches the following ones after a delay', () => {
    const leader = quietLeader(15);
    for (const sequence of [1, 2, 3]) leader.propose(sequence);
    leader.pass(26);
    expect(batches(leader)).toEqual([1]);
    leader.pass(1);
    expect(batches(leader)).toEqual([1, 2]);
  });

  it('reports a commit immediately only to the member that proposed the command', () => {
    const voters = votersOf(15);
    const cluster = TestCluster.ledBy(A, voters);
    cluster.pass(60);
    cluster.of(B).propose(1);
    cluster.passUntil(() => cluster.of(A).status.commitIndex === 3, 100, 1);
    const commitsOf = (): number[] => [A, B, voters[2]!].map((member) => cluster.of(member).status.commitIndex);
    expect(commitsOf()).toEqual([3, 3, 2]);
    cluster.pass(30);
    expect(commitsOf()).toEqual([3, 3, 3]);
  });

  it('replicates to a new member without waiting for the batching delay', () => {
    const leader = quietLeader(15);
    leader.propose(1);
    leader.requestChange([{ type: 'add-learner', member: E }]);
    expect(leader.sent(E)).toHaveLength(1);
  });

  it('confirms a read without waiting for the batching delay', () => {
    const leader = quietLeader(15);
    leader.propose(1);
    leader.read(1);
    expect(batches(leader)).toEqual([1, 0]);
  });

  it('in a large cluster announces that its own removal has committed before stepping down', () => {
    const cluster = TestCluster.ledBy(A, votersOf(15));
    cluster.of(A).requestChange([{ type: 'remove', member: A }]);
    expect(cluster.passUntil(() => cluster.of(A).status.role !== 'leader', 300, 1)).toBe(true);
    const { commitIndex, configurationIndex } = cluster.of(B).status;
    expect(commitIndex).toBeGreaterThanOrEqual(configurationIndex);
  });
});
