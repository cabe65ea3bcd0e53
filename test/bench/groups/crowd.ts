import { Lan } from '../../lan/support/lan.ts';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { timeoutMs } from '../class/classroom.ts';
import { median, roundResult } from '../bench-results.ts';
import type { Report } from '../types.ts';
import { cpuSeconds, pidOf, rssMb, sleep } from '../usage.ts';

const teamSize = 4;

/**
 * Measures a classroom in which each laptop belongs to two groups: the class and a team. Every other group sees its
 * members as unknown peers.
 */
export async function benchCrowd(laptops: number, seconds: number): Promise<Report> {
  const lan = await Lan.open();
  try {
    const [inClass, inTeams]: [MemberProcess[], MemberProcess[]] = [[], []];
    for (let number = 1; number <= laptops; number += 1) {
      const machine = await lan.network.addMachine();
      await lan.network.fixNeighbours();
      for (const side of [inClass, inTeams]) side.push((await lan.add(`Student ${number}`, machine)).member);
    }
    const clusters = [inClass];
    for (let first = 0; first < laptops; first += teamSize) clusters.push(inTeams.slice(first, first + teamSize));
    for (const [number, cluster] of clusters.entries()) await form(`Group ${number}`, cluster);
    await sleep(seconds);

    const all = clusters.flat();
    const [termsBefore, cpuBefore] = [await sumOfTerms(clusters), all.map((member) => cpuSeconds(pidOf(member)))];
    await sleep(seconds);
    const used = all.map((member, index) => cpuSeconds(pidOf(member)) - (cpuBefore[index] ?? NaN));
    const seen = await Promise.all(all.map(async (member) => (await member.call('nearby', {})).clusters));
    return {
      figures: {
        'groups.crowd.members': all.length,
        'groups.crowd.fewestSeen': Math.min(...seen.map((nearby) => nearby.flatMap((each) => each.laptops).length)),
        'groups.crowd.elections': (await sumOfTerms(clusters)) - termsBefore,
        'groups.crowd.member.cpuPercent': roundResult((100 * median(used)) / seconds),
        'groups.crowd.member.rssMb': roundResult(median(all.map((member) => rssMb(pidOf(member))))),
      },
    };
  } finally {
    await lan.close();
  }
}

async function form(clusterName: string, members: readonly MemberProcess[]): Promise<void> {
  const [host, ...guests] = members;
  if (host === undefined) return;
  await host.call('create', { clusterName, votes: 'keep' });
  await host.until('it can invite a room', ({ cluster }) => (cluster?.featureLevel.current ?? 1) > 1, timeoutMs);
  const { link } = await host.call('createInvite', { room: true, guestsVote: true, timeoutMs });
  await Promise.all(guests.map((guest) => guest.call('joinByInvite', { link })));
  await everyoneVotes(members, members.length, timeoutMs);
}

async function sumOfTerms(clusters: readonly (readonly MemberProcess[])[]): Promise<number> {
  const statuses = await Promise.all(clusters.flatMap(([first]) => first?.now() ?? []));
  return statuses.reduce((sum, { cluster }) => sum + (cluster?.term ?? NaN), 0);
}
