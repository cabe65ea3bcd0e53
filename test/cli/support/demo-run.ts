import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import { descendantsOf, isRunning } from '../../support/processes.ts';
import { waitForExit, type ExitResult } from './shell.ts';

/** Follows a running `raftpad demo`, and stops it at the end of the test. */
export class DemoRun {
  readonly child: ChildProcessWithoutNullStreams;
  readonly ended: Promise<ExitResult>;
  #output = '';
  #readUpTo = 0;

  constructor(child: ChildProcessWithoutNullStreams) {
    this.child = child;
    this.ended = waitForExit(child);
    child.stdout.on('data', (text: string) => (this.#output += text));
    onTestFinished(async ({ task }) => {
      child.kill();
      const { stdout, stderr } = await this.ended;
      if (task.result?.state === 'fail') console.error(stdout, stderr);
    });
  }

  get folders(): string[] {
    return this.#output.match(/(?<=Their data is in ).+(?= until)/g) ?? [];
  }

  /** Waits for a match that comes after the previous one, and returns it. */
  async printed(pattern: RegExp): Promise<string> {
    for (;;) {
      const match = pattern.exec(this.#output.slice(this.#readUpTo));
      if (match !== null) {
        this.#readUpTo += match.index + match[0].length;
        return match[0];
      }
      const event = await Promise.race([once(this.child.stdout, 'data'), this.ended]);
      if ('status' in event) throw new Error(`The demo ended without printing ${String(pattern)}.`);
    }
  }

  enter(line: string, reply: RegExp): Promise<string> {
    this.child.stdin.write(`${line}\n`);
    return this.printed(reply);
  }

  /** Expects `stop` to make the demo exit with this status, leaving no processes or folders behind. */
  async expectCleanExit(status: number, stop: () => unknown): Promise<void> {
    const processes = descendantsOf(this.child.pid!);
    expect(processes).not.toEqual([]);
    expect(this.folders.filter(existsSync)).toHaveLength(1);
    stop();
    expect(await this.ended).toMatchObject({ status });
    await expect.poll(() => processes.filter(isRunning)).toEqual([]);
    expect(this.folders.filter(existsSync)).toEqual([]);
  }
}
