/**
 * `npm run crash [-- --kills N --seed S]`: kills real members at random times, and checks that they still have every
 * acknowledged edit. Exits with status 1 and prints the seed if a check fails.
 */
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { buildIfNeeded } from '../../../build/build.ts';
import { run } from '../../../build/project.ts';
import { inOwnNetwork, requireOwnNetwork } from '../../support/namespace.ts';
import { killAtRandom } from './kill-run.ts';

/** A run with this many kills must have hit each situation at least once. */
const manyKills = 300;
/** Set for the process that runs inside the namespace. */
const insideKey = 'RAFTPAD_CRASH_INSIDE';

const { values } = parseArgs({
  options: { kills: { type: 'string', default: '500' }, seed: { type: 'string', default: String(Date.now() % 1e6) } },
});
const kills = Number(values.kills);
const seed = Number(values.seed);
if (!Number.isSafeInteger(kills) || kills < 1 || !Number.isSafeInteger(seed)) {
  console.error('Usage: npm run crash -- [--kills N] [--seed S]');
  process.exit(64);
}

if (process.env[insideKey] === undefined) {
  await buildIfNeeded(['member']);
  const itself = [process.execPath, fileURLToPath(import.meta.url), '--kills', values.kills, '--seed', values.seed];
  const [program = '', ...args] = inOwnNetwork(itself);
  process.exitCode = await run(program, args, { env: { ...process.env, [insideKey]: '1' } });
} else {
  requireOwnNetwork();
  console.log(`seed ${seed}, ${kills} kills`);
  const startedAtMs = performance.now();
  try {
    const statistics = await killAtRandom({ kills, seed, log: console.log });
    for (const line of statistics.lines()) console.log(line);
    console.log(`${((performance.now() - startedAtMs) / 1000).toFixed(0)} s`);
    const missing = statistics.missing();
    if (kills >= manyKills && missing.length > 0) throw new Error(`seed ${seed} never hit: ${missing.join('; ')}`);
  } catch (error) {
    console.error(error);
    process.exit(1);
  }
}
