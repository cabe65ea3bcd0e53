import type { RunName } from './plan.ts';
import type { ReportEntry } from './report.ts';
import { skippedStatus } from './skipped.ts';

export interface Duration {
  readonly seconds: number;
  /** Includes all descendants. Null if the platform does not report it. */
  readonly cpuSeconds: number | null;
}

export interface StepOutcome extends Duration {
  readonly title: string;
  readonly status: number;
}

export interface FinishedRun extends Duration {
  readonly name: RunName;
  /** The number of parts that the run is split into, of which this is one. */
  readonly shardCount: number;
  readonly steps: readonly StepOutcome[];
  readonly report: readonly ReportEntry[];
  /** The next run and its steps. Null after the last run. */
  readonly leftOut: { readonly run: RunName; readonly titles: readonly string[] } | null;
  /** The value of RAFTPAD_SEED, if it has one. */
  readonly seed: string | undefined;
}

const listedFiles = 20;

/**
 * The share of a run's CPU time that one file may take, in per cent. In the quick run, the LAN and desktop stories are
 * far larger than any unit test.
 */
const budgets: Partial<Record<RunName, { readonly unit: number; readonly story: number }>> = {
  quick: { unit: 3, story: 15 },
  slow: { unit: 1.5, story: 1.5 },
};

export const hasFailed = ({ status }: StepOutcome): boolean => status !== 0 && status !== skippedStatus;

/** Returns the summary of a run. Failures come at the end, where people look first and CI does not truncate them. */
export function summaryOf(run: FinishedRun): string {
  const { name, steps, report, leftOut, seed } = run;
  const linesOf = (type: 'skipped' | 'failed'): string[] =>
    report.flatMap((entry) => (entry.type === type ? [entry.line] : []));
  const files = report.filter((entry) => entry.type === 'file').sort((a, b) => b.cpuSeconds - a.cpuSeconds);
  const costliest = files.slice(0, listedFiles).map(({ file, cpuSeconds }) => `${column(cpuSeconds)}  ${file}`);
  const ran = steps.filter(({ status }) => status !== skippedStatus);
  const durations = [...ran, { ...run, title: 'The whole run' }].map(
    ({ title, cpuSeconds, seconds }) => `${column(cpuSeconds)}${column(seconds)}  ${title}`,
  );
  const failedSteps = steps.filter(hasFailed).map(({ title }) => `The step "${title}" failed.`);
  const repeat = failedSteps.length > 0 && seed !== undefined ? [replayAdvice(seed, name === 'thorough')] : [];
  const skipped = linesOf('skipped');
  return [
    section('CPU time of the costliest files', costliest),
    section('CPU time and duration of each step', durations),
    section(
      'Files above their budget',
      files.flatMap((each) => excessOf(each.file, each.cpuSeconds, run)),
    ),
    section('Steps, checks and tests that did not run', skipped),
    leftOut === null ? '' : section(`Left to "npm run test:${leftOut.run}"`, leftOut.titles),
    section('What failed', [...failedSteps, ...linesOf('failed'), ...repeat]),
    `\n${ran.length - failedSteps.length} passed, ${failedSteps.length} failed, ${skipped.length} skipped`,
  ].join('');
}

/** Returns a line if the file is above its budget. A run that has failed is too incomplete to tell. */
function excessOf(file: string, cpuSeconds: number, run: FinishedRun): string[] {
  const budget = budgets[run.name]?.[/^test\/(desktop|lan)\//.test(file) ? 'story' : 'unit'];
  if (budget === undefined || run.cpuSeconds === null || run.steps.some(hasFailed)) return [];
  const percent = (100 * cpuSeconds) / (run.cpuSeconds * run.shardCount);
  return percent > budget ? [`${file} takes ${percent.toFixed(1)} % of the run. Its budget is ${budget} %.`] : [];
}

function replayAdvice(seed: string, isThorough: boolean): string {
  const variables = `RAFTPAD_SEED=${seed}${isThorough ? ' RAFTPAD_THOROUGH=true' : ''}`;
  return `To replay, put ${variables} before this run's command, or before "npm run test:unit -- FILE".`;
}

function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `\n=== ${title}\n\n${lines.join('\n')}\n`;
}

function column(seconds: number | null): string {
  return (seconds === null ? '–' : `${Math.round(seconds)} s`).padStart(8);
}
