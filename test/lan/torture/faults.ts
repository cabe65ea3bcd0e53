import { setTimeout as delay } from 'node:timers/promises';
import type { Laptop, Lan } from '../support/lan.ts';

/** Faults that the member announces in advance. */
export const gracefulFaults = ['shut down', 'suspended with notice'] as const;

export const faults = [
  ...gracefulFaults,
  'killed',
  'suspended',
  'disconnected',
  'disconnected, then shut down',
  'disconnected, then killed',
  'unplugged',
  'partitioned',
  'address changed',
  'interface recreated',
] as const;

export type Fault = (typeof faults)[number];

/** How long members may take to reconnect after an address or interface change. */
const reconnectMs = 5_000;
/** How long a laptop is disconnected before it stops, so that it accumulates edits that no other laptop has. */
const disconnectedMs = 500;

/** A fault that makes laptops unavailable until `end`. Several laptops can share a partition. */
export class Outage {
  readonly fault: Fault;
  readonly laptops: readonly Laptop[];
  #startedMs = Infinity;

  constructor(fault: Fault, laptops: readonly Laptop[]) {
    this.fault = fault;
    this.laptops = laptops;
  }

  /** False while the members are still reconnecting on their own. */
  get mayEnd(): boolean {
    const endsByItself = this.fault === 'address changed' || this.fault === 'interface recreated';
    return !endsByItself || performance.now() - this.#startedMs > reconnectMs;
  }

  async begin(lan: Lan): Promise<void> {
    if (this.fault === 'partitioned') await lan.network.split(this.laptops.map(({ machine }) => machine));
    else await Promise.all(this.laptops.map((laptop) => inject(this.fault, laptop)));
    this.#startedMs = performance.now();
  }

  async end(): Promise<void> {
    await Promise.all(this.laptops.map((laptop) => repair(this.fault, laptop)));
  }
}

async function inject(fault: Fault, laptop: Laptop): Promise<void> {
  switch (fault) {
    case 'shut down':
      return await laptop.member.end('SIGTERM');
    case 'killed':
      return await laptop.kill();
    case 'suspended with notice':
      await laptop.member.call('sleep', {});
      return await laptop.sleep();
    case 'suspended':
      return await laptop.sleep();
    case 'disconnected':
    case 'partitioned':
      return await laptop.machine.disconnect();
    case 'disconnected, then shut down':
    case 'disconnected, then killed':
      await laptop.machine.disconnect();
      await delay(disconnectedMs);
      return await laptop.member.end(fault === 'disconnected, then killed' ? 'SIGKILL' : 'SIGTERM');
    case 'unplugged':
      return await laptop.machine.unplug();
    case 'address changed':
      await laptop.machine.changeAddress();
      return;
    case 'interface recreated':
      await laptop.machine.removeInterface();
      return await laptop.machine.restoreInterface();
    default:
      fault satisfies never;
  }
}

async function repair(fault: Fault, laptop: Laptop): Promise<void> {
  switch (fault) {
    case 'shut down':
    case 'killed':
      return await laptop.restart();
    case 'disconnected, then shut down':
    case 'disconnected, then killed':
      await laptop.machine.reconnect();
      return await laptop.restart();
    case 'suspended':
      return await laptop.wake();
    case 'suspended with notice':
      await laptop.wake();
      await laptop.member.call('wake', {});
      return;
    case 'disconnected':
    case 'unplugged':
    case 'partitioned':
      return await laptop.machine.reconnect();
    case 'address changed':
    case 'interface recreated':
      return;
    default:
      fault satisfies never;
  }
}
