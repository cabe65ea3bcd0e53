import { setTimeout as delay } from 'node:timers/promises';
import type { MemberStatus } from '../../../src/api/contract.ts';
import { everyoneVotes, idOf, Laptops, leaderOf } from '../../support/members/harness.ts';
import type { MemberOptions, MemberProcess } from '../../support/members/harness.ts';
import { StarvationMeter, type Starvation } from './cpu-starvation.ts';
import { VirtualNetwork, type Machine } from './virtual-network.ts';

/** Generous, to allow for a busy machine. Tests that assert a time limit do their own timing. */
const patienceMs = 60_000;

/** How long several members take to start at once on two idle cores. */
const usualStartMs = 2_000;

type LaptopOptions = Omit<MemberOptions, 'name' | 'within'>;

/** A machine on the LAN and the member process that runs on it, or ran on it last. */
export class Laptop {
  readonly name: string;
  readonly machine: Machine;
  member: MemberProcess;
  readonly #processes: Laptops;

  constructor(name: string, machine: Machine, member: MemberProcess, processes: Laptops) {
    this.name = name;
    this.machine = machine;
    this.member = member;
    this.#processes = processes;
  }

  get id(): string {
    return idOf(this.member);
  }

  /** Suspends the laptop, as when its lid is closed: the member stops, and no packet passes. */
  async sleep(): Promise<void> {
    await this.machine.disconnect();
    this.member.child.kill('SIGSTOP');
  }

  async wake(): Promise<void> {
    await this.machine.reconnect();
    this.member.child.kill('SIGCONT');
  }

  async kill(): Promise<void> {
    await this.member.end('SIGKILL');
  }

  /** Restarts the member with the same data directory, shutting it down first if it is still running. */
  async restart(): Promise<void> {
    await this.member.end('SIGTERM');
    this.member = await this.#processes.startIn(this.member.dataDirectory, this.member.options);
  }
}

/** A virtual network with a real member on each machine. Always `close` it. */
export class Lan {
  readonly network: VirtualNetwork;
  readonly laptops: Laptop[] = [];
  readonly #processes = new Laptops();
  readonly #starvation = new StarvationMeter(this.laptops);
  #longestStartMs = 0;

  private constructor(network: VirtualNetwork) {
    this.network = network;
  }

  static async open(): Promise<Lan> {
    return new Lan(await VirtualNetwork.open());
  }

  /** Adds laptops to the switch `lan`, and starts a member on each. */
  addAll(...names: readonly string[]): Promise<Laptop[]> {
    return Promise.all(names.map((name) => this.add(name)));
  }

