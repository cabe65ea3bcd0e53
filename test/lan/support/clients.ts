import { setTimeout as delay } from 'node:timers/promises';
import { CallError, type MemberProcess } from '../../support/members/harness.ts';
import { oneSeed, seededRandom } from '../../support/seeded-random.ts';
import {
  checkHistory,
  type History,
  type Notes,
  type RegisterOperation,
  type Violation,
  type WrittenLine,
} from './history-checker.ts';
import type { Laptop as LanLaptop } from './lan.ts';

type Laptop = Pick<LanLaptop, 'name' | 'member'>;

const longestPauseMs = 30;
const registerCount = 3;
/** If a call takes longer than this, its outcome is unknown. */
const timeoutMs = 15_000;
const settleMs = 30_000;

/** Runs one client per laptop. Until `stop`, each writes lines into a shared note and uses shared registers. */
export class Clients {
  readonly #note: string;
  readonly #clients: Client[];

  private constructor(note: string, clients: Client[]) {
    this.#note = note;
    this.#clients = clients;
  }

  get note(): string {
    return this.#note;
  }

  /** Starts the clients with a new note. The seed decides their actions and is printed. */
  static async start(laptops: readonly Laptop[], seed = oneSeed()): Promise<Clients> {
    const [first] = laptops;
    if (first === undefined) throw new Error('clients need a laptop');
    console.log(`clients: seed ${seed}`);
    const { note } = await first.member.call('notes.create', { title: 'All of us' });
    // A laptop can edit a note only after it has received the note.
    await Promise.all(laptops.map(({ member }) => member.call('notes.read', { note, linearizable: true })));
    return new Clients(
      note,
      laptops.map((laptop, index) => new Client(laptop, note, seededRandom(seed + index))),
    );
  }

  /** Resolves when the client on each of `laptops` (all by default) has committed `lines` more lines. */
  async commitMore(
    lines: number,
    laptops: readonly Laptop[] = this.#clients.map(({ laptop }) => laptop),
  ): Promise<void> {
    const clients = this.#clients.filter(({ laptop }) => laptops.includes(laptop));
    await Promise.all(clients.map((client) => client.commitMore(lines)));
  }

  /** The longest time between two committed lines of the client at this laptop, since the last call. */
  longestGapMs(laptop: Laptop): number {
    const client = this.#clients.find((each) => each.laptop === laptop);
    if (client === undefined) throw new Error(`no client writes at ${laptop.name}`);
    return client.takeLongestGapMs();
  }

