/**
 * `npm run mutate`: plants one bug at a time, and checks that it is caught. The simulation looks for bugs in the core and
 * the swarm for bugs in the member, seed by seed. A regression names the tests that should fail.
 */
import { allMutations } from '../../src/simulation/mutations/all.ts';
import type { Mutation } from '../../src/simulation/mutations/mutation.ts';
import { parseChoice, parseCount, readCommandLine } from '../fuzz/command-line.ts';
import { mutatedCore } from '../simulation/mutated-core.ts';
import { runSeeds } from '../simulation/pool.ts';
import { defaultOptions } from '../simulation/simulation.ts';
import { detectMemberMutation, type MutationDetection } from '../virtual/swarm/mutations/hunt.ts';
import { memberMutations, type MemberMutation } from '../virtual/swarm/mutations/member-mutations.ts';
import { ProjectSnapshot } from './project-snapshot.ts';
import { RegressionJudge } from './regression-judge.ts';
import { regressions, regressionsByArea } from './regressions/all.ts';
import type { Regression } from './regressions/regression.ts';

type Bug = Mutation | MemberMutation | Regression;

interface Outcome {
  readonly isCaught: boolean;
  /** How many seeds it took, if the search uses any. */
  readonly seeds: string;
  readonly summary: string;
  readonly details?: string | undefined;
}

const suites: Record<string, readonly Bug[]> = {
  core: allMutations,
  member: memberMutations,
  regressions,
  ...regressionsByArea,
  all: [...allMutations, ...memberMutations, ...regressions],
};
const { seeds, values } = readCommandLine('1..4000', {
  workers: { type: 'string', default: '2', help: 'how many bugs to test at once' },
  suite: { type: 'string', default: 'all', help: Object.keys(suites).join(', ') },
  only: { type: 'string', multiple: true, help: 'only the bugs whose name contains this text; can be repeated' },
});
const suite = suites[parseChoice('suite', values.suite, Object.keys(suites))]!;
const workers = parseCount('workers', values.workers);
const waiting = suite.filter(({ name }) => values.only?.some((part) => name.includes(part)) ?? true);
const total = waiting.length;
await using snapshot = new ProjectSnapshot();
const judge = new RegressionJudge(snapshot);
let foundCount = 0;

console.log('  seeds       time  caught by                    bug');
await Promise.all(Array.from({ length: workers }, work));
console.log(`\n${foundCount} of ${total} bugs found.`);
process.exitCode = foundCount === total ? 0 : 1;

async function work(): Promise<void> {
  for (let bug = waiting.shift(); bug !== undefined; bug = waiting.shift()) {
    const startedMs = performance.now();
    const { isCaught, seeds, summary, details } = await ('commit' in bug ? runNamedTests(bug) : searchSeeds(bug));
    const seconds = `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
    if (isCaught) foundCount += 1;
    console.log(`${seeds.padStart(7)} ${seconds.padStart(10)}  ${summary.padEnd(27)}  ${bug.name}`);
    if (details !== undefined) console.log(details.replace(/^/gm, ' '.repeat(22)));
  }
}

async function runNamedTests(regression: Regression): Promise<Outcome> {
  const { type, details } = await judge.verdictOn(regression);
  const summary = { caught: 'a named test', survived: 'NOT FOUND', inconclusive: 'INCONCLUSIVE' }[type];
  return { isCaught: type === 'caught', seeds: '', summary, details };
}

async function searchSeeds(bug: Mutation | MemberMutation): Promise<Outcome> {
  const found = await ('foundBy' in bug ? detectMemberMutation(bug, seeds.first, seeds.last) : huntInCore(bug));
  return found === undefined
    ? { isCaught: false, seeds: `> ${seeds.count}`, summary: 'NOT FOUND' }
    : { isCaught: true, seeds: String(found.seed - seeds.first + 1), summary: found.invariant };
}

async function huntInCore(mutation: Mutation): Promise<MutationDetection | undefined> {
  await using core = await mutatedCore(mutation);
  const { failures } = await runSeeds({
    from: seeds.first,
    count: seeds.count,
    options: defaultOptions,
    variants: [{ votes: mutation.votes ?? 'shrink' }],
    workers: 1,
    coreUrl: core.url,
    stopAtFailure: true,
  });
  return failures[0];
}
