import { randomInt } from 'node:crypto';
import { Random } from '../../../src/simulation/shared/random.ts';
import { Laptops } from '../../support/members/harness.ts';
import { longestBlockMs, waitUntilIdle } from '../aged/meters.ts';
import { medians, prefixKeys, type BenchResults } from '../bench-results.ts';
import { countOption, partsOption, type Values } from '../command-line/options.ts';
import type { Report } from '../types.ts';
import { childrenCpuSeconds, cpuSeconds, pidOf } from '../usage.ts';
import { backupDay } from './backup-day.ts';
import { editingFeatures } from './editing.ts';
import { fileFeatures } from './files.ts';
import { Inputs } from './inputs.ts';
import { peopleFeatures } from './people.ts';
import { reunionFeatures } from './reunions.ts';
import { settle, type Feature, type Trial } from './trial.ts';
import { windowFeatures, type WindowCommand } from './window/commands.ts';
import { WindowMeter } from './window/measure.ts';

const features = { ...editingFeatures, ...reunionFeatures, ...fileFeatures, ...peopleFeatures };

const largeScale = 10;
const memberTargets = { growth: 13, longestBlockMs: 300 };
const backupDayTargets = { 'day.ratio': 0.5, longestBlockMs: 100 };
const windowTargets = { growth: 12, 'large.cpuMs': 1_000 };

type Part = keyof typeof features | keyof typeof windowFeatures | 'backup-day';

interface Measurement {
  readonly name: string;
  readonly targets: BenchResults;
  readonly run: () => Promise<BenchResults>;
}

export const featuresOptions = {
  parts: {
    ...partsOption<Part>({
      'accept-all': 'accepting a suggestion in every paragraph',
      'restore-scattered': 'restoring the version before scattered edits',
      'restore-paragraphs': 'restoring the version before a change to all paragraphs',
      'restore-rewritten': 'restoring the version before the text was rewritten',
      'restore-commented': 'restoring the version before a change to commented paragraphs',
      'tag-rename-notebook': 'renaming a tag in every note of a notebook',
      'tag-rename-log': 'renaming a tag on every line of a long note',
      'tasks-notebook': 'listing the tasks of a notebook, ticking one, and listing them again',
      'tasks-checklist': 'the same in one long checklist',
      search: 'the first six searches after startup, with all their results',
      'merge-scattered': 'two members merging scattered words with scattered edits',
      'merge-paragraphs': 'two members merging scattered words with changed paragraphs',
      'merge-sorted': 'two members merging scattered words with a sorted list',
      'merge-column': 'two members merging scattered words with a new column',
      rejoin: 'rejoining after both members have recovered and changed a tenth of the notes',
      'own-laptop': 'saying that another laptop is yours, with half of its notes in the bin',
      'import-markdown': 'importing a Markdown folder',
      'import-word': 'importing a Word file',
      'export-markdown': 'exporting the notebook as Markdown',
      'export-word': 'exporting the long note as a Word file',
      'backup-save': 'saving a backup',
      'backup-refresh': 'refreshing an automatic backup, with 100 MB of attachments at the usual size',
      'backup-day': 'a working day of automatic backups beside restic, with 5,000 notes and 500 MB of photos',
      'backup-restore': 'restoring a backup',
      'backup-import': 'importing a backup',
      mirror: 'writing every file of a new mirror',
      'window-replace': 'Replace all, with a match in every line',
      'window-formats': 'inline and line formats on a whole note',
      'window-paste': 'pasting a long note, as text and as HTML',
      'window-undo': 'undoing a change to every line',
      'window-indent': 'indenting and outdenting every line',
      'window-tables': 'adding and removing the rows and columns of a long table',
      'window-suggest': 'Replace all while suggesting',
    }),
    help: 'the parts to run; a shared prefix, such as merge, selects all that have it',
  },
  rounds: countOption('how often each feature is measured', 1),
  seed: countOption('repeat the inputs of the run that printed this seed, instead of generating new ones', null, {
    min: 0,
  }),
};

