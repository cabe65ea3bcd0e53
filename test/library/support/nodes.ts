import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { NodeOptions, RaftNode, StateMachine } from '../../../src/library/index.ts';
import { openNode, RaftError } from '../../../src/library/index.ts';
import { openNodeIn } from '../../../src/library/node/open-node.ts';
import { asTransport, type NodeEnvironment } from '../../../src/library/node/ports.ts';
import { newNodeDisk, storageOn } from '../../../src/library/testing/memory-storage.ts';
import { MemoryTransport } from '../../../src/library/testing/memory-transport.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { systemRandomness } from '../../../src/system/randomness.ts';
import { ProcessClock } from '../../../src/virtual/process-clock.ts';
import type { SimulatedDisk } from '../../../src/virtual/simulated-disk.ts';
import { VirtualTime } from '../../../src/virtual/virtual-time.ts';

/** A list of words. The result is the list's new length. */
export const words: StateMachine<string[], string, number> = {
  name: 'words',
  initial: () => [],
  apply: (list, word) => list.push(word),
};

/** Opens a real node, which is closed after the test. */
export async function open<State extends object, Command, Result>(options: NodeOptions<State, Command, Result>) {
  const node = await openNode(options);
  onTestFinished(() => node.close());
  return node;
}

export async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-library-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Resolves with `CODE APPLIED`, or with what else happened. */
export function failureOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'succeeded',
    (error: unknown) => (error instanceof RaftError ? `${error.code} ${error.applied}` : String(error)),
  );
}

type Opening<State extends object, Command, Result> = Partial<NodeOptions<State, Command, Result>>;

/** Nodes in virtual time, each on a disk that is named by a letter. */
export class VirtualNodes<State extends object, Command, Result> {
  readonly time = new VirtualTime();
  readonly network = new MemoryTransport(this.time, new Random(1));
  readonly #machine: StateMachine<State, Command, Result>;
  readonly #scale: Pick<NodeEnvironment, 'scale'>;
  readonly #disks = new Map<string, SimulatedDisk>();
  readonly #clocks = new Map<string, ProcessClock>();

  constructor(machine: StateMachine<State, Command, Result>, scale?: NodeEnvironment['scale']) {
    this.#machine = machine;
    this.#scale = scale ? { scale } : {};
  }

  disk(name: string): SimulatedDisk {
    if (!this.#disks.has(name)) this.#disks.set(name, newNodeDisk());
    return this.#disks.get(name)!;
  }

  open(name: string, options: Opening<State, Command, Result> = {}): Promise<RaftNode<State, Command, Result>> {
    return this.time.finish(this.begin(name, options));
  }

  /** Like `open`, but does not advance the time. */
  begin(name: string, options: Opening<State, Command, Result> = {}): Promise<RaftNode<State, Command, Result>> {
    const clock = new ProcessClock(this.time, 0);
    this.#clocks.set(name, clock);
    const transport = asTransport((given) => Promise.resolve(this.network.connect(given, clock)));
    const environment = { clock, random: systemRandomness, ...this.#scale };
    return openNodeIn(environment, {
      machine: this.#machine,
      storage: storageOn(this.disk(name)),
      transport,
      ...options,
    });
  }

  /** Starts a, b and c, of which a leads. */
  async three() {
    const a = await this.open('a', { create: true });
    const join = await a.invite();
    return [a, await this.open('b', { join }), await this.open('c', { join })] as const;
  }

  cutPower(...names: string[]): void {
    for (const name of names) {
      this.#clocks.get(name)?.end();
      this.disk(name).cutPower();
    }
  }

  run<T>(work: Promise<T>): Promise<T> {
    return this.time.finish(work);
  }

  fails(work: Promise<unknown>): Promise<string> {
    return this.run(failureOf(work));
  }
}
