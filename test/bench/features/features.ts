import { randomInt } from 'node:crypto';
import { ScriptError } from '../../../build/project.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { Laptops } from '../../member/support/harness.ts';
import { longestBlockMs, waitUntilIdle } from '../aged/meters.ts';
import { medians, prefixKeys, type BenchResults } from '../bench-results.ts';
import type { BenchOptions, Report } from '../types.ts';
import { childrenCpuSeconds, cpuSeconds, pidOf } from '../usage.ts';
import { editingFeatures } from './editing.ts';
import { fileFeatures } from './files.ts';
import { Inputs } from './inputs.ts';
import { reunionFeatures } from './reunions.ts';
import { settle, type Feature, type Trial } from './trial.ts';

const features = { ...editingFeatures, ...reunionFeatures, ...fileFeatures };
export const featureParts = Object.keys(features);

const largeScale = 10;
const targets = { growth: 13, longestBlockMs: 300 };

/** Runs each feature at its usual size and at ten times that, and reports how its cost grows. */
export async function benchFeatures(options: BenchOptions): Promise<Report> {
  const chosen = selectFeatures(options.parts ?? featureParts);
  const seed = options.seed ?? randomInt(1_000_000);
  if (!Number.isSafeInteger(seed)) throw new ScriptError('--seed must be a whole number.');
  console.error(`Seed ${seed}`);
  const figures: Record<string, number> = {};
  const [misses, failures] = [new Array<string>(), new Array<string>()];
  for (const [name, feature] of chosen) {
    try {
      const rounds: BenchResults[] = [];
      while (rounds.length < (options.rounds ?? 1)) rounds.push(await measureBothSizes(feature, seed));
      const result = medians(rounds);
      console.error(name, JSON.stringify(result));
      Object.assign(figures, prefixKeys(`features.${name}`, result));
      for (const [figure, target] of Object.entries(targets))
        if (result[figure]! > target) misses.push(`Missed: ${name}.${figure} is ${result[figure]}, above ${target}.`);
    } catch (error) {
      console.error(name, error);
      failures.push(`Failed: ${name}.`);
    }
  }
  const remarks = [...misses, ...failures, `Repeat these inputs with --seed ${seed}.`];
  return { figures, remarks, hasFailed: failures.length > 0 };
}

/** A part selects the feature of that name, or all whose names start with it, as `merge` does. */
function selectFeatures(parts: readonly string[]): [string, Feature][] {
  const selects = (part: string, name: string): boolean => `${name}-`.startsWith(`${part}-`);
  const unknown = parts.find((part) => !featureParts.some((name) => selects(part, name)));
  if (unknown !== undefined) throw new ScriptError(`There is no feature “${unknown}”. Use ${featureParts.join(', ')}.`);
  return Object.entries(features).filter(([name]) => parts.some((part) => selects(part, name)));
}

async function measureBothSizes(feature: Feature, seed: number): Promise<BenchResults> {
  const laptops = new Laptops();
  const prepare = async (scale: number): Promise<Trial> => {
    const trial = await feature(laptops, new Inputs(new Random(seed), scale));
    await settle(trial.members);
    return trial;
  };
  const preparations = [prepare(1), prepare(largeScale)] as const;
  try {
    const trials = await Promise.all(preparations);
    const [usual, large] = [await measure(trials[0]), await measure(trials[1])];
    return {
      'usual.cpuMs': usual.cpuMs,
      'large.cpuMs': large.cpuMs,
      growth: large.cpuMs / usual.cpuMs,
      longestBlockMs: Math.max(usual.blockMs, large.blockMs),
    };
  } finally {
    // If one preparation fails, the other may still be starting members.
    await Promise.allSettled(preparations);
    await laptops.close();
  }
}

/** Counts the CPU time of the members, including their workers, and of the CLI. */
async function measure({ members, frozen, run }: Trial): Promise<{ cpuMs: number; blockMs: number }> {
  const usedSeconds = (): number => members.reduce((sum, each) => sum + cpuSeconds(pidOf(each)), childrenCpuSeconds());
  const beforeSeconds = usedSeconds();
  if (frozen !== undefined) process.kill(pidOf(frozen), 'SIGCONT');
  const blockMs = await longestBlockMs(members, async () => {
    await run();
    await Promise.all(members.map(waitUntilIdle));
  });
  return { cpuMs: 1_000 * (usedSeconds() - beforeSeconds), blockMs };
}