/** Runs each feature at its usual size and at ten times that, and reports how its cost grows. */
export async function benchFeatures(options: Values<typeof featuresOptions>): Promise<Report> {
  const seed = options.seed ?? randomInt(1_000_000);
  console.error(`Seed ${seed}`);
  const figures: Record<string, number> = {};
  const [misses, failures] = [new Array<string>(), new Array<string>()];
  const meter = new WindowMeter();
  for (const { name, targets, run } of options.parts.flatMap((part) => measurementsOf(part, meter, seed))) {
    try {
      const rounds: BenchResults[] = [];
      while (rounds.length < options.rounds) rounds.push(await run());
      const result = medians(rounds);
      console.error(name, JSON.stringify(result));
      Object.assign(figures, prefixKeys(`features.${name}`, result));
      for (const [figure, target] of Object.entries(targets))
        if (result[figure]! > target) misses.push(`Missed: ${name}.${figure} is ${result[figure]}, above ${target}.`);
    } catch (error) {
      console.error(name, error);
      failures.push(`Failed: ${name}.`);
    }
  }
  await meter.close();
  const remarks = [...misses, ...failures, `Repeat these inputs with --seed ${seed}.`];
  return { figures, remarks, hasFailed: failures.length > 0 };
}

const isInWindow = (part: Part): part is keyof typeof windowFeatures => part in windowFeatures;

function measurementsOf(part: Part, meter: WindowMeter, seed: number): Measurement[] {
  if (part === 'backup-day')
    return [{ name: part, targets: backupDayTargets, run: () => backupDay(new Inputs(new Random(seed), largeScale)) }];
  if (!isInWindow(part))
    return [{ name: part, targets: memberTargets, run: () => measureBothSizes(features[part], seed) }];
  return Object.entries(windowFeatures[part]).map(([name, command]) => ({
    name: `${part}.${name}`,
    targets: windowTargets,
    run: () => measureInWindow(command, meter, seed),
  }));
}

async function measureInWindow(command: WindowCommand, meter: WindowMeter, seed: number): Promise<BenchResults> {
  const usualMs = await meter.cpuMs(command, new Inputs(new Random(seed), 1));
  const largeMs = await meter.cpuMs(command, new Inputs(new Random(seed), largeScale));
  return { 'usual.cpuMs': usualMs, 'large.cpuMs': largeMs, growth: largeMs / usualMs };
}

async function measureBothSizes(feature: Feature, seed: number): Promise<BenchResults> {
  const laptops = new Laptops();
  const prepare = async (scale: number): Promise<Trial> => {
    const trial = await feature(laptops, new Inputs(new Random(seed), scale));
    await settle(trial.members);
    return trial;
  };
  const preparations = [prepare(1), prepare(largeScale)] as const;
  try {
    const trials = await Promise.all(preparations);
    const [usual, large] = [await measure(trials[0]), await measure(trials[1])];
    return {
      'usual.cpuMs': usual.cpuMs,
      'large.cpuMs': large.cpuMs,
      growth: large.cpuMs / usual.cpuMs,
      longestBlockMs: Math.max(usual.blockMs, large.blockMs),
    };
  } finally {
    // If one preparation fails, the other may still be starting members.
    await Promise.allSettled(preparations);
    await laptops.close();
  }
}

/** Counts the CPU time of the members, including their workers, and of the CLI. */
async function measure({ members, frozen, run }: Trial): Promise<{ cpuMs: number; blockMs: number }> {
  const usedSeconds = (): number => members.reduce((sum, each) => sum + cpuSeconds(pidOf(each)), childrenCpuSeconds());
  const beforeSeconds = usedSeconds();
  if (frozen !== undefined) process.kill(pidOf(frozen), 'SIGCONT');
  const blockMs = await longestBlockMs(members, async () => {
    await run();
    await Promise.all(members.map(waitUntilIdle));
  });
  return { cpuMs: 1_000 * (usedSeconds() - beforeSeconds), blockMs };
}
