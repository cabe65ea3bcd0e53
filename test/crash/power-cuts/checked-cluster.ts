import type { Cluster } from '../../../src/cluster/cluster.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import { ApiError } from '../../../src/rpc/errors.ts';
import { readLog } from '../../../src/storage/log/log-reader.ts';
import { findWordErrors } from '../written-words.ts';
import type { CrashRunner } from './crash-runner.ts';
import type { SimulatedLaptop } from './simulated-laptop.ts';

const note = 'a'.repeat(32);
/** A member that never runs. */
const ghost = asMemberId('Ghost'.padEnd(52, 'x'));
const timeoutMs = 60_000;

/**
 * Drives a cluster and checks that it keeps everything it has acknowledged. Membership changes are retried after a
 * crash. Writes are not, so an interrupted write may or may not take effect.
 */
export class CheckedCluster {
  readonly #runner: CrashRunner;
  /** All words, and whether they were acknowledged. */
  readonly #words = new Map<string, boolean>();
  /** The possible values of each register: the last known value (null if unset) and all later unacknowledged writes. */
  readonly #registers = new Map<string, (string | null)[]>();
  #count = 0;
  #lastIndex = 0;

  constructor(runner: CrashRunner) {
    this.#runner = runner;
  }

  async create(laptop: SimulatedLaptop): Promise<void> {
    const runner = this.#runner;
    while (!hasNote(laptop.cluster)) {
      await runner.start(laptop);
      const { lifecycle } = laptop;
      if (lifecycle?.cluster === null)
        await runner.run(laptop, 'creating', () => lifecycle.create('Field team', undefined));
      const leads = (): boolean => laptop.cluster?.status().role === 'leader';
      if (laptop.cluster === null || !(await runner.until(laptop, 'leading', leads))) continue;
      const { cluster } = laptop;
      if (hasNote(cluster)) continue; // the laptop crashed after it had created the note
      const create = { type: 'create-note', note, title: 'Notes' } as const;
      await runner.run(laptop, 'creating the note', () => cluster.run(create, 'The note', timeoutMs));
    }
  }

  /** Adds `joiners` to the cluster. Resolves once they are voters. */
  async join(approver: SimulatedLaptop, joiners: readonly SimulatedLaptop[]): Promise<void> {
    const runner = this.#runner;
    const isVoter = (joiner: SimulatedLaptop): boolean => joiner.cluster !== null && votes(approver.cluster, joiner);
    for (let attempt = 0; !joiners.every(isVoter); attempt += 1) {
      if (attempt > 20) throw new Error('the laptops cannot join');
      for (const laptop of [approver, ...joiners]) await runner.start(laptop);
      for (const joiner of joiners) {
        const { lifecycle } = joiner;
        if (lifecycle === null || lifecycle.cluster !== null || lifecycle.phase().type === 'asking') continue;
        const address = `/ip4/127.0.0.1/tcp/47101/p2p/${approver.id}`;
        const ask = (): Promise<void> => lifecycle.joining.request({ address }, undefined);
        await runner.run(joiner, 'asking', () => ask().catch(ignoreApiError));
      }
      const asking = (): readonly SimulatedLaptop['id'][] =>
        joiners
          .map(({ id }) => id)
          .filter((id) => approver.cluster?.parts.admissions.approvals.requests.get(id) !== undefined);
      const awaited = joiners.filter((joiner) => joiner.lifecycle?.phase().type === 'asking').length;
      await this.#waitAtMost(approver, 3_000, () => asking().length >= awaited);
      const { cluster } = approver;
      if (cluster !== null && asking().length > 0) {
        const approve = (): Promise<unknown> => cluster.parts.admissions.approvals.approve(asking(), 5_000);
        await runner.run(approver, 'approving', () => approve().catch(ignoreApiError));
      }
      await this.#waitAtMost(approver, 5_000, () => joiners.every(isVoter));
    }
  }

