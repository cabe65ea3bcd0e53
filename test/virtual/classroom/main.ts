/**
 * Simulates a class on slow laptops or congested Wi-Fi, and prints a line for each run. The seed also determines the
 * language, the layout and whether the live view is open.
 */
import { parseChoice, parseCount, readCommandLine } from '../../fuzz/command-line.ts';
import { cuts, loads, overloads } from './loads.ts';
import { playClass, type ClassRun } from './play-class.ts';

const { seeds, values } = readCommandLine('1..3', {
  laptops: { type: 'string', default: '3', help: 'the size of the class' },
  loads: { type: 'string', default: 'overloads', help: 'overloads, cuts, or a comma-separated list of loads' },
  seconds: { type: 'string', default: '16', help: 'how long each load lasts' },
  text: { type: 'boolean', help: 'print any text that is not exact' },
});
const groups: Partial<Record<string, string[]>> = { overloads: Object.keys(overloads), cuts: Object.keys(cuts) };
const loadNames = Object.keys(loads) as ClassRun['load'][];
const chosen = (groups[values.loads] ?? values.loads.split(',')).map((name) => parseChoice('loads', name, loadNames));
const longestRecoveryMs = 5_000;

for (const load of chosen)
  for (let seed = seeds.first; seed <= seeds.last; seed++) {
    const run: ClassRun = {
      laptops: parseCount('laptops', values.laptops),
      load,
      seed,
      language: seed % 3 === 0 ? 'Chinese' : 'English',
      layout: seed % 4 === 2 ? 'lines' : 'paragraph',
      isWatched: load in overloads && seed % 3 === 1,
      loadMs: 1_000 * parseCount('seconds', values.seconds),
    };
    const { text, wanted, isMarked, ...figures } = await playClass(run);
    const isExact = text === wanted;
    const holds = load in cuts ? isExact || isMarked : isExact && figures.recoveryMs <= longestRecoveryMs;
    if (!holds) process.exitCode = 1;
    const verdict = isExact ? (isMarked ? 'exact, but marked' : 'exact') : isMarked ? 'marked' : 'wrong';
    console.log(`${holds ? 'passed' : 'FAILED'}: ${load}, seed ${seed}: ${verdict} ${JSON.stringify(figures)}`);
    if (values.text && !isExact) console.log(`${text}instead of\n${wanted}`);
  }
