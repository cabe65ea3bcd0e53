/** `npm run mutate`: runs the simulation with one deliberate bug in the core at a time, until the bug is found. */
import { parseArgs } from 'node:util';
import { allMutations } from '../../src/simulation/mutations/all.ts';
import { mutatedCore } from './mutated-core.ts';
import { runSeeds } from './pool.ts';
import { defaultOptions } from './simulation.ts';
import type { Mutation } from '../../src/simulation/mutations/mutation.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '4000' },
    from: { type: 'string', default: '1' },
    workers: { type: 'string', default: '2' },
    only: { type: 'string', multiple: true },
  },
});
const from = Number(values.from);
const count = Number(values.seeds);
const waiting = allMutations.filter(({ name }) => values.only?.some((part) => name.includes(part)) ?? true);
const total = waiting.length;
let foundCount = 0;
process.stdout.write(`  seeds       time  broken guarantee             bug\n`);
await Promise.all(Array.from({ length: Number(values.workers) }, work));
process.stdout.write(`\n${foundCount} of ${total} bugs found within ${count} seeds each.\n`);
process.exitCode = foundCount === total ? 0 : 1;

async function work(): Promise<void> {
  for (let mutation = waiting.shift(); mutation !== undefined; mutation = waiting.shift()) await test(mutation);
}

async function test(mutation: Mutation): Promise<void> {
  await using core = await mutatedCore(mutation);
  const startedMs = performance.now();
  const { failures } = await runSeeds({
    from,
    count,
    options: defaultOptions,
    variants: [{ votes: mutation.votes ?? 'shrink' }],
    workers: 1,
    coreUrl: core.url,
    stopAtFailure: true,
  });
  const seconds = `${((performance.now() - startedMs) / 1000).toFixed(1)} s`;
  const [failure] = failures;
  if (failure !== undefined) foundCount += 1;
  const seeds = failure === undefined ? `> ${count}` : String(failure.seed - from + 1);
  const invariant = failure?.invariant ?? 'NOT FOUND';
  process.stdout.write(`${seeds.padStart(7)} ${seconds.padStart(10)}  ${invariant.padEnd(27)}  ${mutation.name}\n`);
}
