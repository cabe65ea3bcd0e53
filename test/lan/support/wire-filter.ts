import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

export interface LinkFaults {
  readonly delayMs: number;
  /** Each delay is random within `delayMs ± jitterMs`. Packets are never reordered, as on Wi-Fi. */
  readonly jitterMs: number;
  readonly lossPercent: number;
}

/** Throws if a program that `WireFilter` needs is not installed. */
export function requireWireFilter(): void {
  if (['vde_switch', 'wirefilter'].every((program) => spawnSync(program, ['--help']).error === undefined)) return;
  throw new Error('Delays need the programs vde_switch and wirefilter: apt-get install vde-switch vde-wirefilter');
}

/**
 * Connects two tap interfaces, delaying and dropping packets from the second to the first. Runs in user space, because
 * many kernels lack netem. Its programs exit when their input closes, so they cannot outlive this process.
 */
export class WireFilter {
  readonly #folder: string;
  readonly #programs: ChildProcess[] = [];

  private constructor(folder: string) {
    this.#folder = folder;
  }

  /** @param within the prefix that runs a command in the interfaces' namespace */
  static async start(
    within: readonly string[],
    [first, second]: readonly [string, string],
    { delayMs, jitterMs, lossPercent }: LinkFaults,
  ): Promise<WireFilter> {
    const filter = new WireFilter(await mkdtemp(join(tmpdir(), 'raftpad-wire-')));
    // `wirefilter` accepts a tap interface only at its right end, so a hub connects the left end.
    const hub = join(filter.#folder, 'hub');
    const program = filter.#run([...within, 'vde_switch', '--hub', '--tap', first, '--sock', hub]);
    while (!existsSync(join(hub, 'ctl'))) {
      if (program.exitCode !== null) throw new Error(`vde_switch ended with ${program.exitCode}.`);
      await delay(10);
    }
    const faults = ['-d', `RL${delayMs}+${jitterMs}`, '-l', `RL${lossPercent}`];
    filter.#run([...within, 'wirefilter', '-v', `${hub}:tap://${second}`, ...faults]);
    return filter;
  }

  async close(): Promise<void> {
    for (const program of [...this.#programs].reverse()) {
      if (program.kill('SIGKILL')) await once(program, 'exit');
    }
    await rm(this.#folder, { recursive: true, force: true });
  }

  #run([name = '', ...args]: readonly string[]): ChildProcess {
    const program = spawn(name, args, { stdio: ['pipe', 'ignore', 'inherit'] });
    this.#programs.push(program);
    return program;
  }
}
