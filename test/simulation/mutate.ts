/** `npm run mutate`: plants one bug at a time, and runs seeds until it is found: by the simulation in the core, or by the swarm elsewhere. */
import { allMutations } from '../../src/simulation/mutations/all.ts';
import { parseCount, readCommandLine } from '../fuzz/command-line.ts';
import { detectMemberMutation, type MutationDetection } from '../virtual/swarm/mutations/hunt.ts';
import { memberMutations, type MemberMutation } from '../virtual/swarm/mutations/member-mutations.ts';
import { mutatedCore } from './mutated-core.ts';
import { runSeeds } from './pool.ts';
import { defaultOptions } from './simulation.ts';
import type { Mutation } from '../../src/simulation/mutations/mutation.ts';

const { seeds, values } = readCommandLine('1..4000', {
  workers: { type: 'string', default: '2', help: 'how many bugs to test at once' },
  suite: { type: 'string', default: 'all', help: 'core, member or all' },
  only: { type: 'string', multiple: true, help: 'only the bugs whose name contains this text; can be repeated' },
});
const { first: from, last, count } = seeds;
const suites = new Map<string, readonly Mutation[]>([
  ['core', allMutations],
  ['member', memberMutations],
  ['all', [...allMutations, ...memberMutations]],
]);
const suite = suites.get(values.suite);
if (suite === undefined) throw new Error('--suite must be core, member or all.');
const waiting = suite.filter(({ name }) => values.only?.some((part) => name.includes(part)) ?? true);
const total = waiting.length;
let foundCount = 0;
process.stdout.write(`  seeds       time  broken guarantee             bug\n`);
await Promise.all(Array.from({ length: parseCount('workers', values.workers) }, work));
process.stdout.write(`\n${foundCount} of ${total} bugs found within ${count} seeds each.\n`);
process.exitCode = foundCount === total ? 0 : 1;

async function work(): Promise<void> {
  for (let mutation = waiting.shift(); mutation !== undefined; mutation = waiting.shift()) await test(mutation);
}

async function test(mutation: Mutation | MemberMutation): Promise<void> {
  const startedMs = performance.now();
  const failure = await ('foundBy' in mutation ? detectMemberMutation(mutation, from, last) : huntInCore(mutation));
  const seconds = `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
  if (failure !== undefined) foundCount += 1;
  const seeds = failure === undefined ? `> ${count}` : String(failure.seed - from + 1);
  const invariant = failure?.invariant ?? 'NOT FOUND';
  process.stdout.write(`${seeds.padStart(7)} ${seconds.padStart(10)}  ${invariant.padEnd(27)}  ${mutation.name}\n`);
}

async function huntInCore(mutation: Mutation): Promise<MutationDetection | undefined> {
  await using core = await mutatedCore(mutation);
  const { failures } = await runSeeds({
    from,
    count,
    options: defaultOptions,
    variants: [{ votes: mutation.votes ?? 'shrink' }],
    workers: 1,
    coreUrl: core.url,
    stopAtFailure: true,
  });
  return failures[0];
}
