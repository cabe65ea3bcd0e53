/** `npm run simulate`: runs many seeds, and reports broken guarantees of Raft. */
import { parseArgs } from 'node:util';
import { largeCluster } from '../../src/simulation/shared/settings.ts';
import { Trace } from '../../src/simulation/shared/trace.ts';
import { loadCore } from './load-core.ts';
import { runSeeds, WorkerFailed } from './pool.ts';
import { replay } from './replay.ts';
import { shrink } from './shrink.ts';
import { defaultOptions, simulate } from './simulation.ts';
import type { VoteRule } from '../../src/raft/types.ts';
import type { CoreModule } from '../../src/simulation/shared/core-module.ts';
import type { SimulationOptions } from './simulation.ts';

const usage = `npm run simulate -- [--seeds 1000] [--from N] [--members 3..7] [--steps N] [--workers 2] [--json]
npm run simulate -- --replay SEED [--shrink]    prints the complete trace of one seed
--members: the size of each cluster, up to 40. Default: 3..7, and 10..40 for every ${defaultOptions.largeEvery}th seed.
--votes keep|shrink: the rule for votes. Default: each seed runs with both, and a replay with shrink.
--extensions on|off: off runs Raft as in the paper. Default: each seed also runs once without them, and a replay with them.
Exit status: 0 no failure, 1 at least one failure, 2 the run did not finish.
`;
/** The number of trace lines that are printed for a failure. */
const shownLines = 40;

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1000' },
    from: { type: 'string', default: '1' },
    members: { type: 'string' },
    steps: { type: 'string' },
    workers: { type: 'string', default: '2' },
    core: { type: 'string' },
    votes: { type: 'string' },
    extensions: { type: 'string' },
    replay: { type: 'string' },
    shrink: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

const variants = readVariants(readRules(values.votes), values.extensions);
const options: SimulationOptions = { ...readOptions(values.members, values.steps), ...variants[0] };
if (values.help) process.stdout.write(usage);
else if (values.replay !== undefined)
  process.exitCode = await replaySeed(readCount('replay', values.replay), values.shrink);
else process.exitCode = await runAll().catch(reportWorkerFailure);

async function runAll(): Promise<number> {
  const seeds = readCount('seeds', values.seeds);
  const from = readCount('from', values.from);
  const startedMs = performance.now();
  const result = await runSeeds({
    from,
    count: seeds,
    options,
    variants,
    workers: Math.max(1, readCount('workers', values.workers)),
    ...(values.core === undefined ? {} : { coreUrl: values.core }),
    onProgress: showProgress(seeds),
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
  print(`${result.seeds} seeds (${from} to ${from + seeds - 1}), ${result.events} events in ${seconds} s`);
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

async function replaySeed(seed: number, isShrunk: boolean): Promise<number> {
  const core = await loadCore(values.core);
  if (isShrunk) return explain(core, seed, options);
  const { text, failure } = replay(core, seed, options);
  process.stdout.write(text);
  return failure === null ? 0 : 1;
}

/** Shortens the run of a failed seed, and prints the remaining actions and the end of the trace. */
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
  print(`\nThe last ${shownLines} lines of the trace (complete trace of the original run: --replay ${seed}):`);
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
  const steps = stepsText === undefined ? defaultOptions.steps : readCount('steps', stepsText);
  if (members === undefined) return { ...defaultOptions, steps };
  const [min = 0, max = min] = members.split('..').map((part) => readCount('members', part));
  if (min < 1 || max > largeCluster.maxMembers || max < min)
    throw new Error(`--members expects a number from 1 to ${largeCluster.maxMembers}, or a range such as 3..7.`);
  return { minMembers: min, maxMembers: max, steps };
}

function readRules(votes: string | undefined): readonly [VoteRule, ...VoteRule[]] {
  if (votes === undefined) return ['shrink', 'keep'];
  if (votes !== 'keep' && votes !== 'shrink') throw new Error(`--votes expects keep or shrink, not “${votes}”.`);
  return [votes];
}

function readVariants(
  rules: readonly [VoteRule, ...VoteRule[]],
  extensions: string | undefined,
): readonly Partial<SimulationOptions>[] {
  if (extensions === undefined) return [...readVariants(rules, 'on'), ...readVariants([rules[0]], 'off')];
  if (extensions !== 'on' && extensions !== 'off')
    throw new Error(`--extensions expects on or off, not “${extensions}”.`);
  return rules.map((votes) => ({ votes, hasExtensions: extensions === 'on' }));
}

function readCount(name: string, text: string): number {
  const value = Number(text);
  if (text === '' || !Number.isSafeInteger(value) || value < 0)
    throw new Error(`--${name} expects an integer, not “${text}”.`);
  return value;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
