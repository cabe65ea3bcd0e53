/** `raftpad check` with real processes. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { outputDirectory } from '../../build/project.ts';
import { decodeRunFile } from '../../src/api/checked-run/run-link.ts';
import { writeFolder } from '../support/members/folders.ts';
import { isRunning } from '../support/processes.ts';
import { englishIn } from './support/english.ts';

const node = process.execPath;
const command = [join(outputDirectory, 'command.cjs'), 'check'];
const model = join(import.meta.dirname, 'support', 'model-process.ts');

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'raftpad-student-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function check(...args: string[]): Promise<{ status: unknown; stdout: string; stderr: string }> {
  return new Promise((resolve) =>
    execFile(node, [...command, ...args], { cwd: folder }, (error, stdout, stderr) =>
      resolve({ status: error?.code ?? 0, stdout, stderr }),
    ),
  );
}

it('passes a correct program, and writes no file', async () => {
  const { status, stdout } = await check('--runs', '2', '--', node, model);
  expect(stdout.replace(/ +/g, ' ')).toBe(
    'elections passed 2 runs\nreplication passed 2 runs\npersistence passed 2 runs\nNo fault found with seed 1.\n',
  );
  expect([status, readdirSync(folder)]).toEqual([0, []]);
});

it('prints its help in Chinese, with the same options', async () => {
  const [english, chinese] = await Promise.all([check('--help'), check('--help', '--lang', 'zh-CN')]);
  expect(chinese.stdout).toMatch(/^用法：/);
  expect(chinese.stdout.match(/^ {2}--\S+(?=.*\p{Script=Han})/gmu)).toEqual(english.stdout.match(/^ {2}--\S+/gm));
});

it.each([
  [[], 'elections,replication,persistence'],
  [['--up-to', 'clients'], 'elections,replication,persistence,snapshots,clients'],
  [['--stage', 'snapshots'], 'snapshots'],
])(
  '--each with the options %j prints the columns %s, whichever stages a program announces',
  async (options, stages) => {
    const state = { role: 'follower', currentTerm: 0, log: [], commitIndex: 0 };
    const announces = `readline.createInterface(process.stdin).on('line', (line) =>
    console.log(JSON.stringify({ id: JSON.parse(line).id, stages: ['snapshots'], state: ${JSON.stringify(state)} })))`;
    const { stdout } = await check('--each', '.', ...options, '--', node, '-e', announces);
    expect(Object.keys(parse<object>(stdout, { columns: true })[0]!).join()).toBe(
      `folder,${stages},rule,damage,explanation,link`,
    );
  },
);

it('--each shows the error and the last stderr line of a program that fails to start', async () => {
  const { stdout } = await check('--each', '.', '--', node, '-e', 'vote(');
  expect(stdout).toMatch(/status 1.* Last on stderr: SyntaxError: .* … Node\.js v/);
});

it('reproducibly reports a mistake with the broken rule, its consequence and the debug output, and saves the run', async () => {
  const first = await check('--seed', '7', '--', node, model, 'votes twice');
  expect(first.status).toBe(1);
  expect(first.stdout).toMatch(/electionTimeout +candidate .*\n +\| \\x1b\[31m\d campaigns\n/);
  expect(first.stdout).toMatch(/step \d: RequestVote 2\n {2}\w+ votes for both \w+ and \w+ in term 1/);
  expect(first.stdout).toMatch(/Election Safety[^]*raftpad failed\.raftrun\n.*raftpad:\/\/practice#run;/);
  expect(await check('--seed', '7', '--', node, model, 'votes twice')).toEqual(first);

  const report = JSON.parse((await check('--seed', '7', '--json', '--', node, model, 'votes twice')).stdout);
  expect(report).toMatchObject({ passed: false, seed: 7, failure: { rule: { title: 'RequestVote 2' } } });
  expect(report.failure.run).toEqual(decodeRunFile(readFileSync(join(folder, 'failed.raftrun'), 'utf8')));
});

it('reports in Chinese with --lang, but ignores a Chinese locale when run from a script', async ({
  onTestFinished,
}) => {
  vi.stubEnv('LC_ALL', 'zh_CN.UTF-8');
  onTestFinished(() => void vi.unstubAllEnvs());
  const report = async (...options: string[]) => (await check(...options, '--', node, model, 'votes twice')).stdout;
  const chinese = await report('--lang', 'zh');
  expect(chinese).toMatch(/规则：RequestVote 2\n {2}Bo 在任期 1 既投给了/);
  expect(englishIn(chinese)).toEqual([]);
  expect((await report()) + (await report('--json', '--lang', 'zh'))).not.toMatch(/\p{Script=Han}/u);
  expect(await report('--lang', 'zh', '--each', '.')).toContain(
    'failed,not run,not run,RequestVote 2,Election Safety,Bo 在',
  );
});

it.each([
  [['--lang', 'fr', node], '--lang must be one of'],
  [['--seed', '7'], 'End with the command'],
  [['--sed', '7', node], "Unknown option '--sed'"],
  [['--stage', 'members', '--', node], '--stage must be one of'],
  [['--up-to', 'all', '--', node], '--up-to must be one of'],
  [['--stage', 'clients', '--up-to', 'clients', node], 'either --stage or --up-to'],
  [['--seed', '1.5', '--', node], '--seed must be a whole number'],
  [['--each', '--', node], 'at least one folder'],
  [['--play', '--each', '.', '--', node], 'cannot be used with --each'],
  [['--start', 'cobol'], 'Choose python, javascript, go'],
])('explains why the arguments %j are invalid', async (args, sentence) => {
  expect(await check(...args)).toEqual({ status: 64, stdout: '', stderr: expect.stringContaining(sentence) });
});

describe('in Windows shells', () => {
  /** Exits immediately, so that the report shows its arguments. */
  const printsArguments = [node, '-e', 'console.error(process.argv.slice(1).join(" "))'];

  it("the program's command line needs no leading --, and keeps its own options", async () => {
    const { stdout } = await check('--seed', '7', ...printsArguments, '--', '--runs', 'many');
    expect(stdout).toContain('| --runs many');
  });

  it.each([
    ['class/*', ['class/ana (1)', 'class/bo']],
    ['cl?ss/*(1)/', ['class/ana (1)']],
    ['*/bo', ['class/bo']],
    ['class/bo class/list.txt .', ['class/bo', '.']],
  ])('--each expands %s itself, and finds the command after it', async (words, folders) => {
    await writeFolder(join(folder, 'class'), { 'bo/a': '', 'ana (1)/a': '', '.git/a': '', 'list.txt': '' });
    // Windows treats every file as executable, but its shells do not expand globs into file names.
    const given = words.split(' ').filter((word) => process.platform !== 'win32' || !word.endsWith('.txt'));
    const { stdout } = await check('--each', ...given, node, '-e', 'process.exit(3)');
    expect(parse(stdout, { columns: true })).toMatchObject(
      folders.map((each) => ({
        folder: expect.toBeOneOf([each, join(each)]),
        explanation: expect.stringContaining('status 3'),
      })),
    );
  });

  it('nothing is checked if a glob has no matches', async () => {
    expect(await check('--each', '.', 'clas/*', node)).toMatchObject({ status: 66, stdout: '' });
  });

  it("Python's debug output ignores the system code page", { tags: 'python' }, async ({ onTestFinished }) => {
    vi.stubEnv('PYTHONIOENCODING', 'gbk');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { stdout } = await check('python3', '-c', 'import sys; print("选举", file=sys.stderr)');
    expect(stdout).toContain('| 选举');
  });
});

