/** The result of a check, for people and as JSON. It contains no times, so that one seed gives one report. */
import { breachesOf, type CheckedBreach, type CheckedRun } from '../../api/checked-run/checked-run.ts';
import { checkedRules, damageTitles, figure2Rules } from '../../api/checked-run/rules.ts';
import { encodeRunLink } from '../../api/checked-run/run-link.ts';
import { nameOf } from '../../check/protocol/protocol.ts';
import type { CheckVerdict, FailedRun, StageOutcome } from '../../check/search/check-program.ts';
import { counted } from '../shared/terminal.ts';
import { runTable } from './run-table.ts';

/** Systems do not pass longer links to an app. */
const maxLinkLength = 4_000;
const maxErrorLength = 300;

export interface RunPlaces {
  readonly link: string | null;
  readonly file: string | null;
}

/** Leaves out the prints if the link is too long with them. Returns null if it is still too long. */
export async function linkTo(run: CheckedRun): Promise<string | null> {
  const silent = (steps: CheckedRun['steps']) => steps.map((step) => ({ ...step, prints: '' }));
  for (const each of [run, { ...run, starts: silent(run.starts), steps: silent(run.steps) }]) {
    const link = `raftpad://practice#${await encodeRunLink(each)}`;
    if (link.length <= maxLinkLength) return link;
  }
  return null;
}

export function stageLine({ stage, result, runs, scene }: StageOutcome): string {
  const place = scene === undefined ? `run ${runs}` : `the scene "${scene}"`;
  return `${stage.padEnd(12)} ${result === 'failed' ? `FAILED in ${place}` : `passed ${counted(runs, 'run')}`}`;
}

export function reportLines({ seed, advice, failure }: CheckVerdict, { link, file }: RunPlaces): string[] {
  const adviceLines = advice.map((each) => `Advice: ${each}`);
  if (failure === null) return [...adviceLines, `No fault found with seed ${seed}.`];
  const { run } = failure;
  return [
    ...adviceLines,
    '',
    ...runLines(run),
    ...findingLines(failure),
    '',
    ...(run.stage === 'elections'
      ? []
      : [`To skip the earlier stages, add --stage ${run.stage}. The seed was ${seed}.`]),
    ...(file === null ? [] : ['To continue the run by hand, add --play, and choose "Open the failed run".']),
    ...(file === null ? [] : [`See the run in the lab: raftpad ${/\s/.test(file) ? `"${file}"` : file}`]),
    ...(link === null ? [] : [`Link to the run: ${link}`]),
  ];
}

function runLines(run: CheckedRun): string[] {
  if (run.steps.length === 0 && run.starts.every(({ state, prints }) => state === null && prints === '')) return [];
  const names = Array.from({ length: run.servers }, (_, id) => `${nameOf(id)} is ${id}`).join(', ');
  const legend = `Servers: ${names}. Each row shows a server after its event. Messages without a row are lost.`;
  return [legend, '', ...runTable(run), ''];
}

function findingLines({ run, differsAtStep }: FailedRun): string[] {
  const { damage, omittedSteps } = run;
  const broken = firstBreachOfEachRule(run);
  const lines = broken.flatMap(({ rule, step, text }) => [
    `Broken rule ${rule in figure2Rules ? 'of figure 2 ' : ''}at step ${step}: ${checkedRules[rule].title}`,
    `  ${text}`,
    `  The rule: ${checkedRules[rule].text}`,
  ]);
  if (damage === null) lines.push('No run showed damage from this yet, but the rule must hold all the same.');
  else {
    const place = `at step ${damage.step + omittedSteps}`;
    lines.push(damage.kind === 'program' ? `Program error ${place}` : `Damage ${place}: ${damageTitles[damage.kind]}`);
    lines.push(...damage.text.split('\n').map((line) => `  ${line}`));
  }
  if (broken.length > 1)
    lines.push(
      `This run breaks ${broken.length} rules.${damage === null ? '' : ' The damage need not come from all of them.'}`,
      '  One can follow from another, so mend the first in this list, and check again.',
    );
  if (differsAtStep !== null)
    lines.push(
      `This run does not repeat: a new process answers differently at step ${differsAtStep}.`,
      '  Use no clock, random numbers or threads, and keep nothing from before a start.',
    );
  return lines;
}

export function reportJson({ seed, stages, advice, failure }: CheckVerdict, places: RunPlaces): object {
  const summary = { passed: failure === null, seed, stages, advice };
  if (failure === null) return { ...summary, failure };
  const { run, differsAtStep } = failure;
  const rules = firstBreachOfEachRule(run).map((each) => ({ title: checkedRules[each.rule].title, ...each }));
  const damage = run.damage && { title: damageTitles[run.damage.kind], ...run.damage };
  return {
    ...summary,
    failure: { stage: run.stage, rule: rules[0] ?? null, rules, damage, differsAtStep, ...places, run },
  };
}

export function csvHeader(stages: readonly string[]): string {
  return csvLine(['folder', ...stages, 'rule', 'damage', 'explanation', 'link']);
}

export function csvRow(folder: string, { stages, failure }: CheckVerdict, link: string | null): string {
  const { breach = null, damage = null } = failure?.run ?? {};
  return csvLine([
    folder,
    ...stages.map(({ result }) => result),
    breach === null ? '' : checkedRules[breach.rule].title,
    damage === null ? '' : damageTitles[damage.kind],
    failure === null ? '' : explanationOf(failure.run),
    link ?? '',
  ]);
}

function explanationOf(run: CheckedRun): string {
  const [first, ...later] = firstBreachOfEachRule(run);
  const errors = lastErrors(run);
  const sentences = [
    first?.text,
    ...later.map(({ rule, text }) => `Also broken: ${checkedRules[rule].title}. ${text}`),
    run.damage?.text.replaceAll('\n', ' '),
    errors.length === 0 ? undefined : `Last on stderr: ${errors.join(' … ')}`,
  ];
  return sentences.filter((each) => each !== undefined).join(' ');
}

/** Returns the last line of stderr. Node and Go end a crash with other lines, so the line that names the error comes before it. */
function lastErrors({ starts, steps }: CheckedRun): string[] {
  const prints = [...starts, ...steps].map((step) => step.prints.trimEnd()).filter((each) => each !== '');
  const lines = prints.at(-1)?.split('\n') ?? [];
  const named = lines.filter((line) => /^[\w.]*(error|exception|panic)\b|^\S+:\d+:\d+: /i.test(line));
  return [...new Set([...named.slice(-1), ...lines.slice(-1)])].map((line) => line.trim().slice(0, maxErrorLength));
}

function firstBreachOfEachRule(run: CheckedRun): CheckedBreach[] {
  return breachesOf(run).filter((each, position, all) => all.findIndex(({ rule }) => rule === each.rule) === position);
}

/** A spreadsheet would run a cell that begins like a formula, and students choose the names of their folders. */
function csvLine(cells: readonly string[]): string {
  const asText = (cell: string) => (/^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell);
  const quoted = (cell: string) => (/[",;\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return cells.map(asText).map(quoted).join(',');
}
