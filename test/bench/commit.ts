import { resolve } from 'node:path';
import { ScriptError } from '../../build/project.ts';
import { ControlClient, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { ClientProcess } from './client-process.ts';
import { expensiveClients } from './client-share.ts';
import { EtcdCluster, etcdVersion } from './etcd.ts';
import { median, roundResult } from './bench-results.ts';
import {
  countOption,
  countsOption,
  partsOption,
  secondsOption,
  versionOption,
  type Values,
} from './command-line/options.ts';
import { LibraryCluster } from './library-cluster.ts';
import { maxInFlight, type Load, type LoadResult } from './load.ts';
import { measureSync, RoundTripProbe } from './machine.ts';
import type { Report } from './types.ts';
import { cpuSeconds, pidOf } from './usage.ts';

type Writes = 'edits' | 'registers' | 'library';

/** The loads for each part. `name` is used in the names of the results. */
const loads: Record<Writes, readonly { readonly name: string; readonly inFlight: number }[]> = {
  edits: [1, 64, maxInFlight].map((inFlight) => ({ name: String(inFlight), inFlight })),
  registers: [{ name: 'registers', inFlight: maxInFlight }],
  library: [
    { name: 'library1', inFlight: 1 },
    { name: 'library', inFlight: maxInFlight },
  ],
};
const appParts: readonly Writes[] = ['edits', 'registers'];
const laptopNames = ['Ana', 'Bo', 'Chen', 'Dana', 'Eli'];
const etcdSize = 3;

/** A system to compare with. */
interface Rival {
  /** The prefix for the names of the rival's results. */
  readonly name: string;
  /** The suffix for the ratio of our figures to the rival's. */
  readonly ratio: string;
  /** The rival's checkout, or null for etcd. */
  readonly checkout: string | null;
}

/** A running cluster of Raftpad or etcd. */
interface System {
  /** The prefix for the names of this system's results. */
  readonly name: string;
  /** The parts that this system takes part in. */
  readonly parts: readonly Writes[];
  /** Returns a client connected to the current leader. An etcd client always puts 100 bytes. */
  readonly client: (writes: Writes) => Promise<ClientProcess>;
  /** The process IDs of all servers, the leader's first. */
  readonly pids: () => readonly number[];
  readonly stop: () => Promise<void>;
}

export const commitOptions = {
  parts: partsOption<Writes>({
    edits: `note edits, with 1, 64 and ${maxInFlight} in flight`,
    registers: `100-byte register writes, with ${maxInFlight} in flight`,
    library: `the same writes to a key–value server on raftpad/raft, with 1 and ${maxInFlight} in flight`,
  }),
  members: countsOption(`the cluster sizes, up to ${laptopNames.length}`, [3, 5], { max: laptopNames.length }),
  rounds: countOption('the number of rounds', 5),
  seconds: secondsOption('the duration of each load in a round', 2),
  against: {
    ...versionOption,
    placeholder: 'etcd,VERSION',
    help: 'also measure etcd, other versions (releases, commits or built checkouts), or both',
    parse: (_: string, text: string): string | null => text,
  },
};

export function checkEtcdSize({ against, members }: Values<typeof commitOptions>): void {
  if (rivalsOf(against).some(({ checkout }) => checkout === null) && !members.includes(etcdSize))
    throw new ScriptError(`etcd runs with ${etcdSize} servers, so --members must include ${etcdSize}.`);
}

/**
 * Measures commit performance for keystrokes, registers and the library. Each figure is the median over all rounds. Every
 * round measures the systems in turn, so that background load affects them equally.
 */
export async function benchCommit({
  against,
  rounds,
  seconds,
  members,
  parts,
}: Values<typeof commitOptions>): Promise<Report> {
  const rivals = rivalsOf(against);
  const laptops = new Laptops();
  const results = new Map<string, number[]>();
  const record = (figure: string, value: number): void => {
    results.set(figure, [...(results.get(figure) ?? []), value]);
  };
  const probe = await RoundTripProbe.start();
  try {
    const folder = await laptops.folder();
    await probe.measure(2_000); // warms up the JavaScript engine
    for (const size of members) {
      const systems: System[] = [];
      try {
        const needsApp = parts.some((part) => appParts.includes(part));
        if (needsApp) systems.push(await raftpad('commit', size, laptops, null));
        if (parts.includes('library')) systems.push(await library(size, folder));
        for (const { name, checkout } of rivals) {
          if (checkout !== null && needsApp) systems.push(await raftpad(name, size, laptops, checkout));
          else if (checkout === null && size === etcdSize) systems.push(await etcd(size, folder));
        }
        for (const writes of parts) {
          const measured = systems.filter((system) => system.parts.includes(writes));
          const warmUp = { inFlight: maxInFlight, seconds: 2 * seconds };
          for (const { client } of measured) await (await client(writes)).apply(warmUp);
          for (let round = 0; round < rounds; round += 1) {
            record('fdatasync.p50Ms', measureSync(folder, 300));
            record('roundTrip.p50Ms', await probe.measure(1_000));
            const inTurn = round % 2 === 0 ? measured : measured.toReversed();
            for (const [figure, value] of await measureRound(inTurn, writes, seconds)) record(figure, value);
          }
        }
      } finally {
        for (const system of systems) await system.stop();
      }
    }
  } finally {
    await probe.stop();
    await laptops.close();
  }
  const figures = Object.fromEntries([...results].map(([figure, values]) => [figure, roundResult(median(values))]));
  for (const [figure, values] of results) {
    if (!figure.startsWith('commit.')) continue;
    for (const { name, ratio } of rivals) {
      const others = results.get(figure.replace('commit', name));
      if (others === undefined) continue;
      figures[`${figure}.${ratio}`] = roundResult(median(values.map((value, round) => value / (others[round] ?? NaN))));
    }
  }
  const ratios = rivals.map(({ ratio, checkout }) => `.${ratio}: divided by ${checkout ?? etcdVersion()}`);
  const problems = expensiveClients(figures);
  return {
    figures,
    remarks: [...ratios, `The members ran on Node ${process.version}.`, ...problems],
    hasFailed: problems.length > 0,
  };
}

/** Applies each load to one system after the other. Returns the figures. */
async function measureRound(systems: readonly System[], writes: Writes, seconds: number): Promise<Map<string, number>> {
  const figures = new Map<string, number>();
  for (const { name: loadName, inFlight } of loads[writes]) {
    for (const { name, client, pids } of systems) {
      const result = await withCpu(await client(writes), pids(), { inFlight, seconds });
      console.error(progressLine(`${name}.${loadName}`, result));
      for (const [unit, value] of Object.entries(result)) figures.set(`${name}.${loadName}.${unit}`, value);
    }
  }
  return figures;
}

/** @param against for example `etcd,../old,../older` */
function rivalsOf(against: string | null): readonly Rival[] {
  const given = against?.split(',') ?? [];
  const checkouts = given
    .filter((each) => each !== 'etcd')
    .map((checkout, at): Rival => {
      const number = at === 0 ? '' : at + 1;
      return { name: `other${number}`, ratio: `ratio${number}`, checkout };
    });
  return given.includes('etcd') ? [...checkouts, { name: 'etcd', ratio: 'etcdRatio', checkout: null }] : checkouts;
}

/** Starts a Raftpad cluster. Closes the harness's control connections, because members would send events to them. */
async function raftpad(prefix: string, size: number, laptops: Laptops, otherCheckout: string | null): Promise<System> {
  const version = otherCheckout === null ? {} : { bundle: resolve(otherCheckout, 'out/member.cjs') };
  const members = await laptops.clusterOf(laptopNames.slice(0, size).map((name) => ({ name, ...version })));
  for (const member of members) member.client.close();
  let client: ClientProcess | null = null;
  let clientWrites: Writes | null = null;
  return {
    name: `${prefix}.${size}`,
    parts: appParts,
    pids() {
      const isLeader = (member: MemberProcess): boolean => member.dataDirectory === client?.target;
      return [...members.filter(isLeader), ...members.filter((member) => !isLeader(member))].map(pidOf);
    },
    async client(writes) {
      const leader = await leaderDirectory(members);
      if (client?.target === leader && clientWrites === writes) return client;
      if (clientWrites === writes) console.error(`${prefix}.${size}: another member leads now`);
      await client?.stop();
      client = new ClientProcess('raftpad-client.ts', leader, writes);
      clientWrites = writes;
      return client;
    },
    async stop() {
      await client?.stop();
      await Promise.all(members.map((member) => member.end('SIGTERM')));
    },
  };
}

async function leaderDirectory(members: readonly MemberProcess[]): Promise<string> {
  for (;;) {
    for (const { dataDirectory } of members) {
      const control = await ControlClient.connect(dataDirectory);
      const { self, cluster } = await control.call('status', {});
      control.close();
      if (cluster?.leader === self.member) return dataDirectory;
    }
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

async function library(size: number, folder: string): Promise<System> {
  const cluster = await LibraryCluster.start(size, folder);
  let client: ClientProcess | null = null;
  return {
    name: `commit.${size}`,
    parts: ['library'],
    pids: () => cluster.pids,
    async client() {
      const port = String(await cluster.leaderPort());
      if (client?.target === port) return client;
      await client?.stop();
      client = new ClientProcess('library-client.ts', port);
      return client;
    },
    async stop() {
      await client?.stop();
      await cluster.stop();
    },
  };
}

async function etcd(size: number, folder: string): Promise<System> {
  const cluster = await EtcdCluster.start(size, folder);
  const client = new ClientProcess('etcd-client.ts', cluster.leaderEndpoint);
  return {
    name: `etcd.${size}`,
    parts: [...appParts, 'library'],
    client: () => Promise.resolve(client),
    pids: () => cluster.pids,
    async stop() {
      await client.stop();
      await cluster.stop();
    },
  };
}

/** Adds CPU time per command, which is barely affected by background load. */
interface MeasuredLoad extends Omit<LoadResult, 'commands'> {
  readonly leaderCpuMicros: number;
  /** The median of all followers. */
  readonly followerCpuMicros: number;
  readonly clientCpuMicros: number;
}

async function withCpu(client: ClientProcess, pids: readonly number[], load: Load): Promise<MeasuredLoad> {
  const processes = [...pids, client.pid];
  const before = processes.map(cpuSeconds);
  const { commands, ...result } = await client.apply(load);
  const micros = processes.map((pid, at) => ((cpuSeconds(pid) - (before[at] ?? 0)) / commands) * 1e6);
  const [leader = NaN, ...others] = micros;
  const clientCpuMicros = others.pop() ?? NaN;
  return { ...result, leaderCpuMicros: leader, followerCpuMicros: median(others), clientCpuMicros };
}

function progressLine(what: string, { perSecond, p50Ms, p99Ms, leaderCpuMicros }: MeasuredLoad): string {
  const times = `p50 ${p50Ms.toFixed(3)} ms, p99 ${p99Ms.toFixed(3)} ms`;
  return `${what}: ${Math.round(perSecond)}/s, ${times}, ${leaderCpuMicros.toFixed(1)} µs of CPU time at the leader per command`;
}
