import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseSeeds } from './command-line.ts';

const fuzz = (...args: string[]) =>
  spawnSync(process.execPath, [join(import.meta.dirname, 'main.ts'), ...args], { encoding: 'utf8' });

it('a range includes both ends, and only a single seed is a replay', () => {
  expect(parseSeeds('81..100')).toEqual({ first: 81, last: 100, count: 20, isReplay: false });
  expect(parseSeeds('7..7')).toEqual({ first: 7, last: 7, count: 1, isReplay: false });
  expect(parseSeeds('7')).toEqual({ first: 7, last: 7, count: 1, isReplay: true });
});

it.each(['', 'x', '5..1', '1..', '..5', '1.5', '1-5', '1..2..3', '1..99999999999999999999'])(
  'rejects --seeds “%s”',
  (text) => {
    expect(() => parseSeeds(text)).toThrow(`not “${text}”`);
  },
);

it('lists the targets when given no name', () => {
  const { status, stdout } = fuzz();
  expect(status).toBe(0);
  expect(stdout).toMatch(/^ {2}swarm +\w/m);
});

it.each([
  ['swam', 'no target named “swam”'],
  ['simulate 1 5', "Unexpected argument '1'"],
  ['simulate --workers 0', '--workers expects a whole number of at least 1'],
  ['simulate --votes all', 'Choose from: keep, shrink'],
])('rejects “%s” without a stack trace', (command, message) => {
  const { status, stderr } = fuzz(...command.split(' '));
  expect(status).toBe(1);
  expect(stderr).toContain(message);
  expect(stderr).not.toMatch(/^\s+at /m);
});
