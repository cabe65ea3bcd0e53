import { existsSync, readdirSync, readFileSync, statSync, watch, type FSWatcher } from 'node:fs';
import { join } from 'node:path';
import type { MemberStatus } from '../../../src/api/contract.ts';
import { nodeFiles } from '../../../src/storage/files/file-layer.ts';
import { listSegments, sealPath } from '../../../src/storage/log/segment-list.ts';
import { readSeal } from '../../../src/storage/log/log-seal.ts';
import { MemberProcess, type ControlClient, type MemberOptions } from '../../support/members/harness.ts';
import type { KillStatistics, Situation } from './kill-statistics.ts';

/** An activity of a member that other processes can observe. */
export type Activity =
  | 'start'
  | 'acknowledged'
  | 'snapshot-written'
  | 'snapshot-received'
  | 'segment-created'
  | 'segment-deleted';

/** Notices and phases that a crash must never cause. */
const unexpected: ReadonlySet<string> = new Set(['edit-lost', 'set-aside', 'repaired', 'repairing', 'read-only']);

/** A member that is killed and restarted. Always `close` it. */
export class KillTarget {
  readonly folder: string;
  /** The number of calls in flight. */
  pendingCalls = 0;
  #member: MemberProcess;
  #phase: 'down' | 'starting' | 'running' = 'down';
  #wasKilled = false;
  #wasDownLong = false;
  #startedAtMs = 0;
  #startTookMs = 300;
  #acknowledgedAtMs = -Infinity;
  readonly #options: MemberOptions;
  readonly #statistics: KillStatistics;
  readonly #fail: (error: Error) => void;
  readonly #waiters = new Set<() => void>();
  readonly #listeners = new Set<(activity: Activity) => void>();
  #watchers: FSWatcher[] = [];

  /** `fail` is called for errors that a kill does not explain. */
  constructor(folder: string, options: MemberOptions, statistics: KillStatistics, fail: (error: Error) => void) {
    this.folder = folder;
    this.#options = options;
    this.#statistics = statistics;
    this.#fail = fail;
    this.#member = new MemberProcess(folder, options);
  }

  get name(): string {
    return this.#options.name;
  }

  get phase(): 'down' | 'starting' | 'running' {
    return this.#phase;
  }

  /** The last known status, or null if the member is not running. */
  get status(): MemberStatus | null {
    return this.#phase === 'running' ? this.#member.status : null;
  }

  get isLeader(): boolean {
    return this.status?.cluster?.role === 'leader';
  }

  get wasDownLong(): boolean {
    return this.#wasDownLong;
  }

  /** How long the last completed startup took. */
  get startTookMs(): number {
    return this.#startTookMs;
  }

