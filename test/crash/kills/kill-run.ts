import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { seededRandom } from '../../support/seeded-random.ts';
import { Coverage } from '../../../src/simulation/shared/coverage.ts';
import { everyoneVotes, joinAt, type MemberProcess } from '../../support/members/harness.ts';
import { expectSameNotes } from '../../support/members/notes.ts';
import { findWordErrors } from '../written-words.ts';
import { Clients, fromBase64, WriteHistory } from './clients.ts';
import { KillStatistics } from './kill-statistics.ts';
import { KillTarget, type Activity } from './kill-target.ts';

export interface KillOptions {
  readonly kills: number;
  /**
   * Determines which member is killed, during which activity, and for how long. Process scheduling is still up to the
   * OS.
   */
  readonly seed: number;
  readonly log: (line: string) => void;
}

const names = ['Ana', 'Bo', 'Chen'];
const notesPerCheck = 3;
const killsPerCheck = 50;
/** Small, so that members constantly take and install snapshots, and create and delete log segments. */
const policy = { snapshotEntries: 60, trailingEntries: 10, segmentBytes: 32 * 1024 };
/** A member is killed after this time even if the chosen activity does not happen. */
const activityTimeoutMs = 1_500;
/** After this time, the others have probably deleted log entries that the member lacks. */
const longDownMs = 500;
const recoveryMs = 60_000;

/**
 * Kills three real members at random times while clients write. Must run in its own network namespace, because the
 * ports are fixed.
 *
 * @throws if a member loses or duplicates an acknowledged write, exits unexpectedly or fails to start. The data
 * directories are then kept.
 */
export async function killAtRandom({ kills, seed, log }: KillOptions): Promise<KillStatistics> {
  const root = await mkdtemp(join(tmpdir(), 'raftpad-crash-'));
  const run = new KillRun(root, seed, log);
  try {
    await run.start();
    await run.kill(kills);
  } catch (error) {
    throw new Error(`seed ${seed} failed; the data directories are in ${root}`, { cause: error });
  } finally {
    await run.close();
  }
  await rm(root, { recursive: true, force: true });
  return run.statistics;
}

class KillRun {
  readonly statistics = new KillStatistics();
  readonly #random: () => number;
  readonly #log: (line: string) => void;
  readonly #writes = new WriteHistory();
  readonly #targets: KillTarget[];
  readonly #clients: Clients[];
  readonly #failed: Promise<never>;
  #fail!: (error: Error) => void;
  /** Members that are down, and their restarts. */
  readonly #down = new Map<KillTarget, Promise<void>>();
  #closed = false;

