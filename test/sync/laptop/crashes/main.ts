/** `node test/sync/laptop/crashes/main.ts FIRST LAST` plays these seeds, and counts the runs with each outcome. */
import { playCrashes } from './crash-run.ts';

const [first = 1, last = first] = process.argv.slice(2).map(Number);
const counts = { lost: 0, doubled: 0, found: 0 };
const shownOfEach = 5;

for (let seed = first; seed <= last; seed += 1) {
  const outcome = playCrashes(seed);
  for (const kind of ['lost', 'doubled', 'found'] as const)
    if (outcome[kind].length > 0 && ++counts[kind] <= shownOfEach)
      console.log(`seed ${seed}, ${kind}: ${JSON.stringify(outcome)}`);
}
console.log(`${last - first + 1} runs: ${JSON.stringify(counts)}`);
process.exitCode = counts.lost > 0 ? 1 : 0;
