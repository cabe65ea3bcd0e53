import type { MemberStatus } from '../../../src/api/contract.ts';
import { idOf, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import { median, prefixKeys, type BenchResults } from '../bench-results.ts';
import { countOption, secondsOption, type Values } from '../command-line/options.ts';
import type { Report } from '../types.ts';
import { memoryMb, pidOf, sleep, time } from '../usage.ts';
import { Classroom, timeoutMs } from './classroom.ts';
import { Typists } from './typists.ts';

/** In a large group, streams go idle after 3 s. */
const settlingSeconds = 5;

export const relayOptions = {
  members: countOption('the number of members behind the relay, from 2 to 39', 20, { min: 2, max: 39 }),
  seconds: secondsOption('how long they idle, and how long they type', 30),
};

/**
 * Measures a group before and after its Wi-Fi turns on client isolation. One extra member is wired, and becomes the
 * relay for all connections. It is not the leader, so every commit passes through it.
 */
export async function benchRelay({ members: size, seconds }: Values<typeof relayOptions>): Promise<Report> {
  const room = await Classroom.open(null);
  try {
    const machines = await room.addMachines(size + 1);
    await room.start(machines);
    await room.join();
    const [wired, wireless] = room.members;
    if (wired === undefined || wireless === undefined) throw new Error('the members have not started');
    const measure = async (): Promise<BenchResults> => {
      await letLead(wireless, room.members);
      return await idleAndTyping(room, wired, seconds);
    };
    const direct = await measure();

    for (const machine of machines.slice(1)) await machine.isolate();
    const isRelayed = ({ cluster }: MemberStatus): boolean =>
      cluster?.members.filter(({ through }) => through === idOf(wired)).length === size - 1;
    const untilRelayed = (member: MemberProcess): Promise<unknown> =>
      member.until('it is relayed', isRelayed, timeoutMs);
    const connectMs = await time(() => Promise.all(room.members.slice(1).map(untilRelayed)));
    const relayed = { connectSeconds: connectMs / 1000, ...(await measure()) };
    return { figures: { ...prefixKeys('relay.direct', direct), ...prefixKeys('relay.relayed', relayed) } };
  } finally {
    await room.close();
  }
}

async function letLead(member: MemberProcess, all: readonly MemberProcess[]): Promise<void> {
  for (let attempt = 0; attempt < 5 && (await leaderOf(all)) !== member; attempt += 1) {
    await member.call('handOver', { to: idOf(member) }).catch(() => undefined);
    await sleep(1);
  }
  if ((await leaderOf(all)) !== member) throw new Error('The leader could not be changed.');
}

async function idleAndTyping(room: Classroom, wired: MemberProcess, seconds: number): Promise<BenchResults> {
  const typists = await Typists.open(room.members, room.members.length - 1);
  await sleep(settlingSeconds);
  const termBefore = await room.highestTerm();
  const idle = await room.cpuSecondsDuring(() => sleep(seconds));
  const typing = await room.cpuSecondsDuring(() => typists.type(seconds));
  const perLetter = (cpuSeconds: number): number => (1000 * cpuSeconds) / typists.letterCount;
  return {
    'idle.wired.cpuPercent': (100 * (idle.followers.get(wired) ?? NaN)) / seconds,
    'typing.wired.cpuMs': perLetter(typing.followers.get(wired) ?? NaN),
    'typing.leader.cpuMs': perLetter(typing.leader),
    'typing.follower.cpuMs': perLetter(median([...typing.followers.values()])),
    'wired.memoryMb': memoryMb(pidOf(wired)),
    elections: (await room.highestTerm()) - termBefore,
    ...prefixKeys('typing', await typists.figures()),
  };
}
