import { parseArgs } from 'node:util';
import { basicStages, checkStages } from '../../api/checked-run/checked-run.ts';
import { runFileExtension } from '../../api/checked-run/run-link.ts';
import { languages, type Language } from '../../api/shell/languages.ts';
import { checkProgram, type CheckPlan } from '../../check/search/check-program.ts';
import { CommandFailure, type ExitReason } from '../shared/failure.ts';
import {
  asksForHelp,
  operandsIn,
  subcommand,
  type Invocation,
  type Subcommand,
  type TranslatedHelp,
} from '../shared/subcommand.ts';
import type { Terminal } from '../shared/terminal.ts';
import { checkOne } from './check-one.ts';
import { playProgram } from './play/play-program.ts';
import { launchProgram } from './program-process.ts';
import { csvHeader, csvRow, linkTo, reportJson } from './report.ts';
import { starterLanguages, writeStarter } from './starters/starters.ts';
import { looksLikeSubmission, submissionFolders } from './submissions.ts';
import type { ReportStrings } from './words/en.ts';
import { languageOf, languageOfLocale, parseLanguage, reportStrings } from './words/report-strings.ts';

const defaultFile = `failed.${runFileExtension}`;
/** With `--each`, a submission's total time limit is this multiple of the per-answer timeout. */
const limitFactor = 60;

interface Job {
  readonly command: readonly string[];
  readonly plan: CheckPlan;
  readonly patienceMs: number;
  readonly terminal: Terminal;
  readonly t: ReportStrings;
}

const optionTable = {
  start: { value: 'LANGUAGE', help: `create a starter program with empty handlers: ${starterLanguages.join(', ')}` },
  stage: { value: 'NAME', help: `run only one stage: ${checkStages.join(', ')}` },
  'up-to': { value: 'NAME', help: 'run this stage and all earlier ones (default: persistence, or as announced)' },
  seed: { value: 'N', help: 'use a different random seed (default: 1)' },
  runs: { value: 'N', help: 'the number of runs in each stage (default: 60 to 300)' },
  patience: { value: 'SECONDS', help: 'the timeout for each answer (default: 10)' },
  out: { value: 'FILE', help: `where to save a failed run (default: ${defaultFile})` },
  lang: {
    value: 'LANGUAGE',
    help: `report in ${languages.join(' or ')} (default: your locale in a terminal, otherwise en)`,
  },
  each: { help: 'run the command in each FOLDER, and print CSV' },
  play: { help: 'open your program in the lab, to take lessons or step through it manually' },
} as const;

const helpZhCN: TranslatedHelp<keyof typeof optionTable | 'json' | 'help'> = {
  usage: '用法：raftpad check [选项] [文件夹…] -- [命令…]',
  description:
    '按论文的规则测试你用任何语言写的 Raft，指出违反的规则，并给出一次违反它的简短运行。\n' +
    '所有阶段都通过时，退出状态才是 0。协议见 docs/own-raft.zh-CN.md。',
  options: {
    start: `生成处理函数为空的起始代码：${starterLanguages.join('、')}`,
    stage: `只运行一个阶段：${checkStages.join('、')}`,
    'up-to': '运行这个阶段及之前的所有阶段（默认：persistence，或程序声明的阶段）',
    seed: '随机运行的种子（默认：1）',
    runs: '每个阶段的运行次数（默认：60 到 300）',
    patience: '等待每条输出的秒数（默认：10）',
    out: `把失败的运行保存到这个文件（默认：${defaultFile}）`,
    lang: `报告的语言：${languages.join(' 或 ')}（默认：在终端里跟随区域设置，否则为 en）`,
    each: '在每个文件夹里运行命令，并打印 CSV',
    play: '在浏览器里用你的程序上课，或手动逐步操作',
    json: '以 JSON 打印结果或错误',
    help: '显示本帮助',
  },
  examplesHeading: '示例：',
};

export const check: Subcommand = (name, args) => {
  const end = endOfOwnArguments(args);
  const command = args.slice(args[end] === '--' ? end + 1 : end);
  return subcommand({
    operands: '[FOLDER…] -- [COMMAND…]',
    description:
      'Tests your Raft implementation, in any language, against the paper. Reports each broken rule with a short run that\n' +
      'breaks it. The exit status is 0 only if all stages pass. docs/own-raft.md explains the protocol.',
    examples: [
      'raftpad check --start python',
      'raftpad check -- python3 raft.py',
      'raftpad check --play -- python3 raft.py',
      'raftpad check --each submissions/* --seed 4711 -- python3 raft.py > grades.csv',
    ],
    options: optionTable,
    translatedHelp: languageOfHelp(args.slice(0, end)) === 'zh-CN' ? helpZhCN : undefined,
    run: (invocation) => runCheck(invocation, command),
  })(name, args.slice(0, end));
};

