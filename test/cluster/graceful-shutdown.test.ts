import { afterEach, expect, it } from 'vitest';
import type { MemberLine } from '../../src/api/contract.ts';
import { everyoneVotes, Laptops, leaderOf, type MemberProcess } from '../support/members/harness.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

const votersOf = (member: MemberProcess): string[] =>
  (member.status.cluster?.members ?? []).filter(({ vote }) => vote).map(({ name }) => name);

it('under the `shrink` rule, a member that sleeps or crashes has no vote until it returns, and all members can close at the same time', async () => {
  const members = await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, awaySeconds: 1 })));
  const leader = await leaderOf(members);
  await leader.call('setVotes', { votes: 'shrink' });
  const [other, crashed] = members.filter((member) => member !== leader) as [MemberProcess, MemberProcess];

  expect(await leader.call('sleep', {})).toEqual({ closing: 'resting' });
  await other.until('two vote', () => votersOf(other).length === 2);
  const { entries } = await other.call('log', { limit: 20 });
  expect(entries.flatMap(({ what }) => (what.type === 'configuration' ? what.changes : []))).toContainEqual(
    expect.objectContaining({ change: 'demote', because: 'resting', memberName: leader.options.name }),
  );
  await leader.call('wake', {});
  await everyoneVotes(members);

  await crashed.end('SIGKILL');
  const lineOfCrashed = ({ cluster }: MemberProcess['status']): MemberLine | undefined =>
    cluster?.members.find(({ name }) => name === crashed.options.name);
  const status = await other.until('it lost its vote', (seen) => lineOfCrashed(seen)?.demotedFor === 'silent');
  expect(lineOfCrashed(status)).toMatchObject({ vote: false, connected: false });
  expect(lineOfCrashed(status)?.awaySinceMs).toBeLessThan(Date.now());
  const returned = await laptops.restart(crashed);
  await everyoneVotes([leader, other, returned]);

  // Members that stop together cannot all give up their votes, but must still exit.
  await Promise.all([leader, other, returned].map((member) => member.end('SIGTERM')));
  expect([leader, other, returned].map(({ child }) => child.exitCode)).toEqual([0, 0, 0]);
});