describe('a starter program', () => {
  async function expectFirstFailure(language: string, ...program: string[]): Promise<void> {
    expect((await check('--start', language)).status).toBe(0);
    const { failure } = JSON.parse((await check('--json', '--patience', '50', '--', ...program)).stdout);
    expect(failure).toMatchObject({ rule: { title: 'Candidates 1' }, differsAtStep: null });
  }

  it('in JavaScript speaks the protocol', () => expectFirstFailure('javascript', node, 'raft.mjs'));
  it('in Go speaks the protocol', { tags: 'go' }, () => expectFirstFailure('go', 'go', 'run', 'raft.go'));

  it('in Python passes once its handlers are filled in', { tags: 'python' }, async () => {
    const reference = join(import.meta.dirname, 'support', 'reference.py');
    expect(await check('--runs', '8', '--', 'python3', reference)).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/snapshots +passed 8 runs\nclients +passed 8 runs/),
    });
  });

  it('never overwrites an existing file', async () => {
    writeFileSync(join(folder, 'raft.py'), 'my work');
    expect(await check('--start', 'python')).toMatchObject({
      status: 73,
      stderr: expect.stringContaining('was not overwritten'),
    });
    expect(readFileSync(join(folder, 'raft.py'), 'utf8')).toBe('my work');
  });
});

