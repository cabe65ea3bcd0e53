import type { Random } from '../../simulation/shared/random.ts';
import { delay } from '../../system/clock.ts';
import type { Randomness } from '../../system/randomness.ts';
import { ProcessClock } from '../../virtual/process-clock.ts';
import type { SimulatedDisk } from '../../virtual/simulated-disk.ts';
import type { VirtualTime } from '../../virtual/virtual-time.ts';
import { RaftError } from '../api/errors.ts';
import type { NodeOptions, RaftNode, StateMachine } from '../api/node.ts';
import { openNodeIn } from '../node/open-node.ts';
import { asTransport } from '../node/ports.ts';
import { newNodeDisk, storageOn } from './memory-storage.ts';
import type { MemoryTransport } from './memory-transport.ts';

export interface HostSurroundings<State extends object, Command, Result> {
  readonly time: VirtualTime;
  readonly transport: MemoryTransport;
  readonly machine: StateMachine<State, Command, Result>;
  /** Called when a node stops by itself, for any other reason than its removal. */
  readonly failed: (error: RaftError) => void;
}

/** What a caller learns. It learns nothing if the node was down, or was killed during the call. */
export type Reply<Value> = { readonly value: Value } | { readonly error: RaftError } | 'nothing';

const scale = { sessionLength: 40, snapshotEntries: 20 };
const slowestDiskMs = 3;

/** A computer with a disk, on which one node is started again and again. */
export class SimulatedHost<State extends object, Command, Result> {
  readonly disk: SimulatedDisk;
  /** Known once the node has joined. */
  id = '';
  readonly #surroundings: HostSurroundings<State, Command, Result>;
  readonly #random: Random;
  #clock: ProcessClock | null = null;
  #node: RaftNode<State, Command, Result> | null = null;
  /** Ends the calls in progress, which a killed process never answers. */
  readonly #calls = new Set<(reply: 'nothing') => void>();

  constructor(surroundings: HostSurroundings<State, Command, Result>, random: Random) {
    this.#surroundings = surroundings;
    this.#random = random;
    this.disk = newNodeDisk(random.fork().next);
  }

  get node(): RaftNode<State, Command, Result> | null {
    return this.#node;
  }

  async start(how: Pick<NodeOptions<State, Command, Result>, 'create' | 'join'> = {}): Promise<Reply<void>> {
    const { time, transport, machine, failed } = this.#surroundings;
    this.kill();
    const clock = (this.#clock = new ProcessClock(time, 0));
    const random = this.#random.fork();
    const options = {
      ...how,
      machine,
      storage: storageOn(this.disk, () => delay(clock, random.between(0, slowestDiskMs))),
      transport: asTransport((given) => Promise.resolve(transport.connect(given, clock))),
    };
    const started = openNodeIn({ clock, random: randomnessOf(random), scale }, options).then((node) => {
      this.#node = node;
      this.id = node.id;
      void node.closed.then((reason) => {
        if (reason !== null && reason.code !== 'removed') failed(reason);
      });
    });
    return await this.#replyTo(started);
  }

  call<Value>(ask: (node: RaftNode<State, Command, Result>) => Promise<Value>): Promise<Reply<Value>> {
    return this.#node === null ? Promise.resolve('nothing') : this.#replyTo(ask(this.#node));
  }

  pause(): void {
    this.#clock?.sleep();
  }

  resume(): void {
    this.#clock?.wake();
  }

  /** Ends the process. What it has written survives, unless the caller cuts the power too. */
  kill(): void {
    this.#clock?.end();
    this.#node = null;
    this.disk.restartProcess();
    for (const end of this.#calls) end('nothing');
    this.#calls.clear();
  }

  #replyTo<Value>(call: Promise<Value>): Promise<Reply<Value>> {
    const { promise, resolve, reject } = Promise.withResolvers<Reply<Value>>();
    this.#calls.add(resolve);
    call.then(
      (value) => resolve({ value }),
      (error: unknown) => (error instanceof RaftError ? resolve({ error }) : reject(error)),
    );
    return promise.finally(() => this.#calls.delete(resolve));
  }
}

function randomnessOf(random: Random): Randomness {
  return {
    fraction: random.next,
    bytes: (count) => Buffer.from(Array.from({ length: count }, () => random.below(256))),
  };
}