  /** Adds a member that never runs to a cluster of one, and removes it again. */
  async addAndRemoveGhost(laptop: SimulatedLaptop): Promise<void> {
    const runner = this.#runner;
    await runner.start(laptop);
    await this.#runIn(laptop, 'adding the ghost', async (cluster) => {
      const asked = { peer: ghost, name: 'Ghost', addresses: [], isRepair: false, code: null };
      void cluster.parts.admissions.requested(asked, cluster.id, new AbortController().signal);
      await cluster.parts.admissions.approvals.approve([ghost], timeoutMs);
    });
    while (laptop.cluster === null || laptop.cluster.members().length > 1) {
      await runner.start(laptop);
      await this.#runIn(laptop, 'removing the ghost', (cluster) => cluster.remove([ghost], timeoutMs));
    }
  }

  /**
   * Makes a laptop leave the cluster after all edits are committed. The last laptop must keep a readable copy of its
   * log.
   */
  async leave(laptop: SimulatedLaptop): Promise<void> {
    const runner = this.#runner;
    await this.#allCommitted();
    for (let attempt = 0; laptop.lifecycle?.cluster !== null; attempt += 1) {
      if (attempt > 20) throw new Error(`${laptop.name} cannot leave`);
      await runner.start(laptop);
      const { lifecycle } = laptop;
      if (lifecycle === null || lifecycle.cluster === null) continue;
      await runner.run(laptop, 'leaving', () =>
        lifecycle.leaving.leave({ force: false, timeoutMs }).catch(ignoreApiError),
      );
    }
    if (runner.laptops.length === 1) await this.#expectKeptLog(laptop);
  }

  /** Writes a word, and waits until it is committed, or only persisted on the laptop. */
  async writeWord(laptop: SimulatedLaptop, committed: boolean): Promise<void> {
    const { cluster } = laptop;
    if (cluster === null || !hasNote(cluster)) return;
    const word = `${laptop.name}${committed ? 'C' : 'k'}${(this.#count += 1)}.`;
    this.#words.set(word, false);
    const splices = [{ from: 0, to: 0, insert: `${word}\n` }];
    const edit = (): Promise<number | null> =>
      cluster.parts.documents.edit(note, splices, committed ? timeoutMs : null);
    await this.#runner.run(laptop, `the word ${word}`, async () => {
      const index = await edit();
      if (laptop.disk.isDead) return;
      this.#words.set(word, true);
      this.#lastIndex = Math.max(this.#lastIndex, index ?? 0);
    });
  }

  async setRegister(laptop: SimulatedLaptop, bytes: number): Promise<void> {
    const { cluster } = laptop;
    if (cluster === null) return;
    const name = `of ${laptop.name}`;
    const value = `${(this.#count += 1)} `.padEnd(bytes, 'x');
    this.#registers.set(name, [...(this.#registers.get(name) ?? [null]), value]);
    const set = { type: 'set-register', name, value: Buffer.from(value) } as const;
    await this.#runner.run(laptop, `the register ${name}`, async () => {
      const { index } = await cluster.run(set, 'The register', timeoutMs);
      if (laptop.disk.isDead) return;
      this.#registers.set(name, [value]);
      this.#lastIndex = Math.max(this.#lastIndex, index);
    });
  }

  /** Restarts crashed laptops, and expects each laptop to have every acknowledged write exactly once. */
  async expectAcknowledged(): Promise<void> {
    await this.#allCommitted();
    for (const laptop of this.#runner.laptops) {
      for (let isRead = false; !isRead;) {
        await this.#runner.start(laptop);
        const { cluster } = laptop;
        if (cluster === null) throw new Error(`${laptop.name} is in no cluster`);
        isRead =
          (await this.#runner.run(laptop, 'reading', () => cluster.parts.consensus.read(timeoutMs).then(() => true))) ??
          false;
        if (isRead) this.#expectAt(cluster, laptop.name);
      }
    }
  }

  #expectAt(cluster: Cluster, laptop: string): void {
    const wrong = findWordErrors(cluster.parts.notes.note(note)?.text ?? '', this.#words);
    if (wrong.length > 0) throw new Error(`${laptop}: ${wrong.join(', ')}`);
    for (const [name, possible] of this.#registers) {
      const found = cluster.parts.notes.register(name);
      const value = found === null ? null : Buffer.from(found).toString();
      const at = possible.indexOf(value);
      const short = possible.map((each) => each?.slice(0, 5) ?? 'nothing').join(', ');
      if (at === -1)
        throw new Error(`${laptop}: the register ${name} is ${value?.slice(0, 5) ?? 'nothing'}, not ${short}`);
      this.#registers.set(name, possible.slice(at));
    }
  }

  /** Starts all laptops, and waits until their edits are committed. */
  async #allCommitted(): Promise<void> {
    for (const laptop of this.#runner.laptops) {
      const isCommitted = (): boolean => laptop.cluster === null || laptop.cluster.parts.documents.waitingCount() === 0;
      do await this.#runner.start(laptop);
      while (!(await this.#runner.until(laptop, 'committing all edits', isCommitted)));
    }
  }

  /** Expects all committed entries in the archived log, or in the original log if the laptop crashed while leaving. */
  async #expectKeptLog(laptop: SimulatedLaptop): Promise<void> {
    const files = laptop.disk.forThisProcess();
    const lastIndex = await this.#runner.run(laptop, 'reading the archived log', async () => {
      const names = await files.list('/data');
      const archived = names.includes('left') ? await files.list('/data/left') : [];
      const places = [...(names.includes('log') ? ['/data'] : []), ...archived.map((name) => `/data/left/${name}`)];
      const logs = await Promise.all(
        // A log whose creation was interrupted by a crash has no entries.
        places.map((place) => readLog(`${place}/log`, files).catch(() => null)),
      );
      return Math.max(...logs.map((log) => log?.sequence.last.index ?? 0));
    });
    if (lastIndex !== null && lastIndex < this.#lastIndex)
      throw new Error(`${laptop.name} archived its log up to ${lastIndex}, but ${this.#lastIndex} was acknowledged`);
  }

  async #runIn(laptop: SimulatedLaptop, what: string, action: (cluster: Cluster) => Promise<void>): Promise<void> {
    const { cluster } = laptop;
    if (cluster !== null) await this.#runner.run(laptop, what, () => action(cluster));
  }

  async #waitAtMost(laptop: SimulatedLaptop, forMs: number, holds: () => boolean): Promise<void> {
    const untilMs = this.#runner.time.nowMs + forMs;
    await this.#runner.until(laptop, 'waiting', () => holds() || this.#runner.time.nowMs > untilMs);
  }
}

function hasNote(cluster: Cluster | null): boolean {
  return cluster !== null && cluster.parts.notes.note(note) !== null;
}

function votes(cluster: Cluster | null, { id }: SimulatedLaptop): boolean {
  return cluster?.status().members.find(({ member }) => member === id)?.vote === true;
}

/**
 * Ignores API errors, which mean that another laptop has crashed, or that an earlier attempt took effect before a
 * crash.
 */
function ignoreApiError(error: unknown): void {
  if (!(error instanceof ApiError)) throw error;
}