  /** When any client last committed, as a `performance.now()` timestamp. */
  get committedAtMs(): number {
    return Math.max(...this.#clients.map((client) => client.committedAtMs));
  }

  /** The number of lines that were acknowledged as committed. */
  get committed(): number {
    return this.#clients.reduce((sum, { committed }) => sum + committed, 0);
  }

  /** The number of lines that were acknowledged as persisted on the laptop's own disk only. */
  get persisted(): number {
    return this.#clients.reduce((sum, { persisted }) => sum + persisted, 0);
  }

  /** Stops the clients, waits until `laptops` have all edits, and returns all violations of the guarantees. */
  async stop(laptops: readonly Laptop[]): Promise<Violation[]> {
    await Promise.all(this.#clients.map((client) => client.stop()));
    const history: History = {
      lines: this.#clients.flatMap(({ lines }) => lines),
      registers: this.#clients.flatMap(({ registers }) => registers),
    };
    console.log(
      `clients: ${history.lines.length} lines, ${this.committed} acknowledged as committed, ${this.persisted} as persisted`,
    );
    await Promise.all(laptops.map(({ member }) => allCommitted(member)));
    const notes = new Map<string, Notes>();
    for (const { name, member } of laptops) {
      const { text } = await member.call('notes.read', { note: this.#note, linearizable: true, timeoutMs: settleMs });
      notes.set(name, new Map([[this.#note, text]]));
    }
    const violations = checkHistory(history, notes);
    for (const violation of violations) {
      if (violation.type !== 'not-linearizable') continue;
      const uses = history.registers.filter(({ register }) => register === violation.register);
      for (const use of uses.sort((a, b) => a.invokedAt - b.invokedAt)) console.log(JSON.stringify(use));
    }
    return violations;
  }
}

/** Resolves when all edits of `member` are committed. */
async function allCommitted(member: MemberProcess): Promise<void> {
  await member.now(); // the last known status may be older than the last edits
  await member.until('all edits are committed', ({ waitingEdits }) => waitingEdits === 0, settleMs);
}

class Client {
  readonly laptop: Laptop;
  readonly lines: WrittenLine[] = [];
  readonly registers: RegisterOperation[] = [];
  readonly #note: string;
  readonly #random: () => number;
  readonly #done: Promise<void>;
  readonly #waiting = new Set<() => void>();
  committed = 0;
  persisted = 0;
  #committedAtMs = performance.now();
  #longestGapMs = 0;
  #failure: Error | null = null;
  #stopped = false;

  constructor(laptop: Laptop, note: string, random: () => number) {
    this.laptop = laptop;
    this.#note = note;
    this.#random = random;
    this.#done = this.#work().catch((error: unknown) => {
      this.#failure = error instanceof Error ? error : new Error(String(error));
      this.#wake();
    });
  }

  async commitMore(lines: number): Promise<void> {
    const target = this.committed + lines;
    while (this.committed < target) {
      if (this.#failure !== null) throw this.#failure;
      await new Promise<void>((resolve) => this.#waiting.add(resolve));
    }
  }

  get committedAtMs(): number {
    return this.#committedAtMs;
  }

  takeLongestGapMs(): number {
    const gapMs = Math.max(this.#longestGapMs, performance.now() - this.#committedAtMs);
    this.#longestGapMs = 0;
    return gapMs;
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#done;
    if (this.#failure !== null) throw this.#failure;
  }

  async #work(): Promise<void> {
    for (let count = 1; !this.#stopped; count += 1) {
      if (this.#random() < 0.7) await this.#write(count);
      else await this.#useRegister(count);
      await delay(longestPauseMs * this.#random());
    }
  }

  async #write(count: number): Promise<void> {
    const line = `${this.laptop.name} ${count}`;
    const splices = [{ from: 0, to: 0, insert: `${line}\n` }];
    const committed = this.#random() < 0.7;
    const outcome = await this.#attempt(() =>
      this.laptop.member.call('notes.edit', { note: this.#note, splices, committed, timeoutMs }),
    );
    const acknowledged = outcome === 'succeeded';
    const interrupted = outcome === 'interrupted';
    this.lines.push({ client: this.laptop.name, note: this.#note, line, acknowledged, interrupted });
    if (!acknowledged) return;
    if (!committed) {
      this.persisted += 1;
      return;
    }
    this.committed += 1;
    const nowMs = performance.now();
    this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#committedAtMs);
    this.#committedAtMs = nowMs;
    this.#wake();
  }

  async #useRegister(count: number): Promise<void> {
    // Include the new note's ID, because the checker does not know about values set by earlier clients.
    const name = `${this.#note} ${Math.floor(this.#random() * registerCount)}`;
    const invokedAt = performance.now();
    if (this.#random() < 0.5) {
      const value = Buffer.from(`${this.laptop.name} ${count}`).toString('base64');
      const outcome = await this.#attempt(() => this.laptop.member.call('registers.set', { name, value, timeoutMs }));
      const returnedAt = outcome === 'succeeded' ? performance.now() : Infinity;
      this.registers.push({ register: name, invokedAt, returnedAt, action: { type: 'set', value } });
      return;
    }
    await this.#attempt(async () => {
      const { value } = await this.laptop.member.call('registers.get', {
        name,
        linearizable: true,
        timeoutMs,
      });
      this.registers.push({
        register: name,
        invokedAt,
        returnedAt: performance.now(),
        action: { type: 'read', value },
      });
    });
  }

  /** Unless the call succeeded, it may or may not have taken effect. */
  async #attempt(call: () => Promise<unknown>): Promise<'succeeded' | 'failed' | 'interrupted'> {
    try {
      await call();
      return 'succeeded';
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
      if (error.code !== 'closed') return 'failed';
      // The member has exited, and may be restarted soon. If it crashed, its `ProcessWatch` reports that.
      await delay(200);
      return 'interrupted';
    }
  }

  #wake(): void {
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}
