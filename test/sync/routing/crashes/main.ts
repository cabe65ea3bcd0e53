/** Injects crashes and power cuts into edits, and counts the runs with each outcome. */
import { readCommandLine } from '../../../fuzz/command-line.ts';
import { playCrashes } from './crash-run.ts';

const { seeds } = readCommandLine('1..1000', {});
const counts = { lost: 0, doubled: 0, found: 0 };
const shownOfEach = 5;

for (let seed = seeds.first; seed <= seeds.last; seed += 1) {
  const outcome = playCrashes(seed);
  for (const kind of ['lost', 'doubled', 'found'] as const)
    if (outcome[kind].length > 0 && ++counts[kind] <= shownOfEach)
      console.log(`seed ${seed}, ${kind}: ${JSON.stringify(outcome)}`);
}
console.log(`${seeds.count} runs: ${JSON.stringify(counts)}`);
process.exitCode = counts.lost > 0 ? 1 : 0;
