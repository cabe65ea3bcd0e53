/** Formats a check's result as text or JSON. It includes no timings, so that the same seed always gives the same report. */
import { breachesOf, type CheckedBreach, type CheckedRun } from '../../api/checked-run/checked-run.ts';
import { handlerHints, handlerName } from '../../api/checked-run/handler-hints.ts';
import { checkedRules, damageTitles } from '../../api/checked-run/rules.ts';
import { encodeRunLink } from '../../api/checked-run/run-link.ts';
import { serverNameOf } from '../../check/protocol/protocol.ts';
import type { CheckVerdict, FailedRun, StageOutcome } from '../../check/search/check-program.ts';
import { runTable } from './run-table.ts';
import { reportEn, type ReportStrings } from './words/en.ts';

/** The longest link that operating systems will pass to an app. */
const maxLinkLength = 4_000;
const maxErrorLength = 300;

export interface RunLocations {
  readonly link: string | null;
  readonly file: string | null;
}

/** Drops the stderr output, and then the stores, until the link is short enough. Returns null if it is still too long. */
export async function linkTo(run: CheckedRun): Promise<string | null> {
  for (const omitted of [{}, { prints: '' }, { prints: '', store: undefined }]) {
    const shorter = (steps: CheckedRun['steps']) => steps.map((step) => ({ ...step, ...omitted }));
    const each = { ...run, starts: shorter(run.starts), steps: shorter(run.steps) };
    const link = `raftpad://practice#${await encodeRunLink(each)}`;
    if (link.length <= maxLinkLength) return link;
  }
  return null;
}

export function stageLine({ stage, result, runs, scene }: StageOutcome, t = reportEn): string {
  const failed = scene === undefined ? t.failedInRun(runs) : t.failedInScene(scene);
  return `${stage.padEnd(12)} ${result === 'failed' ? failed : t.passed(runs)}`;
}

/** `command` starts the program, and decides how its handlers are named. */
export function reportLines(verdict: CheckVerdict, places: RunLocations, t = reportEn, command = ''): string[] {
  const { seed, failure } = verdict;
  return [
    ...adviceLines(verdict, t),
    ...(failure === null ? [t.noFault(seed)] : failureLines(failure, places, t, command)),
  ];
}

export function adviceLines({ advice }: CheckVerdict, t: ReportStrings): string[] {
  return advice.map((each) => t.advice(t.finding(each)));
}

export function failureLines(
  failure: FailedRun,
  { link, file }: RunLocations,
  t: ReportStrings,
  command: string,
): string[] {
  const { run } = failure;
  return [
    '',
    ...runLines(run, t),
    ...findingLines(failure, t),
    ...hintLines(run, command, t),
    '',
    ...(run.stage === 'elections' ? [] : [t.skipStages(run.stage, run.seed)]),
    ...(file === null ? [] : [t.continueByHand, t.seeInLab(`raftpad ${/\s/.test(file) ? `"${file}"` : file}`)]),
    ...(link === null ? [] : [t.link(link)]),
  ];
}

function runLines(run: CheckedRun, t: ReportStrings): string[] {
  if (run.steps.length === 0 && run.starts.every(({ state, prints }) => state === null && prints === '')) return [];
  const names = Array.from({ length: run.servers }, (_, id) => serverNameOf(id));
  return [t.servers(names), '', ...runTable(run, t.table), ''];
}

function findingLines({ run, differsAtStep }: FailedRun, t: ReportStrings): string[] {
  const broken = firstBreachOfEachRule(run);
  const lines = broken.flatMap(({ rule, step, text }) => [
    t.brokenRule(rule, step),
    `  ${t.finding(text)}`,
    `  ${t.theRule(rule)}`,
  ]);
  lines.push(...damageLines(run, t));
  if (broken.length > 1) lines.push(t.severalRules(broken.length, run.damage !== null), `  ${t.correctFirst}`);
  if (differsAtStep !== null) lines.push(t.differs(differsAtStep), `  ${t.beRepeatable}`);
  return lines;
}

/** A program may do less or act later, so a hint only helps to explain a lack of progress. */
function hintLines(run: CheckedRun, command: string, t: ReportStrings): string[] {
  if (run.damage?.kind !== 'progress') return [];
  return handlerHints(run)
    .filter((hint, position, all) => all.findIndex(({ event }) => event === hint.event) === position)
    .map(({ type, event, step }) => t.hintAt(step, t.hints[type](handlerName(event, command))));
}

function damageLines({ damage, omittedSteps }: CheckedRun, t: ReportStrings): string[] {
  if (damage === null) return [t.noDamage];
  const step = damage.step + omittedSteps;
  const details = t
    .finding(damage.text)
    .split('\n')
    .map((line) => `  ${line}`);
  if (damage.kind !== 'program') return [t.damage(damage.kind, step), ...details];
  return [damage.isLimit ? t.limit(step) : t.programError(step), ...details];
}

export function reportJson({ seed, stages, advice, failure }: CheckVerdict, places: RunLocations): object {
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

export function csvRow(folder: string, { stages, failure }: CheckVerdict, link: string | null, t = reportEn): string {
  const { breach = null, damage = null } = failure?.run ?? {};
  return csvLine([
    folder,
    ...stages.map(({ result }) => result),
    breach === null ? '' : checkedRules[breach.rule].title,
    damage === null ? '' : damageTitles[damage.kind],
    failure === null ? '' : explanationOf(failure.run, t),
    link ?? '',
  ]);
}

function explanationOf(run: CheckedRun, t: ReportStrings): string {
  const [first, ...later] = firstBreachOfEachRule(run);
  const errors = lastErrors(run);
  const sentences = [
    first && t.finding(first.text),
    ...later.map(({ rule, text }) => t.alsoBroken(checkedRules[rule].title, t.finding(text))),
    run.damage === null ? undefined : t.finding(run.damage.text).replaceAll('\n', ' '),
    errors.length === 0 ? undefined : t.lastErrors(errors.join(' … ')),
  ];
  return sentences.filter((each) => each !== undefined).join(' ');
}

/**
 * Returns the last line of stderr, preceded by the line that names the error, since Node and Go print more after it
 * when they crash.
 */
function lastErrors({ starts, steps }: CheckedRun): string[] {
  const prints = [...starts, ...steps].map((step) => step.prints.trimEnd()).filter((each) => each !== '');
  const lines = prints.at(-1)?.split('\n') ?? [];
  const named = lines.filter((line) => /^[\w.]*(error|exception|panic)\b|^\S+:\d+:\d+: /i.test(line));
  return [...new Set([...named.slice(-1), ...lines.slice(-1)])].map((line) => line.trim().slice(0, maxErrorLength));
}

function firstBreachOfEachRule(run: CheckedRun): CheckedBreach[] {
  return breachesOf(run).filter((each, position, all) => all.findIndex(({ rule }) => rule === each.rule) === position);
}

/**
 * Guards against CSV injection: spreadsheets evaluate cells that look like formulas, and students choose their own
 * folder names.
 */
function csvLine(cells: readonly string[]): string {
  const asText = (cell: string) => (/^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell);
  const quoted = (cell: string) => (/[",;\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return cells.map(asText).map(quoted).join(',');
}