  constructor(root: string, seed: number, log: (line: string) => void) {
    this.#random = seededRandom(seed);
    this.#log = log;
    this.#failed = new Promise((_resolve, reject) => (this.#fail = reject));
    this.#failed.catch(() => undefined);
    const fail = (error: Error): void => {
      if (!this.#closed) this.#fail(error);
    };
    this.#targets = names.map((name, at) => {
      const options = { name, listen: `127.0.0.1:${47_201 + at}`, ...policy };
      return new KillTarget(join(root, name), options, this.statistics, fail);
    });
    this.#clients = this.#targets.map(
      (target, at) => new Clients(target, this.#writes, this.statistics, seededRandom(seed + at + 1)),
    );
  }

  async start(): Promise<void> {
    for (const target of this.#targets) {
      await mkdir(target.folder, { mode: 0o700 });
      target.start();
    }
    const [first, ...others] = (await this.#unlessFailed(
      Promise.all(this.#targets.map((target) => target.running())),
    )) as [MemberProcess, ...MemberProcess[]];
    await first.call('create', { clusterName: 'Field team' });
    await joinAt(first, ...others);
    await everyoneVotes([first, ...others]);
    for (const target of this.#targets) target.watch();
  }

  async kill(kills: number): Promise<void> {
    for (let next = killsPerCheck; this.statistics.kills < kills; next += killsPerCheck) {
      await this.#startClients();
      while (this.statistics.kills < Math.min(next, kills)) await this.#unlessFailed(this.#killOnce(kills));
      await this.#unlessFailed(this.#check());
      this.#log(`${this.statistics.kills} kills: no acknowledged write is lost or duplicated`);
    }
    this.#writes.registers.check(new Coverage());
  }

  async close(): Promise<void> {
    this.#closed = true;
    this.#fail(new Error('closed'));
    await Promise.all(this.#down.values());
    for (const target of this.#targets) {
      if (target.phase !== 'down') await target.end();
      target.close();
    }
  }

  /** Creates notes, and lets the clients write into them. */
  async #startClients(): Promise<void> {
    const [first] = this.#targets;
    const client = await first?.client();
    const notes: string[] = [];
    for (let count = 0; count < notesPerCheck; count += 1) {
      const title = `Note ${count} after ${this.statistics.kills} kills`;
      const created = await client?.call('notes.create', { title });
      if (created !== undefined) notes.push(created.note);
    }
    for (const clients of this.#clients) clients.start(notes, this.#fail);
  }

  async #killOnce(kills: number): Promise<void> {
    const running = this.#targets.filter(({ phase }) => phase !== 'down');
    if (running.length === 0) return void (await Promise.race(this.#down.values()));
    const victim = this.#chooseVictim(running);
    const activity = this.#chooseActivity(victim);
    if (activity !== null) await victim.next(activity, activityTimeoutMs);
    await delay(this.#random() * this.#longestDelayMs(victim, activity));
    const chance = this.#random();
    const count = chance < 0.05 ? 3 : chance < 0.15 ? 2 : 1;
    const others = this.#targets.filter((target) => target !== victim);
    if (count === this.#targets.length) await Promise.all(others.map((target) => target.running()));
    const alive = others.filter(({ phase }) => phase !== 'down');
    const victims = [victim, ...alive].slice(0, Math.min(count, kills - this.statistics.kills));
    if (victims.length === this.#targets.length) this.statistics.hit('all members at once');
    else if (victims.length === 2) this.statistics.hit('two members at once');
    await Promise.all(victims.map((each) => each.kill()));
    for (const each of victims) this.#restartLater(each);
  }

  /**
   * The maximum delay between an activity starting and the kill. Long activities are interrupted at any point, and
   * short ones immediately.
   */
  #longestDelayMs(victim: KillTarget, activity: Activity | null): number {
    const chance = this.#random();
    if (activity === 'start') return victim.startTookMs;
    if (activity === null || activity === 'acknowledged') return chance < 0.4 ? 1_000 : 50;
    return chance < 0.5 || activity === 'segment-deleted' ? 0 : 6;
  }

  #chooseVictim(running: readonly KillTarget[]): KillTarget {
    const chance = this.#random();
    const chosen = running[Math.floor(this.#random() * running.length)] as KillTarget;
    if (chance < 0.3) return running.find(({ phase }) => phase === 'starting') ?? chosen;
    if (chance < 0.6) return running.find(({ isLeader }) => isLeader) ?? chosen;
    return chosen;
  }

  #chooseActivity(victim: KillTarget): Activity | null {
    const chance = this.#random();
    // A member that was down for a long time is likely to be sent a snapshot.
    if (victim.wasDownLong) return chance < 0.7 ? 'snapshot-received' : null;
    if (victim.phase === 'starting') return chance < 0.7 ? 'start' : null;
    const activities: readonly Activity[] = ['acknowledged', 'snapshot-written', 'segment-created', 'segment-deleted'];
    if (chance < 0.4) return null;
    return activities[Math.floor(this.#random() * activities.length)] as Activity;
  }

  #restartLater(target: KillTarget): void {
    const chance = this.#random();
    const downMs = chance < 0.5 ? 0 : this.#random() * (chance < 0.8 ? 300 : 2_500);
    const restart = delay(downMs).then(() => {
      this.#down.delete(target);
      if (!this.#closed) target.start({ wasDownLong: downMs > longDownMs });
    });
    this.#down.set(target, restart);
  }

  /** Restarts all members, stops the clients, and expects every acknowledged write once on every member. */
  async #check(): Promise<void> {
    this.statistics.checks += 1;
    await Promise.all(this.#down.values());
    const members = await Promise.all(this.#targets.map((target) => target.running()));
    await Promise.all(this.#clients.map((clients) => clients.stop()));
    await Promise.all(
      members.map((member) =>
        member.until(
          'all members are connected and all edits are committed',
          ({ cluster, waitingEdits }) =>
            waitingEdits === 0 && cluster?.members.every(({ vote, connected }) => vote && connected) === true,
          recoveryMs,
        ),
      ),
    );
    for (const [at, member] of members.entries()) {
      for (const [note, words] of this.#writes.words) await expectWords(member, note, words);
      for (const [name, { last, acknowledged }] of this.#writes.counters) {
        const { value } = await member.call('registers.get', { name, linearizable: true });
        const count = value === null ? 0 : Number.parseInt(fromBase64(value).slice(0, 20), 10);
        if (count < acknowledged || count > last)
          throw new Error(`${member.options.name}: ${name} is ${count}, but ${acknowledged} was acknowledged`);
      }
      for (const name of this.#writes.usedRegisters) await this.#clients[at]?.read(name);
    }
    await expectSameNotes(members);
  }

  #unlessFailed<T>(promise: Promise<T>): Promise<T> {
    return Promise.race([promise, this.#failed]);
  }
}

async function expectWords(member: MemberProcess, note: string, words: ReadonlyMap<string, boolean>): Promise<void> {
  const { text } = await member.call('notes.read', { note, linearizable: true });
  const wrong = findWordErrors(text, words);
  if (wrong.length > 0) throw new Error(`${member.options.name}, note ${note}: ${wrong.slice(0, 20).join(', ')}`);
}
