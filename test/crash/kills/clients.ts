import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { History } from '../../../src/simulation/clients/history.ts';
import type { RegisterAction } from '../../../src/simulation/clients/linearizability.ts';
import { CallError } from '../../support/members/harness.ts';
import type { KillTarget } from './kill-target.ts';
import type { KillStatistics } from './kill-statistics.ts';

/** Every client write, and whether it was acknowledged. */
export class WriteHistory {
  readonly registers = History.first();
  /** The words written to each note, and whether each was acknowledged. */
  readonly words = new Map<string, Map<string, boolean>>();
  /** The last written and last acknowledged value of each single-writer register. */
  readonly counters = new Map<string, { last: number; acknowledged: number }>();
  readonly usedRegisters = new Set<string>();
}

/**
 * Four clients that write through one member, which may be killed at any time. Each client waits for a response before
 * its next call.
 */
export class Clients {
  readonly #target: KillTarget;
  readonly #writes: WriteHistory;
  readonly #statistics: KillStatistics;
  readonly #random: () => number;
  #stopped = false;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(target: KillTarget, writes: WriteHistory, statistics: KillStatistics, random: () => number) {
    this.#target = target;
    this.#writes = writes;
    this.#statistics = statistics;
    this.#random = random;
  }

  /** `fail` is called for errors that a kill does not explain. */
  start(notes: readonly string[], fail: (error: Error) => void): void {
    this.#stopped = false;
    const repeat = (write: () => Promise<void>): Promise<void> =>
      this.#repeat(write).catch((error: unknown) => fail(error instanceof Error ? error : new Error(String(error))));
    this.#writing = Promise.all([
      repeat(() => this.#writeWord(notes, true)),
      repeat(() => this.#writeWord(notes, false)),
      repeat(() => this.#updateRegister()),
      repeat(() => this.#setLargeRegister()),
    ]);
  }

  /** Waits for the calls in flight. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#writing;
  }

  async #repeat(write: () => Promise<void>): Promise<void> {
    while (!this.#stopped) {
      await this.#target.running();
      this.#target.pendingCalls += 1;
      try {
        await write();
      } catch (error) {
        if (!(error instanceof CallError) || !expectedErrors.has(error.code)) throw error;
        this.#statistics.failedCalls += 1;
        await delay(10);
      } finally {
        this.#target.pendingCalls -= 1;
      }
    }
  }

  async #writeWord(notes: readonly string[], committed: boolean): Promise<void> {
    const note = notes[Math.floor(this.#random() * notes.length)] ?? '';
    const words = this.#writes.words.get(note) ?? new Map<string, boolean>();
    this.#writes.words.set(note, words);
    const word = `${this.#target.name}${committed ? 'C' : 'k'}${words.size}.`;
    words.set(word, false);
    const client = await this.#target.client();
    const splices = [{ from: 0, to: 0, insert: `${word}\n` }];
    await client.call('notes.edit', { note, splices, committed, timeoutMs: 3_000 });
    words.set(word, true);
    this.#target.acknowledged();
    this.#statistics.acknowledged[committed ? 'committed' : 'persisted'] += 1;
    await delay(this.#random() * (committed ? 10 : 60));
  }

  /** Reads a shared register, and usually replaces its value by compare-and-set. */
  async #updateRegister(): Promise<void> {
    const { registers, usedRegisters } = this.#writes;
    const name = registers.register(Math.floor(this.#random() * 2));
    usedRegisters.add(name);
    const expected = await this.read(name);
    if (this.#random() < 0.1) return;
    const value = `${this.#target.name}${(valuesMade += 1)}`;
    const call = { type: 'compare-and-set', expected, value } as const;
    const operation = registers.invoke(name, { ...call, outcome: { type: 'unknown' } });
    const client = await this.#target.client();
    const { swapped, current } = await client.call('registers.compareAndSet', {
      name,
      expected: expected === null ? null : toBase64(expected),
      value: toBase64(value),
      timeoutMs: 3_000,
    });
    const outcome: Extract<RegisterAction, { type: 'compare-and-set' }>['outcome'] = swapped
      ? { type: 'set' }
      : { type: 'not-equal', found: current === null ? null : fromBase64(current) };
    registers.return(operation, { ...call, outcome });
    this.#target.acknowledged();
    this.#statistics.acknowledged.registers += 1;
    await delay(this.#random() * 10);
  }

  /** Reads a register linearizably, and adds the read to the history. */
  async read(name: string): Promise<string | null> {
    const { registers } = this.#writes;
    const operation = registers.invoke(name, { type: 'read', value: null });
    const client = await this.#target.client();
    const { value: found } = await client.call('registers.get', { name, linearizable: true, timeoutMs: 3_000 });
    const value = found === null ? null : fromBase64(found);
    registers.return(operation, { type: 'read', value });
    return value;
  }

  async #setLargeRegister(): Promise<void> {
    const name = `large ${Math.floor(this.#random() * largeRegisters)} of ${this.#target.name}`;
    const counter = this.#writes.counters.get(name) ?? { last: 0, acknowledged: 0 };
    this.#writes.counters.set(name, counter);
    const count = (counter.last += 1);
    const client = await this.#target.client();
    const value = toBase64(`${count} ${randomBytes(largeValueBytes).toString('base64')}`);
    await client.call('registers.set', { name, value, timeoutMs: 3_000 });
    counter.acknowledged = count;
    this.#target.acknowledged();
    this.#statistics.acknowledged.registers += 1;
    await delay(this.#random() * 150);
  }
}

let valuesMade = 0;
/** Random, so that large snapshots remain large when they are compressed, and take time to write and send. */
const largeValueBytes = 6_000;
const largeRegisters = 25;
/** Errors to expect from a member that has been killed, has just started, or has no majority. */
const expectedErrors: ReadonlySet<string> = new Set([
  'closed',
  'timeout',
  'no-majority',
  'unknown-note',
  'too-many-waiting',
]);

const toBase64 = (text: string): string => Buffer.from(text).toString('base64');
export const fromBase64 = (text: string): string => Buffer.from(text, 'base64').toString();
