/** @module-tag linux */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../../build/project.ts';
import { benchmarks } from '../benchmarks.ts';
import { readCommandLine, type Invocation } from './command-line.ts';

const read = (command: string) => readCommandLine(benchmarks, command.split(' ').filter(Boolean));
const invocationOf = (command: string) => read(command) as Invocation;
const helpOf = (command: string) => (read(command) as { help: string }).help;

it.each(['', '--help'])('“%s” lists every benchmark and the common options', (command) => {
  for (const term of [...benchmarks.keys(), '--json', '--sync-ms MS'])
    expect(helpOf(command)).toMatch(new RegExp(`^ {2}${term} +\\w`, 'm'));
});

it('a benchmark’s help shows its parts, and the defaults with which it runs', () => {
  const help = helpOf('commit --help');
  expect(help).toMatch(/^ {2}--members N,N .*\(default: 3,5\)$/m);
  expect(help).toMatch(/^ {2}registers +\w/m);
  expect(help).not.toContain('--notes');
  expect(invocationOf('commit').values).toEqual({
    parts: ['edits', 'registers', 'library'],
    members: [3, 5],
    rounds: 5,
    seconds: 2,
    against: null,
  });
});

it('a given value replaces each part’s own default', () => {
  expect(invocationOf('compare --against 0.8').values['seconds']).toEqual({ commit: 0.5, soak: 5 });
  expect(invocationOf('compare --against 0.8 --seconds 1').values['seconds']).toEqual({ commit: 1, soak: 1 });
});

it('a shared prefix selects its parts, which run in the declared order', () => {
  expect(invocationOf('features --parts mirror,export').values['parts']).toEqual([
    'export-markdown',
    'export-word',
    'mirror',
  ]);
});

it.each([
  ['failover --parts kill --against 0.8 --rounds 4', 4, ['--parts', 'kill', '--rounds', '1']],
  ['idle --against 0.8 --seconds 5', 1, ['--seconds', '5']],
  ['trace paper.json --against 0.8', 3, [resolve('paper.json')]],
])('“%s” runs each version with arguments that it accepts', (command, count, args) => {
  const { name, separateRuns } = invocationOf(command);
  expect(separateRuns).toEqual({ count, args });
  expect(readCommandLine(benchmarks, [name, ...args, '--json'])).toMatchObject({ separateRuns: null });
});

it('accepts the commands in the table of results', () => {
  const page = readFileSync(join(projectDirectory, 'docs/development/bench.md'), 'utf8');
  const commands = Array.from(page.matchAll(/\| \[`([^`]+)`\]\(#(\w+)\)/g));
  expect(commands.length).toBeGreaterThan(0);
  for (const [, command, name] of commands) expect(invocationOf(command!).name).toBe(name);
});

it.each([
  ['comit', 'no benchmark named “comit”'],
  ['commit --round 3', "Unknown option '--round'"],
  ['commit --parts edit', 'Choose from: edits, registers'],
  ['commit --members 3,7', 'at most 5, not “7”'],
  ['commit --rounds 0', 'at least 1'],
  ['commit --seconds x', 'a number above 0'],
  ['commit --sync-ms 1000', 'from 0 to 999'],
  ['commit --members 5 --against etcd', '--members must include 3'],
  ['commit edits', 'Unexpected argument “edits”'],
  ['keystroke --seconds 1', 'does not use --seconds'],
  ['keystroke --against etcd', 'one version of Raftpad'],
  ['soak --parts window --edits 10', '--edits applies only to --parts member'],
  ['features --against 0.8', 'does not use --against'],
  ['notes --against 0.8 --sync-ms 10', 'either --sync-ms or --against'],
  ['compare', 'needs --against VERSION'],
  ['trace', 'needs a FILE'],
])('rejects “%s”', (command, message) => {
  expect(() => read(command)).toThrow(message);
});

it('an invalid command line prints only the error, so nothing has been built or started', () => {
  const args = [join(import.meta.dirname, '../main.ts'), 'notebook', '--seconds', '1'];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(status).toBe(1);
  expect(stderr.trim().split('\n')).toEqual([
    'This benchmark does not use --seconds.',
    'For its options, run: npm run bench -- notebook --help',
  ]);
});
