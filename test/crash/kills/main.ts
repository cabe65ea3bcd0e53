/** Kills real members at random times, and checks that they still have every acknowledged edit. */
import { fileURLToPath } from 'node:url';
import { buildIfNeeded } from '../../../build/build.ts';
import { run } from '../../../build/project.ts';
import { parseCount, readCommandLine } from '../../fuzz/command-line.ts';
import { inNetworkNamespace, requireIsolatedNetwork } from '../../support/namespace.ts';
import { killAtRandom } from './kill-run.ts';

/** A run with this many kills must have hit each situation at least once. */
const manyKills = 300;
/** Set for the process that runs inside the namespace. */
const insideKey = 'RAFTPAD_CRASH_INSIDE';

const { seeds, values } = readCommandLine(String(Date.now() % 1_000_000), {
  kills: { type: 'string', default: '500', help: 'the number of kills for each seed' },
});
const kills = parseCount('kills', values.kills);

if (process.env[insideKey] === undefined) {
  await buildIfNeeded(['member']);
  const itself = [process.execPath, fileURLToPath(import.meta.url), ...process.argv.slice(2)];
  const [program = '', ...args] = inNetworkNamespace(itself);
  process.exitCode = await run(program, args, { env: { ...process.env, [insideKey]: '1' } });
} else {
  requireIsolatedNetwork();
  for (let seed = seeds.first; seed <= seeds.last; seed++) await runSeed(seed);
}

async function runSeed(seed: number): Promise<void> {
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
