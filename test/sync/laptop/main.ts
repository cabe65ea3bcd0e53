/**
 * Runs the drafts property test over many seeds, and prints the counts. With a single seed, also prints the texts.
 *
 *     node test/sync/laptop/main.ts [FIRST_SEED] [LAST_SEED]
 */
import { messageOf } from '../../../src/member/errors.ts';
import { kinds, maxRepeatedShare, runDay } from './support/office-day.ts';

const [first = 1, last = process.argv.length > 2 ? first : 1_000] = process.argv.slice(2).map(Number);
const counts = new Map(kinds.map((kind) => [kind, { seeds: 0, failed: 0, words: 0, repeated: 0, torn: 0 }]));
for (let seed = first; seed <= last; seed += 1) {
  const kind = kinds[seed % kinds.length]!;
  const count = counts.get(kind)!;
  count.seeds += 1;
  try {
    const { words, repeated, torn, texts } = runDay(seed);
    count.words += words;
    count.repeated += repeated;
    count.torn += torn;
    if (kind !== 'wild' && repeated > 0) console.log(`seed ${seed}: ${repeated} repeated`);
    if (first === last) console.log(texts.join('\n---\n'));
  } catch (error) {
    count.failed += 1;
    console.log(`seed ${seed}:`, first === last ? error : messageOf(error).split('\n')[0]);
  }
}
console.table(Object.fromEntries(counts));
console.log(`${(process.cpuUsage().user / 1_000 / (last - first + 1)).toFixed(1)} ms of processor time for each seed`);
const rough = counts.get('rough')!;
const isTooOften = first !== last && rough.repeated > maxRepeatedShare * rough.words;
if (isTooOften || [...counts.values()].some(({ failed }) => failed > 0)) process.exitCode = 1;
