import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { onTestFinished } from 'vitest';
import { buildIfNeeded } from '../../../build/build.ts';
import { outputDirectory, projectDirectory } from '../../../build/project.ts';

const model = pathToFileURL(join(projectDirectory, 'test', 'check', 'support', 'model-process.ts')).href;

/** Returns the source of a student's program that makes these mistakes. */
export const sourceWith = (...mistakes: string[]): string =>
  `process.argv.push(...${JSON.stringify(mistakes)}); await import(${JSON.stringify(model)});`;

/** Runs `raftpad check --play` until the test ends. Returns the page's address and the program's file. */
export async function startPlay(source: string, ...options: string[]): Promise<{ address: string; program: string }> {
  await buildIfNeeded(['command']);
  const folder = mkdtempSync(join(tmpdir(), 'raftpad-student-'));
  const program = join(folder, 'raft.mjs');
  writeFileSync(program, source);
  const args = [join(outputDirectory, 'command.cjs'), 'check', '--play', ...options, '--', process.execPath, program];
  const command = spawn(process.execPath, args, { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
  const ended = once(command, 'exit');
  onTestFinished(async () => {
    command.kill();
    await ended;
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });
  const [address] = await once(createInterface({ input: command.stdout }), 'line');
  return { address, program };
}
