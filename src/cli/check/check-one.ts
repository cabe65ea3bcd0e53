/** Checks one program, and prints the report. */
import { writeFile } from 'node:fs/promises';
import type { CheckedRun } from '../../api/checked-run/checked-run.ts';
import { encodeRunFile } from '../../api/checked-run/run-link.ts';
import type { RaftProgram } from '../../check/protocol/protocol.ts';
import { checkProgram, type CheckPlan, type FailedRun } from '../../check/search/check-program.ts';
import type { Terminal } from '../shared/terminal.ts';
import { adviceLines, failureLines, linkTo, reportJson, reportLines, stageLine, type RunLocations } from './report.ts';
import type { ReportStrings } from './words/en.ts';

interface ReportOutput {
  readonly terminal: Pick<Terminal, 'isJson' | 'result' | 'remark' | 'progress'>;
  readonly t: ReportStrings;
  /** Interactive users see a failed scene's report immediately. Scripts get the stages in order, and a single report. */
  readonly isForPerson: boolean;
  /** The command that starts the program. */
  readonly command: string;
  /** Where to save the failed run. */
  readonly file: string;
}

/** Returns true if the program passes. */
export async function checkOne(launch: () => RaftProgram, plan: CheckPlan, output: ReportOutput): Promise<boolean> {
  const { terminal, t, isForPerson, command } = output;
  const reported = new Set<FailedRun | null>();
  const print = (...lines: string[]): void => {
    if (!terminal.isJson) terminal.result(null, lines);
  };

  terminal.progress(t.playingScenes);
  const verdict = await checkProgram(launch, plan, {
    running: (stage, run, runs) => terminal.progress(`${stage.padEnd(12)} ${t.running(run, runs)}`),
    shrinking: (outcome) => terminal.progress(`${outcome.stage.padEnd(12)} ${t.shrinking}`),
    passed: (outcome) => print(stageLine(outcome, t)),
    async failedEarly(outcome, failure) {
      const { run } = failure;
      if (isForPerson) {
        print(
          stageLine(outcome, t),
          ...failureLines(failure, await keep(run, output), t, command),
          '',
          t.earlierStagesFollow,
        );
        reported.add(failure);
      } else if (!terminal.isJson) terminal.remark(t.foundEarly(t.finding((run.breach ?? run.damage)?.text ?? '')));
    },
  });

  print(...verdict.stages.filter(({ result }) => result === 'failed').map((outcome) => stageLine(outcome, t)));
  if (reported.has(verdict.failure)) print(...adviceLines(verdict, t));
  else {
    const places = await keep(verdict.failure?.run, output);
    terminal.result(reportJson(verdict, places), reportLines(verdict, places, t, command));
  }
  return verdict.failure === null;
}

/** The report is useful without the file, so failing to write it only prints a warning. */
async function keep(run: CheckedRun | undefined, { file, terminal, t }: ReportOutput): Promise<RunLocations> {
  // A program that did not even start has no run to look at.
  if (run === undefined || run.steps.length === 0) return { link: null, file: null };
  const link = await linkTo(run);
  try {
    await writeFile(file, encodeRunFile(run));
    return { link, file };
  } catch (error) {
    terminal.remark(t.notSaved((error as Error).message));
    return { link, file: null };
  }
}
