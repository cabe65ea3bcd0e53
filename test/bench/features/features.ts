import { randomInt } from 'node:crypto';
import { Random } from '../../../src/simulation/shared/random.ts';
import { Laptops } from '../../support/members/harness.ts';
import { longestBlockMs, waitUntilIdle } from '../aged/meters.ts';
import { medians, prefixKeys, type BenchResults } from '../bench-results.ts';
import { countOption, partsOption, type Values } from '../command-line/options.ts';
import type { Report } from '../types.ts';
import { childrenCpuSeconds, cpuSeconds, pidOf } from '../usage.ts';
import { aloneFeatures } from './alone.ts';
import { backupDay } from './backup-day.ts';
import { dayFeatures } from './days.ts';
import { editingFeatures } from './editing.ts';
import { fileFeatures } from './files.ts';
import { Inputs } from './inputs.ts';
import { peopleFeatures } from './people.ts';
import { reunionFeatures } from './reunions.ts';
import { settle, type Feature, type Trial } from './trial.ts';
import { windowFeatures, type WindowCommand } from './window/commands.ts';
import { WindowMeter } from './window/measure.ts';
import { measureNotebook } from './window/notebook.ts';

const features = {
  ...editingFeatures,
  ...reunionFeatures,
  ...fileFeatures,
  ...peopleFeatures,
  ...dayFeatures,
  ...aloneFeatures,
};

const largeScale = 10;
const memberTargets = { growth: 13, longestBlockMs: 300 };
const backupDayTargets = { 'day.ratio': 0.5, longestBlockMs: 100 };
const windowTargets = { growth: 12, 'large.cpuMs': 1_000 };
const notebookTargets = { 'large.today.waitMs': 100, 'large.calendar.waitMs': 100, 'large.saveStatus.waitMs': 100 };

type Part = keyof typeof features | keyof typeof windowFeatures | 'backup-day' | 'window-notebook';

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
      'tasks-due': 'listing the inbox, and the tasks that are due on one day',
      'today-api': 'starting a month of daily notes',
      'today-cli': 'writing and reading today’s note with the CLI',
      'search-words': 'the first six searches after startup, with all their results',
      'search-filters': 'the first three searches by author and date',
      'search-cli': 'one such search with the CLI',
      'merge-scattered': 'two members merging scattered words with scattered edits',
      'merge-paragraphs': 'two members merging scattered words with changed paragraphs',
      'merge-sorted': 'two members merging scattered words with a sorted list',
      'merge-column': 'two members merging scattered words with a new column',
      rejoin: 'rejoining after both members have recovered and changed a tenth of the notes',
      'own-laptop': 'saying that another laptop is yours, with half of its notes in the bin',
      'import-markdown': 'importing a Markdown folder',
      'import-cli': 'the same with the CLI',
      'import-alone': 'the same without a majority',
      'import-apart': 'two members meeting after both have imported that folder',
      'import-notion': 'importing a Notion database with its pages and files',
      'import-word': 'importing a Word file',
      'export-markdown': 'exporting the notebook as Markdown',
      'export-word': 'exporting the long note as a Word file',
      'backup-save': 'saving a backup',
      'backup-refresh': 'refreshing an automatic backup, with 100 MB of attachments at the usual size',
      'backup-day': 'a working day of automatic backups beside restic, with 5,000 notes and 500 MB of photos',
      'backup-restore': 'restoring a backup',
      'backup-unsent': 'merging the unsent work in a lost laptop’s backup',
      'backup-import': 'importing a backup',
      mirror: 'writing every file of a new mirror',
      'window-find': 'searching a long note, and typing in it with the find bar open',
      'window-days': 'writing a day with @ at the end of a long note',
      'window-notebook': 'Today, its calendar, For me, searching by author and the save status, in a notebook',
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
  const misses = new Array<string>();
  const failures = new Array<string>();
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
  if (part === 'window-notebook') return [{ name: part, targets: notebookTargets, run: () => measureNotebooks(seed) }];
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

async function measureNotebooks(seed: number): Promise<BenchResults> {
  const usual = await measureNotebook(new Inputs(new Random(seed), 1));
  const large = await measureNotebook(new Inputs(new Random(seed), largeScale));
  return { ...prefixKeys('usual', usual), ...prefixKeys('large', large) };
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
    const usual = await measure(trials[0]);
    const large = await measure(trials[1]);
    return {
      'usual.cpuMs': usual.cpuMs,
      'large.cpuMs': large.cpuMs,
      'large.waitMs': large.waitMs,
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
async function measure({ members, frozen, run }: Trial): Promise<{ cpuMs: number; blockMs: number; waitMs: number }> {
  const usedSeconds = (): number => members.reduce((sum, each) => sum + cpuSeconds(pidOf(each)), childrenCpuSeconds());
  const beforeSeconds = usedSeconds();
  if (frozen !== undefined) process.kill(pidOf(frozen), 'SIGCONT');
  let waitMs = 0;
  const blockMs = await longestBlockMs(members, async () => {
    const startMs = performance.now();
    await run();
    waitMs = performance.now() - startMs;
    await Promise.all(members.map(waitUntilIdle));
  });
  return { cpuMs: 1_000 * (usedSeconds() - beforeSeconds), blockMs, waitMs };
}
