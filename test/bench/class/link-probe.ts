import { spawnSync } from 'node:child_process';
import type { Machine } from '../../lan/support/virtual-network.ts';
import { quantile, type BenchResults } from '../bench-results.ts';

const pings = 400;

/** Measures the network's actual latency and packet loss by pinging each machine from the previous one. */
export async function probeLink(machines: readonly Machine[]): Promise<BenchResults> {
  if (spawnSync('ping', ['-V']).error !== undefined) throw new Error('ping is missing: apt-get install iputils-ping');
  const outputs = await Promise.all(
    machines.map((machine, index) => {
      const target = machines[(index + 1) % machines.length] ?? machine;
      return machine.run('ping', '-n', '-c', String(pings), '-i', '0.025', target.address());
    }),
  );
  const tripsMs = [...outputs.join('').matchAll(/=([\d.]+) ms$/gm)].map(([, ms]) => Number(ms));
  return {
    'roundTrip.p5Ms': quantile(tripsMs, 0.05),
    'roundTrip.p50Ms': quantile(tripsMs, 0.5),
    'roundTrip.p95Ms': quantile(tripsMs, 0.95),
    'roundTrip.lossPercent': 100 * (1 - tripsMs.length / (pings * machines.length)),
  };
}
