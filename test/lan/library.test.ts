import { setTimeout as delay } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { isLinearizable, type Operation, type RegisterAction } from '../../src/simulation/clients/linearizability.ts';
import { Random } from '../../src/simulation/shared/random.ts';
import { KeyValueServer } from '../library/support/key-value-server.ts';
import { temporaryFolder } from '../library/support/nodes.ts';
import { oneSeed } from '../support/seeded-random.ts';
import { VirtualNetwork, type Machine } from './support/virtual-network.ts';

/** The manual's key–value server on three machines. */
class Servers {
  readonly running: KeyValueServer[] = [];
  readonly machines: Machine[] = [];
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async open(): Promise<Servers> {
    const network = await VirtualNetwork.open();
    const servers = new Servers(await temporaryFolder());
    onTestFinished(async () => {
      await Promise.all(servers.running.map(({ watch }) => watch.end('SIGKILL')));
      await network.close();
    });
    for (let count = 0; count < 3; count++) servers.machines.push(await network.addMachine());
    await servers.start(0, '--create');
    const invite = (await servers.running[0]!.type('invite'))!;
    await Promise.all([1, 2].map((at) => servers.start(at, '--join', invite)));
    return servers;
  }

  async start(at: number, ...how: string[]): Promise<void> {
    const args = ['--data', `node-${at}`, '--listen', '0.0.0.0:7001', ...how];
    this.running[at] = await KeyValueServer.start(this.#folder, args, this.machines[at]!.within);
  }

  kill(at: number): Promise<void> {
    return this.running[at]!.watch.end('SIGKILL');
  }
}

/** One client for each server, all using one key. */
class RegisterClients {
  readonly history: Operation[] = [];
  readonly #answers = [0, 0, 0];
  readonly #running: Promise<unknown>;
  #lastValue = 0;
  #isStopped = false;

  constructor(servers: Servers, random: Random) {
    this.#running = Promise.all([0, 1, 2].map((at) => this.#run(servers, at, random.fork())));
  }

  /** Resolves once each of these servers has answered thirty more calls. */
  async untilAnswered(...servers: number[]): Promise<void> {
    const before = [...this.#answers];
    await expect
      .poll(() => servers.every((at) => this.#answers[at]! >= before[at]! + 30), { timeout: 60_000 })
      .toBe(true);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  async #run(servers: Servers, at: number, random: Random): Promise<void> {
    let seen = 'none';
    while (!this.#isStopped) {
      await delay(random.below(10));
      const server = servers.running[at]!;
      if (!server.watch.isRunning) continue;
      const kind = random.pick(['get', 'set', 'swap'] as const);
      const value = `v${(this.#lastValue += 1)}`;
      const expected = seen;
      const invokedAt = performance.now();
      const answer = await server.type(
        { get: 'get x', set: `set x ${value}`, swap: `swap x ${expected} ${value}` }[kind],
      );
      const [, verb, json] = /^(was |still )?(null|".*")$/.exec(answer ?? '') ?? [];
      const found = json === undefined ? undefined : (JSON.parse(json) as string | null);
      if (found === undefined) {
        if (answer !== null) expect(answer).toMatch(/^(timeout|result-unknown) \(applied: /);
        if (kind === 'get' || answer?.includes('(applied: no)')) continue;
      } else {
        this.#answers[at]! += 1;
        seen = verb === 'was ' ? value : (found ?? seen);
      }
      const returnedAt = found === undefined ? Infinity : performance.now();
      this.history.push({ invokedAt, returnedAt, action: actionOf(kind, value, expected, found) });
    }
  }
}

/** @param found the value before the call, or undefined without an answer */
function actionOf(kind: string, value: string, expected: string, found: string | null | undefined): RegisterAction {
  if (kind === 'get') return { type: 'read', value: found ?? null };
  if (found === undefined)
    return kind === 'set'
      ? { type: 'set', value }
      : { type: 'compare-and-set', expected, value, outcome: { type: 'unknown' } };
  // A set reports the previous value, which makes it a swap that succeeded.
  if (kind === 'set' || found === expected)
    return { type: 'compare-and-set', expected: found, value, outcome: { type: 'set' } };
  return { type: 'compare-and-set', expected, value, outcome: { type: 'not-equal', found } };
}

test("the example server's history is linearizable through kills and partitions", async () => {
  const servers = await Servers.open();
  const clients = new RegisterClients(servers, new Random(oneSeed()));
  onTestFinished(() => clients.stop());
  await clients.untilAnswered(0, 1, 2);

  // Each fault hits every node in turn, and so the leader at least once.
  for (const victim of [0, 1, 2]) {
    await servers.machines[victim]!.disconnect();
    await clients.untilAnswered(...[0, 1, 2].filter((at) => at !== victim));
    await servers.machines[victim]!.reconnect();
    await clients.untilAnswered(0, 1, 2);
  }
  for (const victims of [[0], [1], [2], [0, 1, 2]]) {
    await Promise.all(victims.map((at) => servers.kill(at)));
    await clients.untilAnswered(...[0, 1, 2].filter((at) => !victims.includes(at)));
    await Promise.all(victims.map((at) => servers.start(at)));
    await clients.untilAnswered(0, 1, 2);
  }
  await clients.stop();

  const { history } = clients;
  console.log(
    `${history.length} operations, ${history.filter(({ returnedAt }) => returnedAt === Infinity).length} without an answer`,
  );
  expect(isLinearizable(history)).toBe(true);
});

test('servers that have all moved find each other by mDNS', async () => {
  const servers = await Servers.open();
  expect(await servers.running[0]!.type('set colour teal')).toBe('was null');
  await Promise.all([0, 1, 2].map((at) => servers.kill(at)));
  for (const machine of servers.machines) await machine.changeAddress();

  await Promise.all([0, 1].map((at) => servers.start(at)));
  await expect.poll(() => servers.running[1]!.type('get colour'), { timeout: 60_000 }).toBe('"teal"');
});
