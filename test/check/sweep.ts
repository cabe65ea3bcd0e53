/**
 * The thorough test of `raftpad check`, of which `verdicts.test.ts` runs a sample. Every planted mistake must be caught
 * with every seed, and correct programs must always pass.
 */
import { checkStages } from '../../src/api/checked-run/checked-run.ts';
import { playScenes } from '../../src/check/scenes/play-scenes.ts';
import { playRuns, defaultRuns } from '../../src/check/search/play-runs.ts';
import { parseChoice, parseCount, readCommandLine } from '../fuzz/command-line.ts';
import { seededRandom } from '../support/seeded-random.ts';
import { firstFailure, modelProgram } from './support/model-program.ts';
import {
  correctPrograms,
  drawStyles,
  mistakes,
  stageOf,
  stylesOf,
  type Mistake,
  type Style,
} from './support/variations.ts';

const runsOfProgram = 50;

const { seeds, values } = readCommandLine('1..20', {
  runs: { type: 'string', default: '10000', help: 'the total number of runs for correct programs' },
  stage: { type: 'string', multiple: true, help: 'only this stage; can be repeated' },
});
const stages = values.stage?.map((stage) => parseChoice('stage', stage, checkStages)) ?? checkStages;
const runs = parseCount('runs', values.runs, 0);

await seekMistakes();
await seekFalseAlarms(runs);

async function seekMistakes(): Promise<void> {
  const planted = (Object.keys(mistakes) as Mistake[]).filter((mistake) => stages.includes(stageOf(mistake)));
  const counts = { found: 0, missed: 0, 'with another rule': 0 };
  for (const mistake of planted) {
    const stage = stageOf(mistake);
    const program = modelProgram([mistake, ...stylesOf(mistake)]);
    // The scenes are the same with every seed.
    const failedScene = await firstFailure(playScenes(program, stage));
    for (let seed = seeds.first; seed <= seeds.last; seed += 1) {
      const failed = failedScene ?? (await firstFailure(playRuns(program, { stage, seed, runs: defaultRuns[stage] })));
      counts[failed === null ? 'missed' : 'found'] += 1;
      if (failed?.breach?.rule === mistakes[mistake].rule) continue;
      if (failed === null) process.exitCode = 1;
      else counts['with another rule'] += 1;
      console.log(
        `${mistake}, seed ${seed}:`,
        failed === null ? 'MISSED' : JSON.stringify(failed.breach ?? failed.damage),
      );
    }
  }
  console.log(`${planted.length} mistakes with ${seeds.count} seeds:`, counts);
}

/** Takes the named programs first, and then random mixes of their styles. Each program also plays all scenes. */
async function seekFalseAlarms(wantedRuns: number): Promise<void> {
  const counts = { programs: 0, runs: 0, alarms: 0 };
  const reads = { 'through the log': 0, 'by ReadIndex': 0, 'in batches': 0 };
  for (let seed = seeds.first; counts.runs < wantedRuns; seed += 1) {
    const styles = Object.values(correctPrograms)[seed - 1] ?? drawStyles(seededRandom(seed));
    counts.programs += 1;
    for (const stage of stages) {
      const program = modelProgram(styles);
      const failed = await firstFailure(
        playScenes(program, stage),
        playRuns(program, { stage, seed, runs: runsOfProgram }),
      );
      counts.runs += runsOfProgram;
      if (stage === 'clients') reads[wayOfReading(styles)] += runsOfProgram;
      if (failed === null) continue;
      counts.alarms += 1;
      process.exitCode = 1;
      console.log(`ALARM in ${stage}, seed ${seed}:`, styles.join(', '), failed.breach, failed.damage);
    }
  }
  console.log('Correct programs:', counts, 'Runs with reads:', reads);
}

function wayOfReading(styles: readonly Style[]) {
  if (!styles.includes('reads without the log')) return 'through the log';
  return styles.includes('reads in batches') ? 'in batches' : 'by ReadIndex';
}
