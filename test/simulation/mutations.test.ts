import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { allMutations } from '../../src/simulation/mutations/all.ts';
import { mutate } from '../../src/simulation/mutations/mutation.ts';

const source = (file: string): string => readFileSync(new URL(`../../src/raft/${file}`, import.meta.url), 'utf8');

describe('The planted bugs for the Raft core', () => {
  it('all match the current source code in exactly one place', () => {
    expect(allMutations.length).toBeGreaterThanOrEqual(20);
    expect(new Set(allMutations.map(({ name }) => name)).size).toBe(allMutations.length);
    for (const mutation of allMutations)
      expect(mutate(source(mutation.file), mutation)).not.toBe(source(mutation.file));
  });

  it('throw if their snippet is not in the source code', () => {
    const [mutation] = allMutations;
    expect(() => mutate('other code', mutation!)).toThrow('must be updated');
  });

  // `npm run mutate` runs all of them, which takes minutes.
  it('are caught by the simulation (only a sample is tested)', async () => {
    const sample = [
      'without waiting for the disk sync',
      'entries of older terms by counting',
      'appends no no-op entry',
      'snapshot contains no client sessions',
      'truncates the log without a conflict',
      'half of the voters',
      'do not get their votes back',
    ];
    const main = fileURLToPath(new URL('../mutations/main.ts', import.meta.url));
    const only = sample.flatMap((part) => ['--only', part]);
    const { stdout } = await promisify(execFile)(process.execPath, [main, '--seeds', '1..100', ...only]);
    expect(stdout).toContain(`${sample.length} of ${sample.length} bugs found`);
  });
});
