import { types } from 'node:util';
import { Random } from '../../simulation/shared/random.ts';
import { VirtualTime } from '../../virtual/virtual-time.ts';
import { RaftError } from '../api/errors.ts';
import type { SimulateOptions, SimulateReport } from '../api/testing.ts';
import { invalidError } from '../machine/machine-errors.ts';
import { validateMachine } from '../machine/validate-machine.ts';
import { describeEntry, requireEqual, SimulationFinding } from './differences.ts';
import { RecordedLog, type NumberedCommand } from './recorded-log.ts';
import { replayLog } from './replay-log.ts';
import { expectReply, FaultyCluster } from './faulty-cluster.ts';
import type { Reply } from './simulated-host.ts';

const clients = 4;
const longestThinkMs = 200;
const callTimeoutMs = 1_000;
/** How long the cluster may take to settle after the last fault. */
const settleMs = 300_000;

/** Runs one seed. Any failure is thrown as an error that names the seed. */
export async function runSimulation<State extends object, Command, Result>(
  options: SimulateOptions<State, Command, Result>,
): Promise<SimulateReport<State, Command, Result>> {
  const { machine, seed, command, check, seconds = 60 } = options;
  if (!Number.isSafeInteger(seed)) throw invalidError('seed must be an integer.');
  if (typeof command !== 'function') throw invalidError('command must be a function that returns the next command.');
  if (types.isAsyncFunction(check)) throw invalidError('check must not be async.');
  if (!(seconds > 0 && Number.isFinite(seconds))) throw invalidError('seconds must be a number above 0.');
  try {
    validateMachine(machine);
    return await new SimulationRun(options, seconds * 1_000).run();
  } catch (cause) {
    throw new Error(`Seed ${seed}: ${findingOf(cause)}`, { cause });
  }
}

/** A finding in `apply` stops its node, and so arrives wrapped in that node's error. */
function findingOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error instanceof RaftError && error.cause instanceof SimulationFinding ? error.cause.message : error.message;
}

class SimulationRun<State extends object, Command, Result> {
  readonly #options: SimulateOptions<State, Command, Result>;
  readonly #durationMs: number;
  readonly #time = new VirtualTime();
  readonly #random: Random;
  readonly #log: RecordedLog<State, Command, Result>;
  readonly #cluster: FaultyCluster<State, NumberedCommand, Result | null>;
  readonly #nodeFailure = Promise.withResolvers<never>();
  /** What the clients were told about each command, by number. */
  readonly #replies = new Map<number, Reply<Result | null>>();
  #endMs = Infinity;

  constructor(options: SimulateOptions<State, Command, Result>, durationMs: number) {
    this.#options = options;
    this.#durationMs = durationMs;
    this.#random = new Random(options.seed);
    this.#log = new RecordedLog(this.#time, options.machine, options.check ?? (() => undefined));
    this.#cluster = new FaultyCluster(this.#time, this.#random.fork(), this.#log.machine, this.#nodeFailure.reject);
  }

  async run(): Promise<SimulateReport<State, Command, Result>> {
    const { machine } = this.#options;
    const played = Promise.race([this.#play(), this.#nodeFailure.promise]);
    const { states, ...counts } = await this.#time
      .finish(played, this.#durationMs + settleMs)
      .catch(async (error: unknown) => {
        // A fault of the machine shows in many ways, and the replay names its cause.
        await replayLog(machine, this.#log.entries);
        throw error;
      });
    const { entries } = this.#log;
    const state = await replayLog(machine, entries);
    for (const each of states)
      requireEqual(
        each,
        state,
        () =>
          'A node ends in another state than a later replay of the log. Does apply read the clock, or anything else outside its arguments?',
      );
    for (const [number, reply] of this.#replies) this.#checkReply(number, reply);
    const history = entries.map(({ index, command, result }) => ({ index, command: command(), result }));
    return { state, history, ...counts, snapshotsSent: this.#cluster.transport.snapshotsSent };
  }

  async #play(): Promise<{ readonly states: State[]; readonly faults: number; readonly membershipChanges: number }> {
    const cluster = this.#cluster;
    await cluster.create();
    this.#endMs = this.#time.nowMs + this.#durationMs;
    const [faults, membershipChanges] = await Promise.all([
      this.#repeat(0, 2_000, () => cluster.injectFault()),
      // Leave time between changes, because a node that misses the replacement of all its peers cannot find the cluster.
      this.#repeat(5_000, 15_000, () => cluster.changeMembers()),
      ...Array.from({ length: clients }, () => this.#repeat(0, longestThinkMs, () => this.#sendCommand())),
    ]);
    // A node's commands are applied in order, so this flushes those whose callers have given up.
    await Promise.all(cluster.members.map((host) => cluster.retry(() => host.call((node) => node.propose(null)))));
    const reads = cluster.members.map((host) =>
      cluster.retry(() => host.call((node) => node.read(() => undefined).then(() => node.state))),
    );
    return { states: await Promise.all(reads), faults, membershipChanges };
  }

  /** Repeats an action after random pauses until the time is up, and returns how often it ran. */
  async #repeat(minPauseMs: number, maxPauseMs: number, act: () => Promise<void>): Promise<number> {
    for (let count = 0; ; count += 1) {
      await this.#time.delay(minPauseMs + this.#random.below(maxPauseMs - minPauseMs));
      if (this.#time.nowMs >= this.#endMs) return count;
      await act();
    }
  }

  /** Sends a command once without a key, or else with a key to random nodes until one answers. */
  async #sendCommand(): Promise<void> {
    const cluster = this.#cluster;
    const host = this.#random.pick(cluster.members);
    if (host.node === null) return;
    const command = this.#log.number(this.#options.command(this.#random.next, host.node.state, this.#time.nowMs));
    const key = this.#random.chance(0.5) ? String(command.number) : undefined;
    const sendTo = (target: typeof host): Promise<Reply<Result | null>> =>
      target.call((node) => node.propose(command, { key, timeoutMs: callTimeoutMs }));
    let reply = expectReply(await sendTo(host));
    if (key !== undefined && (reply === 'nothing' || 'error' in reply))
      reply = { value: await cluster.retry(() => sendTo(this.#random.pick(cluster.members))) };
    this.#replies.set(command.number, reply);
  }

  #checkReply(number: number, reply: Reply<Result | null>): void {
    if (reply === 'nothing') return;
    const entry = this.#log.entryOf(number);
    const applied = 'value' in reply ? 'yes' : reply.error.applied;
    if (entry === undefined) {
      if (applied === 'yes') throw new SimulationFinding(`Command ${number} was acknowledged, but is not in the log.`);
      return;
    }
    const description = (): string => describeEntry(entry.index, entry.command());
    if (applied === 'no') throw new SimulationFinding(`A client was told that ${description()}, was not applied.`);
    if ('value' in reply)
      requireEqual(reply.value, entry.result, () => `A client got a wrong result for ${description()}.`);
  }
}
