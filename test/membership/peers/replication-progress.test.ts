import { afterAll, expect, it } from 'vitest';
import { ReplicationProgress } from '../../../src/membership/peers/replication-progress.ts';
import { asLogIndex, asMemberId, asTerm, type RaftStatus } from '../../../src/raft/types.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { idOf, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
afterAll(() => laptops.close());

it("both leader and follower know an offline member's progress, and see it catch up", async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const leader = await leaderOf(members);
  const [follower, chen] = members.filter((each) => each !== leader) as [MemberProcess, MemberProcess];
  const matchOfChen = ({ status }: MemberProcess): number =>
    status.cluster?.members.find(({ member }) => member === idOf(chen))?.matchIndex ?? 0;
  const write = async (title: string): Promise<number> => {
    const note = await writeNote(leader, title, 'text');
    return (await leader.call('notes.list', {})).notes.find((line) => line.note === note)!.changedIndex;
  };
  const untilChenHas = (index: number, ...watchers: MemberProcess[]) =>
    Promise.all(watchers.map((each) => each.until(`Chen has entry ${index}`, () => matchOfChen(each) >= index)));

  const before = await write('Before');
  await untilChenHas(before, leader, follower);
  await chen.end('SIGKILL');
  await leader.until('Chen is away', ({ cluster }) => cluster?.reachable === 2);
  const after = await write('After');
  for (const each of [leader, follower]) {
    await each.until('the others have the note', ({ cluster }) => {
      return cluster?.members.filter(({ matchIndex }) => (matchIndex ?? 0) >= after).length === 2;
    });
    expect(matchOfChen(each)).toBeGreaterThanOrEqual(before);
    expect(matchOfChen(each)).toBeLessThan(after);
  }

  const back = await laptops.restart(chen);
  await untilChenHas(after, leader, follower);
  await back.until('it knows what the others have', ({ cluster }) => {
    return cluster?.members.every(({ matchIndex }) => (matchIndex ?? 0) >= after) === true;
  });
});

it('progress reported by an earlier leader is only trusted for committed entries', () => {
  const bo = asMemberId('Bo');
  const status = { term: 1, commitIndex: 5, peers: [] } as unknown as RaftStatus;
  const peers = { broadcast: () => undefined, has: () => false, pace: (ms: number) => ms };
  const progress = new ReplicationProgress(systemClock, { status: () => status }, peers, {
    updateCounters: () => undefined,
  });
  progress.received({ type: 'progress', matches: [{ member: bo, matchIndex: asLogIndex(9) }] });

  expect(progress.matchIndexOf(bo, status)).toBe(9);
  expect(progress.matchIndexOf(bo, { ...status, term: asTerm(2) })).toBe(5);
});

it('a member counts as behind after missing the same entry for seconds, but not during normal replication lag', () => {
  const ana = asMemberId('Ana');
  const bo = asMemberId('Bo');
  const chen = asMemberId('Chen');
  const status = { self: ana, leader: ana, term: 1 } as unknown as RaftStatus;
  const peers = { broadcast: () => undefined, has: () => true, pace: (ms: number) => ms };
  let second = 0;
  const clock = { ...systemClock, awakeMs: () => second * 1_000 };
  const progress = new ReplicationProgress(clock, { status: () => status }, peers, { updateCounters: () => undefined });
  const tell = (...indexes: number[]): void => {
    const matches = [ana, bo, chen].map((member, at) => ({ member, matchIndex: asLogIndex(indexes[at]!) }));
    progress.received({ type: 'progress', matches });
  };
  for (; second < 8; second++) tell(second + 2, second + 1, 1);
  expect(progress.behind()).toEqual([chen]);
  tell(9, 9, 9);
  expect(progress.behind()).toEqual([]);
});
