/** @module-tag linux */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

test('the commit benchmark prints a JSON object with a figure for every cluster size, load and unit', async () => {
  const program = join(import.meta.dirname, 'main.ts');
  const options = ['--json', '--rounds', '1', '--seconds', '0.2'];
  const { stdout } = await promisify(execFile)(process.execPath, [program, 'commit', ...options]);
  const { bench, figures } = JSON.parse(stdout) as { bench: string; figures: Record<string, number> };
  expect(bench).toBe('commit');
  const loads = [3, 5].flatMap((size) =>
    ['1', '64', '512', 'registers', 'library1', 'library'].map((load) => `${size}.${load}`),
  );
  const cpu = ['leader', 'follower', 'client'].map((process) => `${process}CpuMicros`);
  const names = loads.flatMap((load) =>
    ['perSecond', 'p50Ms', 'p99Ms', ...cpu].map((unit) => `commit.${load}.${unit}`),
  );
  expect(Object.keys(figures).sort()).toEqual(['fdatasync.p50Ms', 'roundTrip.p50Ms', ...names].sort());
  for (const [name, value] of Object.entries(figures)) {
    // The OS measures CPU time too coarsely for such a short run.
    if (name.endsWith('CpuMicros')) expect(value, name).toBeGreaterThanOrEqual(0);
    else expect(value, name).toBeGreaterThan(0);
  }
});
