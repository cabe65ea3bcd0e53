/** The swarm test: each seed mixes a random subset of all features with a random subset of all faults. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { ScriptError } from '../../../build/project.ts';
import { parseChoice, parseCount, readCommandLine } from '../../fuzz/command-line.ts';
import { faults } from './actions/faults.ts';
import { features, type Fault, type Feature } from './actions/features.ts';
import { coverage } from './coverage.ts';
import { situations, type Situation } from './model/situations.ts';
import { planOf, type Plan } from './plan.ts';
import { play, type RunResult } from './play.ts';
import { shrink } from './shrink.ts';

const traceFolder = 'test-results/swarm';

const { seeds, values } = readCommandLine('1..60', {
  with: { type: 'string', help: 'always enable these comma-separated features or faults' },
  without: { type: 'string', help: 'never enable these features or faults' },
  steps: { type: 'string', help: 'replay only these steps, such as 1,8,91' },
  shrink: { type: 'boolean', help: 'reduce a replay to a few steps that still fail in the same way' },
  bail: { type: 'boolean', help: 'stop at the first failure' },
});
if (!seeds.isReplay && (values.shrink || values.steps !== undefined))
  throw new ScriptError('--shrink and --steps need a single seed, such as --seeds 17.');
const chosenSteps = values.steps?.split(',').map((id) => parseCount('steps', id, 0));
const mix = { with: namesIn('with'), without: namesIn('without') };

const hasPassed = seeds.isReplay ? await replay() : await sweep();
process.exitCode = hasPassed ? 0 : 1;

async function replay(): Promise<boolean> {
  const { settings, steps: all } = planOf(seeds.first, mix);
  let steps: Plan['steps'] = all.filter(({ id }) => chosenSteps?.includes(id) ?? true);
  let result = await play({ settings, steps });
  const [problem] = result.problems;
  if (values.shrink && problem !== undefined) {
    steps = await shrink(steps, async (fewer) => {
      const shorter = await play({ settings, steps: fewer });
      const fails = shorter.problems.some(({ kind }) => kind === problem.kind);
      if (fails) result = shorter;
      return fails;
    });
    console.log(`Replay this with --steps ${steps.map(({ id }) => id).join()}`);
  }
  console.log(storyOf({ settings, steps }, result));
  return problem === undefined;
}

async function sweep(): Promise<boolean> {
  const totals = { seeds: 0, failed: 0 };
  const reached: Situation[] = [];
  const unreached = new Set(Object.entries(coverage).flatMap(([method, by]) => (typeof by === 'string' ? method : [])));
  for (let seed = seeds.first; seed <= seeds.last && !(values.bail && totals.failed > 0); seed++) {
    const plan = planOf(seed, mix);
    const result = await play(plan);
    if (result.problems.length > 0) reportFailure(plan, result);
    for (const method of result.succeededMethods) unreached.delete(method);
    totals.seeds += 1;
    totals.failed += Number(result.problems.length > 0);
    reached.push(...result.situations);
  }
  const { user, system } = process.cpuUsage();
  console.log(`${totals.failed} of ${totals.seeds} seeds failed, in ${Math.round((user + system) / 1e6)} CPU seconds.`);
  if (totals.failed > 0) console.log(`Their traces are in ${traceFolder}.`);
  for (const situation of situations)
    console.log(`${reached.filter((each) => each === situation).length} had ${situation}.`);
  if (unreached.size > 0) console.log(`These methods never succeeded: ${[...unreached].join(', ')}.`);
  return totals.failed === 0;
}

function reportFailure(plan: Plan, result: RunResult): void {
  const { seed } = plan.settings;
  const onePerKind = new Map(result.problems.map(({ kind, detail }) => [kind, detail]));
  for (const [kind, detail] of onePerKind) console.log(`seed ${seed} | ${kind} | ${detail}`);
  mkdirSync(traceFolder, { recursive: true });
  writeFileSync(`${traceFolder}/${seed}.txt`, `${storyOf(plan, result)}\n`);
}

function storyOf({ settings }: Plan, { trace, problems }: RunResult): string {
  return [JSON.stringify(settings), ...trace, ...problems.map(({ kind, detail }) => `${kind}: ${detail}`)].join('\n');
}

function namesIn(option: 'with' | 'without'): (Feature | Fault)[] {
  const known = Object.keys({ ...features, ...faults }) as (Feature | Fault)[];
  return values[option]?.split(',').map((name) => parseChoice(option, name, known)) ?? [];
}
