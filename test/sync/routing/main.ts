/** Runs the drafts property test over many seeds, and prints the counts. A replay also prints the texts. */
import { messageOf } from '../../../src/rpc/errors.ts';
import { readCommandLine } from '../../fuzz/command-line.ts';
import { kinds, maxDuplicateRate, runDay } from './support/office-day.ts';

const { seeds } = readCommandLine('1..1000', {});
const counts = new Map(kinds.map((kind) => [kind, { seeds: 0, failed: 0, words: 0, repeated: 0, torn: 0 }]));
for (let seed = seeds.first; seed <= seeds.last; seed += 1) {
  const kind = kinds[seed % kinds.length]!;
  const count = counts.get(kind)!;
  count.seeds += 1;
  try {
    const { words, repeated, torn, texts } = runDay(seed);
    count.words += words;
    count.repeated += repeated;
    count.torn += torn;
    if (kind !== 'wild' && repeated > 0) console.log(`seed ${seed}: ${repeated} repeated`);
    if (seeds.isReplay) console.log(texts.join('\n---\n'));
  } catch (error) {
    count.failed += 1;
    console.log(`seed ${seed}:`, seeds.isReplay ? error : messageOf(error).split('\n')[0]);
  }
}
console.table(Object.fromEntries(counts));
console.log(`${(process.cpuUsage().user / 1_000 / seeds.count).toFixed(1)} ms of CPU time for each seed`);
const rough = counts.get('rough')!;
const isTooOften = seeds.count > 1 && rough.repeated > maxDuplicateRate * rough.words;
if (isTooOften || [...counts.values()].some(({ failed }) => failed > 0)) process.exitCode = 1;