/** Help is printed even if the other arguments are invalid. */
function languageOfHelp(args: readonly string[]): Language | null {
  const { lang } = parseArgs({ args, options: { lang: { type: 'string' } }, strict: false }).values;
  if (typeof lang === 'string') return languageOf(lang);
  return process.stdout.isTTY ? languageOfLocale(process.env) : null;
}

/**
 * Returns the index of `--`, or else of the first word of the command. PowerShell removes the first `--` before npm's wrapper
 * sees it, so these mean the same: `--each a b -- node raft.mjs` and `--each a b node raft.mjs`.
 */
function endOfOwnArguments(args: readonly string[]): number {
  const dashes = args.includes('--') ? args.indexOf('--') : args.length;
  const before = args.slice(0, dashes);
  const hasFolders = before.includes('--each');
  if (asksForHelp(before) || (hasFolders && dashes < args.length)) return dashes;
  const program = operandsIn(before, optionTable).find(({ value }) => !hasFolders || !looksLikeSubmission(value));
  return program?.index ?? dashes;
}

async function runCheck(
  { operands: folders, options, terminal }: Invocation<typeof optionTable>,
  command: readonly string[],
): Promise<ExitReason> {
  const isForPerson = process.stdout.isTTY && !terminal.isJson && !options.each;
  // Only use the locale interactively, so that grading scripts get the same output everywhere.
  const usualLanguage = isForPerson ? languageOfLocale(process.env) : null;
  const language = options.lang === undefined ? usualLanguage : parseLanguage(options.lang);
  const t = reportStrings[language ?? 'en'];
  if (options.start !== undefined) {
    if (folders.length + command.length > 0)
      throw mistake('--start takes only a language, and writes into the current folder.');
    const starter = await writeStarter(options.start);
    terminal.result(starter, [t.wrote(starter.file, starter.command)]);
    return 'done';
  }
  if (!command[0])
    throw mistake('End with the command that starts your program, as in: raftpad check -- python3 raft.py');
  if (options.each && options.out !== undefined)
    throw mistake('--each writes no files, so it cannot be used with --out.');
  if (options.each && options.play) throw mistake('--play shows one program, so it cannot be used with --each.');

  const plan = {
    stages: stagesOf(options.stage, options['up-to']),
    // With --each, all rows need the same columns.
    addsAnnouncedStages: !options.each && options.stage === undefined && options['up-to'] === undefined,
    seed: wholeNumber('seed', options.seed ?? '1', 0),
    runs: options.runs === undefined ? null : wholeNumber('runs', options.runs, 1),
  };
  const patienceMs = 1000 * wholeNumber('patience', options.patience ?? '10', 1);
  if (options.each) return await checkEach(folders, { command, plan, patienceMs, terminal, t });

  const launch = () => launchProgram({ command, folder: '.', patienceMs, limitMs: Infinity });
  const file = options.out ?? defaultFile;
  const output = { terminal, t, isForPerson, command: command.join(' '), file };
  if (!options.play) return (await checkOne(launch, plan, output)) ? 'done' : 'failed';
  const stage = plan.addsAnnouncedStages ? null : (plan.stages.at(-1) ?? null);
  await playProgram(launch, { command, stage, seed: plan.seed, failedFile: file, language }, terminal);
  return 'done';
}

async function checkEach(
  paths: readonly string[],
  { command, plan, patienceMs, terminal, t }: Job,
): Promise<ExitReason> {
  const folders = submissionFolders(paths, terminal);
  let result: ExitReason = 'done';
  if (!terminal.isJson) terminal.result(null, [csvHeader(plan.stages)]);
  for (const [position, folder] of folders.entries()) {
    const launch = () => launchProgram({ command, folder, patienceMs, limitMs: patienceMs * limitFactor });
    const verdict = await checkProgram(launch, plan, {
      running: (stage, run, runs) =>
        terminal.progress(`${position + 1} of ${folders.length}, ${folder}: ${stage}, ${t.running(run, runs)}`),
    });
    const link = verdict.failure === null ? null : await linkTo(verdict.failure.run);
    terminal.result({ folder, ...reportJson(verdict, { link, file: null }) }, [csvRow(folder, verdict, link, t)]);
    if (verdict.failure !== null) result = 'failed';
  }
  return result;
}

function stagesOf(only: string | undefined, last: string | undefined): CheckPlan['stages'] {
  if (only !== undefined && last !== undefined) throw mistake('Choose either --stage or --up-to.');
  const name = only ?? last;
  if (name === undefined) return basicStages;
  const position = checkStages.findIndex((stage) => stage === name);
  if (position < 0)
    throw mistake(`--${only === undefined ? 'up-to' : 'stage'} must be one of: ${checkStages.join(', ')}.`);
  return checkStages.slice(only === undefined ? 0 : position, position + 1);
}

function wholeNumber(option: string, text: string, min: number): number {
  if (/^\d{1,15}$/.test(text) && Number(text) >= min) return Number(text);
  throw mistake(`--${option} must be a whole number of at least ${min}, with at most 15 digits.`);
}

function mistake(sentence: string): CommandFailure {
  return new CommandFailure('usage', sentence);
}
