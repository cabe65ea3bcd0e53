/**
 * Plays a class on slow laptops or a crowded radio, and prints a line for each run. The seed also chooses language, layout and live view.
 *
 *     npm run classroom -- [--laptops 3] [--loads overloads|cuts|NAME,NAME] [--first 1] [--seeds 3] [--seconds 16] [--text]
 */
import { parseArgs } from 'node:util';
import { cuts, loads, overloads } from './loads.ts';
import { playClass, type ClassRun } from './play-class.ts';

const { values } = parseArgs({
  options: {
    laptops: { type: 'string', default: '3' },
    loads: { type: 'string', default: 'overloads' },
    first: { type: 'string', default: '1' },
    seeds: { type: 'string', default: '3' },
    seconds: { type: 'string', default: '16' },
    text: { type: 'boolean', default: false },
  },
});
const groups: Partial<Record<string, string[]>> = { overloads: Object.keys(overloads), cuts: Object.keys(cuts) };
const chosen = (groups[values.loads] ?? values.loads.split(',')) as ClassRun['load'][];
if (!chosen.every((load) => load in loads)) throw new Error(`The loads are: ${Object.keys(loads).join(', ')}`);
const longestRecoveryMs = 5_000;

for (const load of chosen)
  for (let seed = Number(values.first); seed < Number(values.first) + Number(values.seeds); seed++) {
    const run: ClassRun = {
      laptops: Number(values.laptops),
      load,
      seed,
      language: seed % 3 === 0 ? 'Chinese' : 'English',
      layout: seed % 4 === 2 ? 'lines' : 'paragraph',
      isWatched: load in overloads && seed % 3 === 1,
      loadMs: 1_000 * Number(values.seconds),
    };
    const { text, wanted, isMarked, ...figures } = await playClass(run);
    const isExact = text === wanted;
    const holds = load in cuts ? isExact || isMarked : isExact && figures.recoveryMs <= longestRecoveryMs;
    if (!holds) process.exitCode = 1;
    const verdict = isExact ? (isMarked ? 'exact, but marked' : 'exact') : isMarked ? 'marked' : 'wrong';
    console.log(`${holds ? 'passed' : 'FAILED'}: ${load}, seed ${seed}: ${verdict} ${JSON.stringify(figures)}`);
    if (values.text && !isExact) console.log(`${text}instead of\n${wanted}`);
  }
