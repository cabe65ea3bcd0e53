import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Load, LoadResult } from './load.ts';
import { pidOf } from './usage.ts';
import { ProcessWatch } from '../support/process-watch.ts';

/** A client in its own process, so that it does not slow down the benchmark. */
export class ClientProcess {
  readonly #child: ChildProcess;
  readonly #watch: ProcessWatch;
  /** The data directory of a member, the port of a library server, or whatever else the client connects to. */
  readonly target: string;

  constructor(program: `${string}-client.ts`, target: string, ...options: string[]) {
    this.target = target;
    this.#child = fork(join(import.meta.dirname, program), [target, ...options]);
    this.#watch = new ProcessWatch(program, this.#child);
  }

  get pid(): number {
    return pidOf({ child: this.#child });
  }

  async apply(load: Load): Promise<LoadResult> {
    const settled = new AbortController();
    const answer = once(this.#child, 'message', settled);
    const ended = once(this.#child, 'exit', settled);
    this.#child.send(load);
    try {
      const [result] = (await Promise.race([answer, ended])) as [LoadResult | number | null];
      if (result === null || typeof result === 'number') throw new Error(`the client ended with ${result}`);
      return result;
    } finally {
      for (const unsettled of [answer, ended]) unsettled.catch(() => undefined);
      settled.abort();
    }
  }

  stop(): Promise<void> {
    return this.#watch.end('SIGKILL');
  }
}
