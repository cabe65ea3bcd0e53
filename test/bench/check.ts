import { spawnSync } from 'node:child_process';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { buildIfNeeded } from '../../build/build.ts';
import { outputDirectory } from '../../build/project.ts';
import { quantile, roundResult } from './bench-results.ts';
import { countOption, type Values } from './command-line/options.ts';
import type { Report } from './types.ts';

const reference = join(import.meta.dirname, '..', 'check', 'support', 'reference.py');

export const checkOptions = { rounds: countOption('the number of seeds, starting at 1', 3) };

/** Measures `raftpad check` on a Python implementation of Raft, with and without the Figure 8 bug. */
export async function check({ rounds }: Values<typeof checkOptions>): Promise<Report> {
  await buildIfNeeded(['command']);
  const seeds = Array.from({ length: rounds }, (_, round) => round + 1);
  const passes = seeds.map((seed) => timedCheck(seed, []));
  const failures = seeds.map((seed) => timedCheck(seed, ['figure-8']));
  if (passes.some(({ failure }) => failure !== null)) throw new Error('The correct program did not pass.');
  if (failures.some(({ failure }) => failure?.damage?.kind !== 'leader-completeness'))
    throw new Error('The check did not show the damage of figure 8.');

  const median = (results: readonly TimedCheck[]) =>
    quantile(
      results.map(({ seconds }) => seconds),
      0.5,
    );
  return {
    figures: {
      'check.pass.seconds': roundResult(median(passes)),
      'check.figure8.seconds': roundResult(median(failures)),
      'check.figure8.slowestSeconds': roundResult(Math.max(...failures.map(({ seconds }) => seconds))),
      'check.figure8.mostSteps': Math.max(...failures.map(({ failure }) => failure?.damage?.step ?? 0)),
    },
  };
}

interface TimedCheck {
  readonly seconds: number;
  readonly failure: { readonly damage: { readonly kind: string; readonly step: number } | null } | null;
}

function timedCheck(seed: number, programArgs: readonly string[]): TimedCheck {
  const options = ['--json', '--seed', String(seed), '--out', devNull];
  const args = [join(outputDirectory, 'command.cjs'), 'check', ...options, '--', 'python3', reference, ...programArgs];
  const startedAtMs = performance.now();
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  return { seconds: (performance.now() - startedAtMs) / 1000, failure: JSON.parse(stdout).failure };
}
