import { memberOf } from '../../network/shared/member-id.ts';
import { Random } from '../../simulation/shared/random.ts';
import { delay, systemClock } from '../../system/clock.ts';
import { Endpoint } from '../../virtual/endpoint.ts';
import { MemoryNetwork } from '../../virtual/memory-network.ts';
import { ProcessClock } from '../../virtual/process-clock.ts';
import type { Time } from '../../virtual/virtual-time.ts';
import { invalidError } from '../machine/machine-errors.ts';
import type { ConnectOptions, NodeConnection } from '../node/ports.ts';

/** Connects nodes by their IDs, and can cut some of them off. */
export class MemoryTransport {
  readonly #network: MemoryNetwork;
  readonly #nodes = new Set<string>();
  #cutOff: readonly string[] = [];

  constructor(time: Time, random: Random) {
    this.#network = new MemoryNetwork(time, random, null);
  }

  get snapshotsSent(): number {
    return this.#network.snapshotsSent;
  }

  /** @param clock the node is reachable while it is awake */
  connect(options: ConnectOptions, clock: ProcessClock): NodeConnection {
    const id = memberOf(options.privateKey);
    const network = new Endpoint(this.#network, id, clock, { ...options, listen: null, mdns: false });
    this.#nodes.add(id);
    this.partition(this.#cutOff);
    const stop = (): Promise<void> => {
      this.#nodes.delete(id);
      this.#network.remove(network);
      return network.stop();
    };
    const findRunning: NodeConnection['findRunning'] = (nodes) =>
      Promise.resolve(nodes.find(({ member }) => this.#network.reach(network, member) !== null)?.member ?? null);
    return { network, findRunning, [Symbol.asyncDispose]: stop };
  }

  partition(cutOff: readonly string[]): void {
    this.#cutOff = cutOff;
    this.#network.arrange([cutOff, [...this.#nodes].filter((id) => !cutOff.includes(id))]);
  }
}

interface RunningTransport {
  readonly transport: MemoryTransport;
  /** Shared by all nodes, which never sleep. Ending it stops the timers. */
  readonly clock: ProcessClock;
  nodes: number;
}

/** A `MemoryTransport` on the real clock. Its timers only run while a node is connected. */
export class RealTimeTransport {
  readonly #seen = new Set<string>();
  #running: RunningTransport | null = null;
  #cutOff: readonly string[] = [];

  connect(options: ConnectOptions): NodeConnection {
    const running = (this.#running ??= startTransport());
    running.transport.partition(this.#cutOff);
    running.nodes += 1;
    const connection = running.transport.connect(options, running.clock);
    this.#seen.add(connection.network.self);
    const stop = async (): Promise<void> => {
      await connection[Symbol.asyncDispose]();
      running.nodes -= 1;
      if (running.nodes > 0) return;
      running.clock.end();
      this.#running = null;
    };
    return { ...connection, [Symbol.asyncDispose]: stop };
  }

  partition(cutOff: readonly string[]): void {
    if (!cutOff.every((id) => this.#seen.has(id)))
      throw invalidError('partition needs nodes of this network, or their IDs.');
    this.#cutOff = cutOff;
    this.#running?.transport.partition(cutOff);
  }
}

function startTransport(): RunningTransport {
  const time: Time = {
    get nowMs() {
      return systemClock.awakeMs();
    },
    after: (delayMs, run) =>
      systemClock
        .after(delayMs, () => {
          if (!clock.hasEnded) run();
        })
        .unref(),
    delay: (delayMs) => delay(systemClock, delayMs),
  };
  const clock = new ProcessClock(time, 0);
  return { transport: new MemoryTransport(time, new Random(1)), clock, nodes: 0 };
}
