import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { runSeeds, WorkerFailed } from './pool.ts';
import { defaultOptions } from './simulation.ts';

/** Returns the URL of a fake core. The code runs when a member starts. */
const fakeCore = (code: string): string =>
  `data:text/javascript,export const limits = {}; export class Raft { constructor() { ${code} } }`;
const run = (coreUrl: string, seedTimeoutMs = 60_000): Promise<unknown> =>
  runSeeds({ from: 5, count: 100, options: defaultOptions, workers: 2, coreUrl, seedTimeoutMs });

describe('A run of many seeds', () => {
  it('rejects with the seed and the exit status when a worker exits', async () => {
    const result = run(fakeCore('process.exit(7)'));
    await expect(result).rejects.toThrow(WorkerFailed);
    await expect(result).rejects.toThrow(/exited with status 7 in seed \d+/);
  });

  it('rejects with the error when a worker throws', async () => {
    await expect(run('data:text/javascript,throw new Error("no core here")')).rejects.toThrow(/no core here/);
  });

  it('rejects with the seed when a worker hangs', async () => {
    // Blocks instead of spinning, to leave the CPU to other tests.
    const hang = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)';
    await expect(run(fakeCore(hang), 6000)).rejects.toThrow(/did not respond for 6 s in seed \d+/);
  });

  it('counts an exception in the core as a failed seed, and continues', async () => {
    const { seeds, failures } = await runSeeds({
      from: 1,
      count: 4,
      options: defaultOptions,
      workers: 1,
      coreUrl: fakeCore('throw new Error("broken")'),
    });
    expect(seeds).toBe(4);
    expect(failures.map(({ seed, invariant }) => [seed, invariant])).toEqual(
      [1, 2, 3, 4].map((seed) => [seed, 'no-exception']),
    );
  });

  it('makes the command exit with status 2 when a worker fails', async () => {
    const main = fileURLToPath(new URL('../fuzz/main.ts', import.meta.url));
    const args = [main, 'simulate', '--seeds', '1..3', '--core', fakeCore('process.exit(7)')];
    const failure: unknown = await promisify(execFile)(process.execPath, args).catch((error: unknown) => error);
    expect(failure).toMatchObject({ code: 2, stdout: '' });
    expect(failure).toHaveProperty('stderr', expect.stringMatching(/status 7 in seed 1.*without a result/s));
  });
});
