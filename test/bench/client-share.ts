import type { BenchResults } from './bench-results.ts';
import { maxInFlight } from './load.ts';

/** Clients share the cores with the servers, so an expensive client lowers the throughput that it measures. */
const maxClientShare = 0.25;

/** Describes each client of the commit benchmark that used too much of the CPU time at full load. */
export function expensiveClients(figures: BenchResults): string[] {
  const atFullLoad = new RegExp(`^(\\w+\\.(\\d+)\\.(?:${maxInFlight}|registers|library))\\.clientCpuMicros$`);
  return Object.entries(figures).flatMap(([name, client]) => {
    const [, load, members] = atFullLoad.exec(name) ?? [];
    if (load === undefined) return [];
    const followers = (Number(members) - 1) * figures[`${load}.followerCpuMicros`]!;
    const share = client / (client + figures[`${load}.leaderCpuMicros`]! + followers);
    return share > maxClientShare
      ? [`${load} is invalid: its client used ${Math.round(100 * share)}% of the CPU time.`]
      : [];
  });
}
