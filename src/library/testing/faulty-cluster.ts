import type { Random } from '../../simulation/shared/random.ts';
import type { VirtualTime } from '../../virtual/virtual-time.ts';
import type { RaftError, RaftErrorCode } from '../api/errors.ts';
import type { RaftNode, StateMachine } from '../api/node.ts';
import { MemoryTransport } from './memory-transport.ts';
import { SimulatedHost, type HostSurroundings, type Reply } from './simulated-host.ts';

const minMembers = 3;
const maxMembers = 5;
const retryMs = 50;
const longestFaultMs = 7_000;
const faults = ['partition', 'pause', 'crash', 'power cut', 'restart', 'full disk', 'handover'] as const;
/** The errors that faults explain. Any other one fails the simulation. */
const expectedCodes: readonly RaftErrorCode[] = [
  'timeout',
  'busy',
  'disk-full',
  'result-unknown',
  'refused',
  'closed',
  'removed',
  'join-failed',
];

/** Real nodes on simulated computers, and everything that can happen to them. */
export class FaultyCluster<State extends object, Command, Result> {
  readonly transport: MemoryTransport;
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #surroundings: HostSurroundings<State, Command, Result>;
  #members: readonly SimulatedHost<State, Command, Result>[] = [];

  constructor(
    time: VirtualTime,
    random: Random,
    machine: StateMachine<State, Command, Result>,
    failed: (error: RaftError) => void,
  ) {
    this.#time = time;
    this.#random = random;
    this.transport = new MemoryTransport(time, random.fork());
    this.#surroundings = { time, transport: this.transport, machine, failed };
  }

  get members(): readonly SimulatedHost<State, Command, Result>[] {
    return this.#members;
  }

  async create(): Promise<void> {
    const founder = this.#newHost();
    expectReply(await founder.start({ create: true }));
    this.#members = [founder];
    while (this.#members.length < minMembers) await this.#addMember();
  }

  /** Repeats a call until it succeeds. */
  async retry<Value>(call: () => Promise<Reply<Value>>): Promise<Value> {
    for (;;) {
      const reply = expectReply(await call());
      if (reply !== 'nothing' && 'value' in reply) return reply.value;
      await this.#time.delay(retryMs);
    }
  }

  /** Adds or removes a member. */
  changeMembers(): Promise<void> {
    const { length } = this.#members;
    const adds = length === minMembers || (length < maxMembers && this.#random.chance(0.5));
    return adds ? this.#addMember() : this.#removeMember();
  }

  /** Injects one fault into some or all members, and resolves when it is over. */
  async injectFault(): Promise<void> {
    const fault = this.#random.pick(faults);
    const first = this.#random.pick(this.#members);
    const share = this.#random.pick([0, 0, 0, 0.4, 1]);
    const victims = this.#members.filter((host) => host === first || this.#random.chance(share));
    if (fault === 'partition') this.transport.partition(victims.map(({ id }) => id));
    else await Promise.all(victims.map((host) => this.#begin(fault, host)));
    await this.#time.delay(fault === 'handover' ? 0 : this.#random.below(longestFaultMs));
    this.transport.partition([]);
    await Promise.all(victims.map((host) => this.#repair(host)));
  }

  async #begin(
    fault: Exclude<(typeof faults)[number], 'partition'>,
    host: SimulatedHost<State, Command, Result>,
  ): Promise<void> {
    switch (fault) {
      case 'pause':
        return host.pause();
      case 'crash':
        return host.kill();
      case 'power cut':
        host.kill();
        return host.disk.cutPower();
      case 'restart':
        await host.call((node) => node.close());
        return host.kill();
      case 'full disk':
        host.disk.spaceBytes = 0;
        return;
      case 'handover':
        expectReply(await host.call((node) => node.transferLeadership(node.id, { timeoutMs: 1_000 })));
    }
  }

  async #repair(host: SimulatedHost<State, Command, Result>): Promise<void> {
    if (!this.#members.includes(host)) return;
    host.disk.spaceBytes = Infinity;
    if (host.node === null) expectReply(await host.start());
    else host.resume();
  }

  async #addMember(): Promise<void> {
    const host = this.#newHost();
    await this.retry(async () => {
      const join = await this.retry(() => this.#random.pick(this.#members).call((node) => node.invite()));
      return await host.start({ join });
    });
    this.#members = [...this.#members, host];
  }

  async #removeMember(): Promise<void> {
    const leaving = this.#random.pick(this.#members);
    const remove = async (node: RaftNode<State, Command, Result>): Promise<void> => {
      await node.read(() => undefined, { timeoutMs: 2_000 });
      // An earlier attempt that got no answer may have succeeded.
      if (node.status.members.some(({ id }) => id === leaving.id)) await node.remove(leaving.id, { timeoutMs: 2_000 });
    };
    await this.retry(() => this.#random.pick(this.#members).call(remove));
    this.#members = this.#members.filter((host) => host !== leaving);
    leaving.kill();
  }

  #newHost(): SimulatedHost<State, Command, Result> {
    return new SimulatedHost(this.#surroundings, this.#random.fork());
  }
}

/** Throws an error that no fault explains. */
export function expectReply<Value>(reply: Reply<Value>): Reply<Value> {
  if (reply !== 'nothing' && 'error' in reply && !expectedCodes.includes(reply.error.code)) throw reply.error;
  return reply;
}
