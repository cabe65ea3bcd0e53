/**
 * Simulates the Raft core over many seeds, and reports any violated guarantee. Exits with 1 if a seed fails, or 2 if
 * the run could not finish.
 */
import { ScriptError } from '../../build/project.ts';
import { largeCluster } from '../../src/simulation/shared/settings.ts';
import { Trace } from '../../src/simulation/shared/trace.ts';
import { parseChoice, parseCount, readCommandLine } from '../fuzz/command-line.ts';
import { loadCore } from './load-core.ts';
import { runSeeds, WorkerFailed } from './pool.ts';
import { replay } from './replay.ts';
import { shrink } from './shrink.ts';
import { defaultOptions, simulate } from './simulation.ts';
import type { VoteRule } from '../../src/raft/types.ts';
import type { CoreModule } from '../../src/simulation/shared/core-module.ts';
import type { SimulationOptions } from './simulation.ts';

/** The number of trace lines that are printed for a failure. */
const shownLines = 40;

const { seeds, values } = readCommandLine('1..1000', {
  members: {
    type: 'string',
    help: `the cluster size, up to 40 (default: 3..7, and 10..40 for every ${defaultOptions.largeEvery}th seed)`,
  },
  steps: { type: 'string', help: 'the length of each run' },
  workers: { type: 'string', default: '2', help: 'the number of threads' },
  core: { type: 'string', help: 'the URL of another Raft core to test' },
  votes: { type: 'string', help: 'keep or shrink (default: both, or shrink in a replay)' },
  extensions: { type: 'string', help: 'on, or off for Raft as in the paper (default: both, or on in a replay)' },
  shrink: { type: 'boolean', help: 'reduce a replay to the actions that reproduce its failure' },
  json: { type: 'boolean', help: 'print the results for a range as JSON' },
});

const variants = readVariants(readRules(values.votes), values.extensions);
const options: SimulationOptions = { ...readOptions(values.members, values.steps), ...variants[0] };
if (values.shrink && !seeds.isReplay) throw new ScriptError('--shrink needs a single seed, such as --seeds 17.');
process.exitCode = seeds.isReplay ? await replaySeed(seeds.first) : await runAll().catch(reportWorkerFailure);

async function runAll(): Promise<number> {
  const startedMs = performance.now();
  const result = await runSeeds({
    from: seeds.first,
    count: seeds.count,
    options,
    variants,
    workers: parseCount('workers', values.workers),
    ...(values.core === undefined ? {} : { coreUrl: values.core }),
    onProgress: showProgress(seeds.count),
  });
  const { failures, coverage } = result;
  const eventsPerSecond = Math.round(result.eventsPerSecond);
  if (values.json) {
    const listed = failures.map(({ seed, votes, hasExtensions, invariant }) => ({
      seed,
      votes,
      hasExtensions,
      invariant,
    }));
    print(JSON.stringify({ seeds: result.seeds, failures: listed, eventsPerSecond, coverage: coverage.counts }));
    return failures.length === 0 ? 0 : 1;
  }
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(1);
  print(`${result.seeds} seeds (${seeds.first} to ${seeds.last}), ${result.events} events in ${seconds} s`);
  print(`${eventsPerSecond} events per second on one core`);
  print('\nCovered:');
  for (const [name, times] of Object.entries(coverage.counts)) print(`  ${String(times).padStart(10)}  ${name}`);
  const missing = coverage.missing();
  if (missing.length > 0) print(`\nNOT covered by these seeds: ${missing.join(', ')}`);
  const [first] = failures;
  if (first === undefined) {
    print('\nNo failure.');
    return 0;
  }
  print(`\n${failures.length} seeds failed:`);
  for (const { seed, votes, hasExtensions, invariant, description } of failures.slice(0, 20))
    print(`  seed ${seed} (--votes ${votes}${hasExtensions ? '' : ' --extensions off'}): ${invariant}: ${description}`);
  explain(await loadCore(values.core), first.seed, {
    ...options,
    votes: first.votes,
    hasExtensions: first.hasExtensions,
  });
  return 1;
}

async function replaySeed(seed: number): Promise<number> {
  const core = await loadCore(values.core);
  if (values.shrink) return explain(core, seed, options);
  const { text, failure } = replay(core, seed, options);
  process.stdout.write(text);
  return failure === null ? 0 : 1;
}

/** Shrinks a failing seed's run, and prints the remaining actions and the end of the trace. */
function explain(core: CoreModule, seed: number, options: SimulationOptions): number {
  const failed = simulate(core, seed, options);
  if (failed.failure === null) {
    print(`Seed ${seed} does not fail.`);
    return 0;
  }
  const shrunk = shrink(core, failed, options);
  const { actions } = shrunk.faultPhase;
  const trace = new Trace();
  simulate(core, seed, options, { faultPhase: shrunk.faultPhase, trace });
  print(
    `\nSeed ${seed}, shortened from ${failed.faultPhase.actions.length} to ${actions.length} actions, ` +
      `and from ${failed.events} to ${shrunk.events} events. The remaining actions:`,
  );
  for (const { atMs, action } of actions) print(`${atMs.toFixed(3).padStart(11)}  ${JSON.stringify(action)}`);
  print(`\nThe last ${shownLines} lines of the trace (complete trace of the original run: --seeds ${seed}):`);
  print(trace.lines.slice(-shownLines).join('\n'));
  return 1;
}

/** Writes to stderr, so that stdout contains only results. Without a terminal, one line every 10 seconds. */
function showProgress(seeds: number): (done: number, failures: number) => void {
  const { isTTY } = process.stderr;
  let shownAtMs = performance.now();
  return (done, failures) => {
    const now = performance.now();
    if (done < seeds && now - shownAtMs < (isTTY ? 200 : 10_000)) return;
    shownAtMs = now;
    const text = `${done} of ${seeds} seeds, ${failures} failures`;
    process.stderr.write(isTTY ? `\r${text} ${done < seeds ? '' : '\n'}` : `${text}\n`);
  };
}

function reportWorkerFailure(error: unknown): number {
  if (!(error instanceof WorkerFailed)) throw error;
  process.stderr.write(`\n${error.message}\nThe run ended without a result.\n`);
  return 2;
}

function readOptions(members: string | undefined, stepsText: string | undefined): SimulationOptions {
  const steps = stepsText === undefined ? defaultOptions.steps : parseCount('steps', stepsText, 0);
  if (members === undefined) return { ...defaultOptions, steps };
  const [min = 0, max = min] = members.split('..').map((part) => parseCount('members', part));
  if (max > largeCluster.maxMembers || max < min)
    throw new ScriptError(`--members expects a number from 1 to ${largeCluster.maxMembers}, or a range such as 3..7.`);
  return { minMembers: min, maxMembers: max, steps };
}

function readRules(votes: string | undefined): readonly [VoteRule, ...VoteRule[]] {
  if (votes === undefined) return ['shrink', 'keep'];
  return [parseChoice('votes', votes, ['keep', 'shrink'])];
}

function readVariants(
  rules: readonly [VoteRule, ...VoteRule[]],
  extensions: string | undefined,
): readonly Partial<SimulationOptions>[] {
  if (extensions === undefined) return [...readVariants(rules, 'on'), ...readVariants([rules[0]], 'off')];
  const hasExtensions = parseChoice('extensions', extensions, ['on', 'off']) === 'on';
  return rules.map((votes) => ({ votes, hasExtensions }));
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
