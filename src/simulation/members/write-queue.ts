import type { PersistId } from '../../raft/types.ts';
import type { PersistEffect, VirtualDisk } from '../hardware/disk.ts';
import type { Environment } from './environment.ts';

/** A crash that happens at the next disk write. */
export interface PlannedCrash {
  readonly point: 'before-sync' | 'torn' | 'after-sync';
  readonly downMs: number;
}

/** The member that writes. */
export interface WritingMember {
  readonly disk: VirtualDisk;
  readonly diskStalledUntilMs: number;
  /** The write latency multiplier. */
  readonly diskSlowness: number;
  readonly plannedCrash: PlannedCrash | null;
  crashAsPlanned(survivingWrites: number): void;
  /** Called once all writes up to this one are durable. */
  written(persistId: PersistId): void;
}

/** The disk writes that are not durable yet, in order. One sync makes several of them durable. */
export class WriteQueue {
  readonly waiting: PersistEffect[] = [];
  /** The number of waiting writes that the current sync includes. */
  #syncing = 0;
  #isStopped = false;
  readonly #environment: Environment;
  readonly #writer: WritingMember;

  constructor(environment: Environment, writer: WritingMember) {
    this.#environment = environment;
    this.#writer = writer;
  }

  add(write: PersistEffect): void {
    this.waiting.push(write);
    this.#startSync();
  }

  /** Called when the process crashes. */
  stop(): void {
    this.#isStopped = true;
  }

  #startSync(): void {
    const environment = this.#environment;
    const waiting = this.waiting;
    if (this.#syncing > 0 || waiting.length === 0) return;
    this.#syncing = Math.min(waiting.length, 1 + environment.random.below(environment.settings.maxWritesPerSync));
    const durationMs = environment.drawDiskMs() * this.#writer.diskSlowness;
    environment.at(environment.nowMs + durationMs, () => this.#finishSync());
  }

  #finishSync(): void {
    const writer = this.#writer;
    const environment = this.#environment;
    const { nowMs, coverage } = environment;
    if (this.#isStopped) return;
    // Poll frequently, because a stall may end earlier than planned.
    if (writer.diskStalledUntilMs > nowMs)
      return environment.at(Math.min(writer.diskStalledUntilMs, nowMs + 50), () => this.#finishSync());
    if (writer.plannedCrash?.point === 'torn') {
      coverage.count('torn writes');
      return writer.crashAsPlanned(environment.random.below(this.#syncing));
    }
    const written = this.waiting.splice(0, this.#syncing);
    for (const write of written) writer.disk.write(write);
    this.#syncing = 0;
    coverage.count('writes synced', written.length);
    const last = written[written.length - 1];
    if (last === undefined) return;
    if (writer.plannedCrash?.point === 'after-sync') {
      coverage.count('crashes after a sync');
      return writer.crashAsPlanned(0);
    }
    this.#startSync();
    writer.written(last.persistId);
  }
}
