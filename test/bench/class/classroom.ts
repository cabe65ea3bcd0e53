import { readFileSync } from 'node:fs';
import type { EventTopic } from '../../../src/api/events.ts';
import { Lan, membersOf } from '../../lan/support/lan.ts';
import type { Machine, VirtualNetwork } from '../../lan/support/virtual-network.ts';
import { CallError, everyoneVotes, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import { inviteRoom } from '../room-invite.ts';
import { cpuSeconds, pidOf, time } from '../usage.ts';

/** Generous, because 40 members saturate a small machine's CPU. */
export const timeoutMs = 120_000;

interface UsedSeconds {
  readonly all: number;
  readonly leader: number;
  readonly followers: ReadonlyMap<MemberProcess, number>;
}

/** Members running the same version, each on its own machine, connected by one switch. Always `close` it. */
export class Classroom {
  /** The running members. */
  members: readonly MemberProcess[] = [];
  readonly #lan: Lan;
  readonly #bundle: string | null;

  private constructor(lan: Lan, bundle: string | null) {
    this.#lan = lan;
    this.#bundle = bundle;
  }

  /** @param bundle another version's member bundle, or null for this version */
  static async open(bundle: string | null): Promise<Classroom> {
    return new Classroom(await Lan.open(), bundle);
  }

  get network(): VirtualNetwork {
    return this.#lan.network;
  }

  async addMachines(count: number): Promise<Machine[]> {
    const machines: Machine[] = [];
    while (machines.length < count) machines.push(await this.network.addMachine());
    await this.network.fixNeighbours();
    return machines;
  }

  /** Starts a member on each machine, all at the same moment. */
  async start(machines: readonly Machine[]): Promise<void> {
    const options = this.#bundle === null ? {} : { bundle: this.#bundle };
    const starts = machines.map((machine, index) => this.#lan.add(`Student ${index + 1}`, machine, options));
    this.members = membersOf(await Promise.all(starts));
  }

  /**
   * The first member creates a cluster and invites the others. Returns the seconds until everyone sees all members as
   * voters.
   */
  async join(): Promise<number> {
    const [host, ...guests] = this.members;
    if (host === undefined) throw new Error('a cluster has at least one member');
    await host.call('create', { clusterName: 'Class' });
    const tookMs = await time(async () => {
      await invite(host, guests);
      await everyoneVotes(this.members, this.members.length, timeoutMs);
    });
    return tookMs / 1000;
  }

  /** Returns the CPU time that the members used during `work`, by their role when it began. */
  async cpuSecondsDuring(work: () => Promise<void>): Promise<UsedSeconds> {
    const leader = await leaderOf(this.members);
    const before = this.members.map((member) => [member, cpuSeconds(pidOf(member))] as const);
    await work();
    const used = new Map(before.map(([member, seconds]) => [member, cpuSeconds(pidOf(member)) - seconds]));
    return {
      all: [...used.values()].reduce((sum, seconds) => sum + seconds, 0),
      leader: used.get(leader) ?? NaN,
      followers: new Map([...used].filter(([member]) => member !== leader)),
    };
  }

  /** Returns the TCP packets that the machines of all members have sent so far. */
  sentPackets(): number {
    return this.members.reduce((sum, member) => sum + tcpPacketsOf(pidOf(member)), 0);
  }

  /** Subscribes each member's client to every member's events, as the live view does. */
  async setWatching(isWatching: boolean): Promise<void> {
    const topics: EventTopic[] = isWatching ? ['status', 'notice', 'trace'] : ['status', 'notice'];
    await Promise.all(this.members.map((member) => member.call('subscribe', { topics })));
  }

  async highestTerm(): Promise<number> {
    const statuses = await Promise.all(this.members.map((member) => member.now()));
    return Math.max(...statuses.map(({ cluster }) => cluster?.term ?? NaN));
  }

  /** Kills the leader permanently. Returns the milliseconds until another member commits a write. */
  async replaceLeader(): Promise<number> {
    const leader = await leaderOf(this.members);
    this.members = this.members.filter((member) => member !== leader);
    return await time(async () => {
      await leader.end('SIGKILL');
      await this.members.at(-1)?.call('registers.set', { name: 'failover', value: 'AA==', timeoutMs });
    });
  }

  close(): Promise<void> {
    return this.#lan.close();
  }
}

/** Linux keeps these counters per network namespace, as a line of names followed by a line of values. */
function tcpPacketsOf(pid: number): number {
  const lines = readFileSync(`/proc/${pid}/net/snmp`, 'utf8').split('\n');
  const [names = [], values = []] = lines.filter((line) => line.startsWith('Tcp:')).map((line) => line.split(' '));
  return Number(values[names.indexOf('OutSegs')]);
}

/** All guests use one room invite at once. Versions without room invites admit them one at a time. */
async function invite(host: MemberProcess, guests: readonly MemberProcess[]): Promise<void> {
  const forRoom = await inviteRoom(host, { guestsVote: true, timeoutMs }).catch((error: unknown) => {
    if (error instanceof CallError && error.code === 'invalid-request') return null;
    throw error;
  });
  if (forRoom !== null) {
    await Promise.all(guests.map((guest) => guest.call('joinByInvite', { link: forRoom.link })));
    return;
  }
  console.error('This version has no invite for a room, so the members join one after the other.');
  for (const guest of guests) {
    const join = async (): Promise<unknown> =>
      await guest.call('joinByInvite', { link: (await host.call('createInvite', { timeoutMs })).link });
    // Those versions saturate the CPU while a class joins, so joining can fail. Retry, as a person would.
    await join().catch(join).catch(join);
  }
}
