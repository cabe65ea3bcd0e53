import { readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { LogFile, maxLogBytes } from '../../electron/diagnostics/log-file.ts';
import { temporaryFolder } from './temporary-folder.ts';

it('the log keeps its newest lines in two files of limited size', async () => {
  const folder = temporaryFolder();
  const log = new LogFile(folder);
  for (let line = 1; line <= 2_000; line += 1) log.write('member', 'info', `${'x'.repeat(1_900)} ${line}`);
  const sizes = readdirSync(path.join(folder, 'logs')).map((name) => statSync(path.join(folder, 'logs', name)).size);
  expect(sizes).toHaveLength(2);
  expect(Math.max(...sizes)).toBeLessThan(1.01 * maxLogBytes);
  const numbers = (await log.lines()).map((line) => Number(line.split(' ').at(-1))).reverse();
  expect(numbers.length).toBeGreaterThan(500);
  expect(numbers).toEqual(numbers.map((_, age) => 2_000 - age));
});

it.each([
  ["ENOSPC: no space left, open '/media/Ana's secret.md'", 'ENOSPC: no space left, open …'],
  ['SyntaxError: ..."text":"secret"... is not valid JSON', 'SyntaxError: ...…'],
  ['No note “secret”', 'No note …'],
  ['Cannot open raftpad://join/secret', 'Cannot open …'],
  ["The window's page did not load", "The window's page did not load"],
])('the log redacts quoted text and invite links from %s', async (text, logged) => {
  const log = new LogFile(temporaryFolder());
  log.write('shell', 'error', text);
  expect((await log.lines()).map((line) => line.replace(/^\S+ error shell: /, ''))).toEqual([logged]);
});

it('a log that cannot be written does not stop the app', async () => {
  const folder = temporaryFolder();
  writeFileSync(path.join(folder, 'logs'), 'in the way');
  const log = new LogFile(folder);
  log.write('shell', 'info', 'lost');
  expect(await log.lines()).toEqual([]);
});