  /** Waits until the member is running. */
  async running(): Promise<MemberProcess> {
    while (this.#phase !== 'running') await new Promise<void>((resolve) => this.#waiters.add(resolve));
    return this.#member;
  }

  async client(): Promise<ControlClient> {
    return (await this.running()).client;
  }

  /** @param wasDownLong whether the member may need a snapshot */
  start({ wasDownLong = false } = {}): void {
    this.#wasDownLong = wasDownLong;
    this.#member = new MemberProcess(this.folder, this.#options);
    this.#phase = 'starting';
    this.#wasKilled = false;
    this.#startedAtMs = Date.now();
    this.#statistics.starts += 1;
    const member = this.#member;
    member.start().then(
      () => {
        if (this.#wasKilled) return;
        this.#startTookMs = Date.now() - this.#startedAtMs;
        this.#phase = 'running';
        if (unexpected.has(member.status.phase.type))
          this.#fail(new Error(`${this.name} mistook a crash for damage: ${JSON.stringify(member.status.phase)}`));
        member.client.on('notice', (notice) => {
          if (unexpected.has(notice.type))
            this.#fail(new Error(`${this.name}: unexpected notice ${JSON.stringify(notice)}`));
        });
        for (const wake of this.#waiters) wake();
        this.#waiters.clear();
      },
      (error: unknown) => {
        if (!this.#wasKilled) this.#fail(error instanceof Error ? error : new Error(String(error)));
      },
    );
    void member.watch.ended.then(() => {
      if (!member.child.killed) this.#fail(new Error(`${this.name} ended by itself`));
    });
  }

  /** Kills the member, and records what it was doing at the time. */
  async kill(): Promise<void> {
    const { child } = this.#member;
    const status = this.status;
    const phase = this.#phase;
    this.#wasKilled = true;
    const exited = this.#member.watch.end('SIGKILL');
    this.#phase = 'down';
    this.#statistics.kills += 1;
    const justAcknowledged = performance.now() - this.#acknowledgedAtMs < 5;
    const { pendingCalls } = this;
    await exited;
    if (phase === 'running') this.#member.client.close();
    const { output } = this.#member;
    if (output.includes('please report this') || output.includes('a fault in this member'))
      this.#fail(new Error(`${this.name} reported a fault: ${output}`));
    const hit = (situation: Situation, happened = true): void => void (happened && this.#statistics.hit(situation));
    if (phase === 'starting') {
      hit(
        this.#holdsLock(child.pid)
          ? 'a starting member that was opening its files'
          : 'a starting member before it locked its data directory',
      );
    } else {
      const role = status?.cluster?.role;
      hit(
        role === 'leader'
          ? 'the leader'
          : (status?.cluster?.leader ?? null) === null
            ? 'a member without a known leader'
            : 'a follower',
      );
      hit('a member that had just acknowledged a write', justAcknowledged);
      hit('a member with unacknowledged writes', pendingCalls > 0);
      hit('a member with persisted edits that were not committed', (status?.waitingEdits ?? 0) > 0);
    }
    const names = (directory: string, ending: string): string[] =>
      readdirSync(join(this.folder, directory)).filter((name) => name.endsWith(ending));
    hit('writing a snapshot', names('snapshots', '.tmp').length > 0);
    // Partial snapshots from earlier kills are still there, because transfers are resumable.
    const received = names('snapshots', '.partial').map(
      (name) => statSync(join(this.folder, 'snapshots', name)).mtimeMs,
    );
    hit(
      'receiving a snapshot',
      received.some((changedAtMs) => changedAtMs >= this.#startedAtMs),
    );
    hit('creating a log segment', names('log', '.tmp').length > 0);
    const { seal } = await readSeal(sealPath(join(this.folder, 'log')), nodeFiles);
    const [oldest = Infinity] = await listSegments(join(this.folder, 'log'), nodeFiles);
    hit('deleting log segments', oldest < seal.firstSegment);
  }

  /** Stops the member without recording a kill. */
  async end(): Promise<void> {
    this.#wasKilled = true;
    this.#phase = 'down';
    await this.#member.watch.end('SIGKILL');
  }

  /** Called by clients when the member acknowledges a write. */
  acknowledged(): void {
    this.#acknowledgedAtMs = performance.now();
    this.#notify('acknowledged');
  }

  /** Waits for an activity. Returns false after a timeout. */
  next(activity: Activity, timeoutMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (happened: boolean): void => {
        clearTimeout(timer);
        this.#listeners.delete(listener);
        resolve(happened);
      };
      const listener = (current: Activity): void => void (current === activity && settle(true));
      const timer = setTimeout(() => settle(false), timeoutMs);
      this.#listeners.add(listener);
    });
  }

  /** Observes the data directory until `close`. */
  watch(): void {
    const on = (directory: string, changed: (event: string, name: string) => Activity | null): void => {
      const watcher = watch(join(this.folder, directory), (event, name) => {
        const activity = name === null ? null : changed(event, name);
        if (activity !== null) this.#notify(activity);
      });
      this.#watchers.push(watcher);
    };
    on('.', (event, name) => (event === 'rename' && name === 'lock' ? 'start' : null));
    on('snapshots', (event, name) => {
      if (name.endsWith('.tmp')) return 'snapshot-written';
      if (!name.endsWith('.partial')) return null;
      if (event === 'rename' && !existsSync(join(this.folder, 'snapshots', name)))
        this.#statistics.snapshotsReceived += 1;
      return 'snapshot-received';
    });
    on('log', (event, name) => {
      if (name.endsWith('.tmp')) return 'segment-created';
      return event === 'rename' && !existsSync(join(this.folder, 'log', name)) ? 'segment-deleted' : null;
    });
  }

  close(): void {
    for (const watcher of this.#watchers) watcher.close();
    this.#watchers = [];
  }

  #notify(activity: Activity): void {
    for (const listener of [...this.#listeners]) listener(activity);
  }

  #holdsLock(pid: number | undefined): boolean {
    try {
      return (JSON.parse(readFileSync(join(this.folder, 'lock'), 'utf8')) as { pid: number }).pid === pid;
    } catch {
      return false;
    }
  }
}
