import { describe, expect, it } from 'vitest';
import { TestCluster } from './support/test-cluster.ts';
import { A, B, C, electionTimeoutMs, heartbeatMs } from './support/test-member.ts';

const abc = [A, B, C];
const full = { type: 'disk-space', entries: false, commands: false } as const;
const free = { type: 'disk-space', entries: true, commands: true } as const;

describe('A follower with a full disk', () => {
  it('accepts no commands while the others commit them, and gets all of them once it has disk space', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(C).step(full);
    for (let n = 1; n <= 50; n += 1) cluster.of(A).propose(n);
    cluster.pass(5 * electionTimeoutMs);
    expect(cluster.of(A).status).toMatchObject({ role: 'leader', commitIndex: 52 });
    expect(cluster.of(C).status.lastIndex).toBe(2);
    expect(cluster.of(A).peer(C), 'the leader sends no commands to a full disk').toMatchObject({ nextIndex: 3 });
    cluster.of(C).step(free);
    cluster.pass(2 * heartbeatMs);
    expect(cluster.of(C).status.commitIndex).toBe(52);
  });

  it('votes, and accepts the no-op of a new leader', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(C).step(full);
    cluster.crash(A);
    expect(cluster.passUntil(() => cluster.leaders.length === 1, 10 * electionTimeoutMs)).toBe(true);
    cluster.pass(2 * heartbeatMs);
    for (const id of [B, C]) expect(cluster.of(id).status).toMatchObject({ lastIndex: 3, commitIndex: 3 });
  });
});

describe('A leader whose quorum is out of disk space', () => {
  it('holds back commands, reports why, and accepts each exactly once when space is freed', () => {
    const cluster = TestCluster.ledBy(A, abc);
    cluster.of(A).step({ type: 'disk-space', entries: true, commands: false });
    for (const id of [A, B]) cluster.of(id).propose(1);
    cluster.pass(2 * electionTimeoutMs);
    expect(cluster.of(A).status.lastIndex).toBe(2);
    for (const id of [A, B]) expect(cluster.of(id).status.proposalsHeld).toBe('disk-full');
    cluster.of(A).step(free);
    cluster.pass(2 * electionTimeoutMs);
    expect(cluster.of(B).status).toMatchObject({ lastIndex: 4, commitIndex: 4 });
  });
});
