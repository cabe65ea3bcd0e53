import { VirtualNetwork, type Machine } from '../lan/support/virtual-network.ts';
import { Laptops, leaderOf, type MemberOptions, type MemberProcess } from '../support/members/harness.ts';
import { quantile, roundResult } from './bench-results.ts';
import { countOption, partsOption, type Values } from './command-line/options.ts';
import { registerName, registerValue } from './load.ts';
import type { Report } from './types.ts';

const names = ['Ana', 'Bo', 'Chen'];
/** The target time for replacing a killed leader. */
const goalMs = 250;

export const failoverOptions = {
  parts: partsOption({ kill: 'kill the leader', cut: 'unplug the leader without closing its connections' }),
  rounds: countOption('how often each fault happens', 30),
};

/** Measures how long a cluster of three cannot commit after its leader was killed or disconnected. */
export async function benchFailover({ rounds, parts: faults }: Values<typeof failoverOptions>): Promise<Report> {
  const network = await VirtualNetwork.open();
  const machines: Machine[] = [];
  const laptops = new Laptops();
  const tookMs = { kill: [] as number[], cut: [] as number[] };
  try {
    const options: MemberOptions[] = [];
    for (const name of names) {
      const machine = await network.addMachine();
      machines.push(machine);
      options.push({ name, listen: `${machine.address()}:47101`, within: machine.within });
    }
    const members = await laptops.clusterOf(options);
    for (let round = 0; round < rounds; round += 1) {
      for (const fault of faults) {
        const leader = await leaderOf(members);
        const index = members.indexOf(leader);
        const survivor = members[(index + 1 + (round % 2)) % members.length] ?? leader;
        const faultAtMs = performance.now();
        if (fault === 'kill') void leader.watch.end('SIGKILL');
        else await machines[index]?.disconnect();
        await write(survivor);
        tookMs[fault].push(performance.now() - faultAtMs);
        console.error(`${fault} ${round + 1}: ${tookMs[fault].at(-1)?.toFixed(0)} ms`);
        if (fault === 'kill') {
          await leader.watch.ended;
          members[index] = await laptops.startIn(leader.dataDirectory, leader.options);
        } else await machines[index]?.reconnect();
        await allRecovered(members);
      }
    }
  } finally {
    await laptops.close();
    await network.close();
  }
  const figures: Record<string, number> = {};
  for (const fault of faults) {
    figures[`failover.${fault}.p50Ms`] = roundResult(quantile(tookMs[fault], 0.5));
    figures[`failover.${fault}.p99Ms`] = roundResult(quantile(tookMs[fault], 0.99));
  }
  if (faults.includes('kill')) {
    figures['failover.kill.leaders'] = tookMs.kill.length;
    figures[`failover.kill.within${goalMs}Ms`] = tookMs.kill.filter((ms) => ms <= goalMs).length;
  }
  return { figures };
}

async function write(member: MemberProcess): Promise<void> {
  await member.call('registers.set', {
    name: registerName(0),
    value: registerValue(0).toString('base64'),
    timeoutMs: 30_000,
  });
}

/** Waits until all members are connected, follow one leader and can write. */
async function allRecovered(members: readonly MemberProcess[]): Promise<void> {
  // Until its first commit, a partitioned leader may still report itself as the leader.
  for (const member of members) await write(member);
  const leader = await leaderOf(members);
  for (const member of members) {
    await member.until(
      'all members are connected',
      ({ cluster }) =>
        cluster !== null &&
        cluster.leader === leader.status.self.member &&
        cluster.members.every(({ vote, connected }) => vote && connected),
      30_000,
    );
  }
}