describe('a misbehaving program', { tags: 'posix' }, () => {
  const leavesChild = 'sleep 600 & echo $! > pid';
  const pidIn = (name: string) => Number(readFileSync(join(folder, name, 'pid'), 'utf8'));

  function submit(name: string, script: string): void {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'run'), `#!/bin/sh\n${leavesChild}\n${script}\n`, { mode: 0o755 });
  }

  it('gets a specific diagnosis, leaves no process behind and does not stop the grading', async () => {
    const scripts = {
      exits: ['exit 3', 'ended with status 3'],
      '=chats': ['echo "Hello, world"; wait', 'wrote "Hello, world" to stdout'],
      miscounts: [`echo '{"id":0}'; wait`, 'has another id'],
      floods: ['yes | tr -d "\\n"', 'more than 1 MB to stdout'],
      shouts: ['yes >&2', 'printed more than 10 MB'],
      works: [`exec "${node}" "${model}"`, ''],
    };
    for (const [name, [script]] of Object.entries(scripts)) submit(name, script!);
    for (const name of ['empty', 'loops']) mkdirSync(join(folder, name));
    symlinkSync('run', join(folder, 'loops', 'run'));

    const names = ['empty', 'loops', ...Object.keys(scripts)];
    const { status, stdout } = await check('--each', ...names, '--runs', '1', '--', './run');
    const rows = parse<Record<string, string>>(stdout, { columns: true });
    const sentences = ['no such program', 'Cannot start', ...Object.values(scripts).map(([, sentence]) => sentence!)];
    expect(rows.map((row) => row['explanation'])).toEqual(sentences.map((each) => expect.stringContaining(each)));
    expect(rows[3]).toMatchObject({ folder: "'=chats", elections: 'failed', replication: 'not run' });
    expect(rows.at(-1)).toMatchObject({ folder: 'works', persistence: 'passed', rule: '', link: '' });
    expect(status).toBe(1);
    await expect.poll(() => Object.keys(scripts).map(pidIn).filter(isRunning)).toEqual([]);
  });

  it('is killed if it hangs, and its debug output is shown', async () => {
    submit('silent', 'echo thinking >&2; wait');
    const { stdout } = await check('--patience', '1', '--', 'sh', '-c', 'cd silent; ./run');
    expect(stdout).toMatch(/\| thinking[^]*No answer for 3 s/);
    await expect.poll(() => isRunning(pidIn('silent'))).toBe(false);
  });

  it('is also killed by Ctrl+C', async () => {
    submit('silent', 'touch ready; wait');
    const checker = spawn(node, [...command, '--each', 'silent', '--', './run'], { cwd: folder, stdio: 'ignore' });
    await expect.poll(() => existsSync(join(folder, 'silent', 'ready'))).toBe(true);
    checker.kill('SIGINT');
    expect(await once(checker, 'exit')).toEqual([null, 'SIGINT']);
    await expect.poll(() => isRunning(pidIn('silent'))).toBe(false);
  });
});
