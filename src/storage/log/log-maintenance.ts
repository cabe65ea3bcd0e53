import type { Clock, Timer } from '../../system/clock.ts';
import { isDiskFull } from '../errors.ts';
import type { FileLayer } from '../files/file-layer.ts';
import { segmentPath } from './segment-list.ts';
import type { Seal, SealFile } from './log-seal.ts';

export interface MaintainedLog {
  /** Returns a seal of the durable log. */
  currentSeal(): Seal;
  /** Stops the log after a failed seal: nothing more may be acknowledged. */
  fail(error: unknown): void;
}

/**
 * Seals the log shortly after a write and deletes obsolete segments, one task at a time and independent of the writes.
 */
export class LogMaintenance {
  readonly #clock: Clock;
  readonly #directory: string;
  readonly #seal: SealFile;
  readonly #files: FileLayer;
  readonly #sealAfterMs: number;
  #log: MaintainedLog | null = null;
  #obsolete: number[] = [];
  #timer: Timer | null = null;
  #turn: Promise<void> = Promise.resolve();
  #isClosed = false;

  constructor(clock: Clock, directory: string, seal: SealFile, files: FileLayer, sealAfterMs: number) {
    this.#clock = clock;
    this.#directory = directory;
    this.#seal = seal;
    this.#files = files;
    this.#sealAfterMs = sealAfterMs;
  }

  attach(log: MaintainedLog): void {
    this.#log = log;
  }

  /** Schedules a seal after a write. Later writes share this seal. */
  sealSoon(): void {
    if (this.#isClosed) return;
    this.#timer ??= this.#clock
      .after(this.#sealAfterMs, () => {
        this.#timer = null;
        // If the disk is full, the previous seal remains valid.
        void this.#enqueue(() => this.#writeSeal()).catch((error: unknown) => {
          if (!isDiskFull(error)) this.#log?.fail(error);
        });
      })
      .unref();
  }

  /** Marks segments before the start of the log for deletion. */
  markObsolete(numbers: readonly number[]): void {
    this.#obsolete.push(...numbers);
  }

  /**
   * Seals the log and deletes obsolete segments, oldest first. If it fails, the next call picks up where it left off.
   */
  deleteObsolete(): Promise<void> {
    return this.#enqueue(async () => {
      try {
        // Seal first, because a missing segment counts as corruption unless the seal names a later first segment.
        await this.#writeSeal();
      } catch (error) {
        if (!isDiskFull(error)) this.#log?.fail(error);
        throw error;
      }
      for (let number = this.#obsolete[0]; number !== undefined; number = this.#obsolete[0]) {
        // This segment became obsolete after the seal was written, so it belongs to the next call.
        if (number >= this.#seal.seal.firstSegment) return;
        await this.#files.remove(segmentPath(this.#directory, number));
        this.#obsolete.shift();
        if (this.#obsolete.length === 0) await this.#files.syncDirectory(this.#directory);
      }
    });
  }

  /** Runs another task after the current ones, and ignores its errors. */
  run(task: () => Promise<void>): void {
    void this.#enqueue(task).catch(() => undefined);
  }

  /** Writes a last seal if possible; otherwise the previous one remains valid. Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    await this.#enqueue(() => this.#writeSeal()).catch(() => undefined);
    await this.#seal.close();
  }

  async #writeSeal(): Promise<void> {
    const seal = this.#log?.currentSeal();
    if (seal !== undefined && !isSame(seal, this.#seal.seal)) await this.#seal.write(seal);
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    const done = this.#turn.then(task);
    this.#turn = done.catch(() => undefined);
    return done;
  }
}

function isSame(a: Seal, b: Seal): boolean {
  return (
    a.firstSegment === b.firstSegment &&
    a.segment === b.segment &&
    a.end === b.end &&
    a.lastIndex === b.lastIndex &&
    a.term === b.term &&
    a.check === b.check
  );
}
