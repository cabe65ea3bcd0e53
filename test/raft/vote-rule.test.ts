import { describe, expect, it } from 'vitest';
import { spareVotes } from '../../src/raft/configuration.ts';
import { createCluster, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { asMemberId, type MemberId } from '../../src/raft/types.ts';
import { TestCluster } from './support/test-cluster.ts';
import { A, B, C, D, E, changesOf, configurationOf, electionTimeoutMs } from './support/test-member.ts';

const awayMs = 2_000;
const aWhile = 4 * electionTimeoutMs;

/** A cluster led by A with no stored policy, so that `keep` applies. The `learners` are absent. */
function keeping(voters: readonly MemberId[], learners: readonly MemberId[] = []): TestCluster {
  const cluster = TestCluster.ledBy(A, voters, {}, { awayMs, learners });
  cluster.pass(aWhile);
  return cluster;
}

const votersOf = (cluster: TestCluster, id = A): MemberId[] => [...cluster.of(id).status.configuration.voters].sort();

function commits(cluster: TestCluster, id: MemberId): boolean {
  cluster.of(id).propose(1);
  return cluster.passUntil(() => cluster.of(id).status.waitingProposals === 0, 2 * aWhile);
}

describe('Under the `keep` policy', () => {
  it('a cluster is short of voters exactly when some majority of its members is not a majority of the voters', () => {
    const ids = Array.from({ length: 9 }, (_, number) => asMemberId(`M${number}`));
    for (let members = 1; members <= ids.length; members += 1) {
      for (let voters = 1; voters <= members; voters += 1) {
        const votersInWorstMajority = Math.floor(members / 2) + 1 - (members - voters);
        const spare = spareVotes(configurationOf(ids.slice(0, voters), ids.slice(voters, members)));
        expect([members, voters, spare >= 0]).toEqual([members, voters, 2 * votersInWorstMajority > voters]);
      }
    }
  });

  it('a follower in a cluster of three can shut down immediately, and never loses its vote', () => {
    const cluster = keeping([A, B, C]);
    cluster.of(C).step({ type: 'rest', resting: true });
    expect(cluster.of(C).status.rest).toBe('keeping');
    cluster.settle();
    cluster.crash(C);
    cluster.pass(2 * awayMs);
    expect(votersOf(cluster)).toEqual([A, B, C]);
  });

  it('a leader transfers leadership before it shuts down', () => {
    const cluster = keeping([A, B, C]);
    cluster.of(A).step({ type: 'rest', resting: true });
    expect(cluster.of(A).status.rest).toBe('waiting');
    cluster.settle();
    expect([cluster.of(A).status.rest, cluster.leaders.length]).toEqual(['keeping', 1]);
  });

  it('if two of four voters shut down, only one gives up its vote, so that the other two can still commit', () => {
    const cluster = keeping([A, B, C, D]);
    for (const id of [C, D]) cluster.of(id).step({ type: 'rest', resting: true });
    cluster.pass(aWhile);
    expect([C, D].map((id) => cluster.of(id).status.rest).sort()).toEqual(['keeping', 'resting']);
    for (const id of [C, D]) cluster.crash(id);
    expect(commits(cluster, B)).toBe(true);
  });

  it('absent learners get their votes back, but only if the present voters remain a majority', () => {
    expect(votersOf(keeping([A, B, C], [D, E]))).toEqual([A, B, C, D, E]);
    expect(votersOf(keeping([A, B], [C, D, E]))).toEqual([A, B]);
  });

  it('a learner that never received its join entry gets no vote, but other absent learners do', () => {
    const cluster = keeping([A, B, C], [D]);
    cluster.of(A).requestChange(changesOf('add-learner', E));
    cluster.pass(aWhile);
    expect(cluster.of(A).status.configuration.learners).toEqual([E]);
    expect(votersOf(cluster)).toEqual([A, B, C, D]);
  });

  it('an absent learner gets its vote back after a voter has left', () => {
    const cluster = keeping([A, B, C], [D]);
    expect(votersOf(cluster)).toEqual([A, B, C]);
    cluster.of(A).requestChange(changesOf('remove', C));
    cluster.pass(aWhile);
    expect(votersOf(cluster)).toEqual([A, B, D]);
  });

  it('a member can leave a cluster of five while only three are online', () => {
    const cluster = keeping([A, B, C], [D, E]);
    cluster.of(C).requestChange(changesOf('remove', C));
    cluster.pass(aWhile);
    expect(votersOf(cluster)).toEqual([A, B, E]);
    expect(commits(cluster, B)).toBe(true);
  });

  it('a recovery preserves the policy', () => {
    expect(recoverFromLostMajority(A, createCluster(A, 'keep'), () => 0).entry.configuration.votes).toBe('keep');
  });
});
