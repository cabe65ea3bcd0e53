import { spawn, type ChildProcess } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { quantile } from './bench-results.ts';
import { ProcessWatch } from '../support/process-watch.ts';

/** The approximate size of a 100-byte command in the log. */
const recordBytes = 256;

/** Returns the median time in milliseconds to append a record to a file in `folder` and sync it. */
export function measureSync(folder: string, appends: number): number {
  const path = join(folder, 'sync-probe');
  const descriptor = fs.openSync(path, 'w');
  const bytes = Buffer.alloc(recordBytes, 7);
  const tookMs: number[] = [];
  for (let append = 0; append < appends; append += 1) {
    const startedAtMs = performance.now();
    fs.writeSync(descriptor, bytes, 0, recordBytes, append * recordBytes);
    fs.fdatasyncSync(descriptor);
    tookMs.push(performance.now() - startedAtMs);
  }
  fs.closeSync(descriptor);
  fs.rmSync(path);
  return quantile(tookMs, 0.5);
}

interface AppEvent {
  readonly event: string;
  readonly [field: string]: unknown;
}

/** Measures the network without Raft and storage: two processes exchange frames on the raft stream of `src/network`. */
export class RoundTripProbe {
  readonly #apps: readonly ChildProcess[];
  readonly #events: readonly AsyncIterator<string>[];
  readonly #watches: readonly ProcessWatch[];
  #to = '';

  private constructor() {
    const program = join(import.meta.dirname, '../network/support/app-process.ts');
    this.#apps = ['left', 'right'].map((name) =>
      spawn(process.execPath, [program, name, '127.0.0.1:0'], { stdio: ['pipe', 'pipe', 'inherit'] }),
    );
    this.#watches = this.#apps.map((app) => new ProcessWatch('The probe of round trips', app));
    this.#events = this.#apps.map(({ stdout }) => {
      if (stdout === null) throw new Error('stdout is a pipe');
      return createInterface({ input: stdout })[Symbol.asyncIterator]();
    });
  }

  static async start(): Promise<RoundTripProbe> {
    const probe = new RoundTripProbe();
    const started = await Promise.all([0, 1].map((app) => probe.#next(app, 'started')));
    const members = Object.fromEntries(started.map(({ self, addresses }) => [self, addresses]));
    for (const app of [0, 1]) probe.#send(app, { do: 'members', members });
    await Promise.all([0, 1].map((app) => probe.#next(app, 'connected')));
    probe.#to = String(started[1]?.['self']);
    return probe;
  }

  /** Returns the median round-trip time of a frame, in milliseconds. */
  async measure(trips: number): Promise<number> {
    this.#send(0, { do: 'round-trips', to: this.#to, count: trips });
    const { microseconds } = await this.#next(0, 'round-trips');
    return quantile(microseconds as number[], 0.5) / 1000;
  }

  async stop(): Promise<void> {
    await Promise.all(
      this.#watches.map(async (watch, index) => {
        watch.expectEnd(0);
        this.#send(index, { do: 'stop' });
        await watch.ended;
      }),
    );
  }

  #send(app: number, command: object): void {
    this.#apps[app]?.stdin?.write(`${JSON.stringify(command)}\n`);
  }

  async #next(app: number, wanted: string): Promise<AppEvent> {
    for (;;) {
      const line = await this.#events[app]?.next();
      if (line === undefined || line.done === true) throw new Error(`a process ended before the event ${wanted}`);
      const event = JSON.parse(line.value) as AppEvent;
      if (event.event === wanted) return event;
    }
  }
}