  /**
   * Adds a laptop, on a new machine unless one is given, and starts a member with mDNS on all interfaces, as the app
   * does.
   */
  async add(name: string, machine?: Machine, options: LaptopOptions = {}): Promise<Laptop> {
    const place = machine ?? (await this.network.addMachine());
    const startedMs = performance.now();
    const member = await this.#processes.start({ mdns: true, listen: null, ...options, name, within: place.within });
    this.#longestStartMs = Math.max(this.#longestStartMs, performance.now() - startedMs);
    const laptop = new Laptop(name, place, member, this.#processes);
    this.laptops.push(laptop);
    return laptop;
  }

  /** Adds a laptop with a cable to each of these switches. */
  async addTo(switches: readonly string[], name: string): Promise<Laptop> {
    return await this.add(name, await this.network.addMachine(...switches));
  }

  /**
   * Adds laptops that form a cluster. The first one creates it, and the others find it by mDNS. Resolves when all of
   * them vote.
   */
  cluster(...names: readonly string[]): Promise<Laptop[]> {
    return this.clusterWith({}, ...names);
  }

  async clusterWith(options: LaptopOptions, ...names: readonly string[]): Promise<Laptop[]> {
    const [first, ...others] = await Promise.all(names.map((name) => this.add(name, undefined, options)));
    if (first === undefined) throw new Error('a cluster has at least one member');
    await first.member.call('create', { clusterName: `${first.name}'s` });
    await joinNearby(first, ...others);
    await everyoneVotes(membersOf([first, ...others]), names.length, patienceMs);
    return [first, ...others];
  }

  /**
   * Extends a time limit on a busy machine. The limit is scaled by how slowly members have started so far. All the time
   * that any member or the test spent waiting for a CPU is then added, because those waits may have been sequential.
   *
   * @param measured when the measurement began, as a `performance.now()` timestamp, or the CPU starvation during it
   */
  allowedMs(limitMs: number, measured: number | Starvation): number {
    const { waitedMs } = typeof measured === 'number' ? this.#starvation.since(measured) : measured;
    const lostMs = Object.values(waitedMs).reduce((sum, ms) => sum + ms, 0);
    return limitMs * Math.max(1, this.#longestStartMs / usualStartMs) + lostMs;
  }

  async close(): Promise<void> {
    this.#starvation.stop();
    await this.#processes.close();
    await this.network.close();
  }
}

export function membersOf(laptops: readonly Laptop[]): MemberProcess[] {
  return laptops.map(({ member }) => member);
}

/**
 * Adds `joiners` to the cluster of `approver`: they find it by mDNS and request to join, and `approver` approves all at
 * once.
 */
export async function joinNearby(approver: Laptop, ...joiners: readonly Laptop[]): Promise<void> {
  await Promise.all(joiners.map((joiner) => requestJoinNearby(approver, joiner)));
  await waitForJoinRequests(approver, ...joiners);
  await approver.member.call('approve', { members: joiners.map(({ id }) => id) });
  await Promise.all(
    joiners.map(({ member }) => member.until('it is a member', ({ phase }) => phase.type === 'member', patienceMs)),
  );
}

/** Adds `guests` to `host`'s cluster as observers, using a room invite. */
export async function joinAsObservers(host: Laptop, ...guests: readonly Laptop[]): Promise<void> {
  const hasLevel = ({ cluster }: MemberStatus): boolean =>
    cluster?.featureLevel.current === cluster?.featureLevel.supported;
  await host.member.until('the feature level is raised', hasLevel, patienceMs);
  const { link } = await host.member.call('createInvite', { room: true, sharePast: true, timeoutMs: patienceMs });
  await Promise.all(guests.map(({ member }) => member.call('joinByInvite', { link })));
}

/** Requests to join the cluster of `member`, once `joiner` has found the cluster by mDNS. */
export async function requestJoinNearby(member: Laptop, joiner: Laptop): Promise<void> {
  const clusterId = member.member.status.cluster?.id;
  if (clusterId === undefined) throw new Error(`${member.name} is in no cluster`);
  await waitForDiscovery(joiner, 'the cluster', ({ clusters }) => clusters.some(({ id }) => id === clusterId));
  await joiner.member.call('requestJoin', { clusterId });
}

/** Resolves when `approver` shows the join requests of all `joiners`. */
export async function waitForJoinRequests(approver: Laptop, ...joiners: readonly Laptop[]): Promise<void> {
  await approver.member.until(
    'the join requests arrive',
    ({ joinRequests }) => joiners.every((joiner) => joinRequests.some(({ member }) => member === joiner.id)),
    patienceMs,
  );
}

type Nearby = Awaited<ReturnType<typeof nearbyOf>>;
const nearbyOf = ({ member }: Laptop) => member.call('nearby', {});

/** Resolves when the list of nearby laptops and clusters at `laptop` meets the condition. */
export async function waitForDiscovery(
  laptop: Laptop,
  what: string,
  holds: (nearby: Nearby) => boolean,
): Promise<void> {
  await laptop.member.client.call('subscribe', { topics: ['status', 'notice', 'nearby'] });
  await new Promise<void>((resolve, reject) => {
    let last: Nearby | null = null;
    const timer = setTimeout(() => {
      stop();
      reject(new Error(`${laptop.name} has not found ${what} in ${patienceMs} ms, but ${JSON.stringify(last)}`));
    }, patienceMs);
    const check = (nearby: Nearby): void => {
      last = nearby;
      if (!holds(nearby)) return;
      clearTimeout(timer);
      stop();
      resolve();
    };
    const stop = laptop.member.client.on('nearby', check);
    nearbyOf(laptop).then(check, reject);
  });
}

/** Returns the laptop that these laptops consider the leader. */
export async function leaderAmong(laptops: readonly Laptop[]): Promise<Laptop> {
  const leader = await leaderOf(membersOf(laptops));
  return laptops.find(({ member }) => member === leader)!;
}

/**
 * Makes a laptop the leader. Retries, because a transfer is abandoned after one election timeout, which is too short on
 * a busy machine.
 */
export async function makeLeader({ member, id }: Laptop): Promise<void> {
  const deadlineMs = performance.now() + patienceMs;
  while ((await member.now()).cluster?.role !== 'leader') {
    if (performance.now() > deadlineMs) throw new Error(`${member.options.name} has not become the leader`);
    await member.call('handOver', { to: id }).catch(() => delay(500));
  }
}
