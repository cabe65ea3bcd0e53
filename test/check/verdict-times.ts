/**
 * Measures the CPU time of `raftpad check` and its program on a sample of the planted mistakes. Needs Linux.
 *
 *     node test/check/verdict-times.ts out/command.cjs OTHER/out/command.cjs
 */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { median } from '../bench/bench-results.ts';
import { descendantsOf } from '../support/processes.ts';
import { mistakes, stylesOf, type Mistake } from './support/variations.ts';

const model = join(import.meta.dirname, 'support', 'model-process.ts');
const sample = (Object.keys(mistakes) as Mistake[]).filter((_, position) => position % 10 === 4);
const ticksPerSecond = 100;

for (const command of process.argv.slice(2)) {
  const times = [];
  for (const mistake of sample) times.push({ mistake, ...(await secondsOf(command, mistake)) });
  console.table(times);
  console.log(command, {
    verdict: median(times.map(({ verdict }) => verdict)),
    end: median(times.map(({ end }) => end)),
  });
}

/**
 * Returns the CPU time until the failed run has been shrunk and reported (`verdict`), and until the command exits
 * (`end`).
 */
async function secondsOf(command: string, mistake: Mistake): Promise<{ verdict: number; end: number }> {
  const check = [process.execPath, command, 'check', '--up-to', 'clients', '--out', devNull];
  const program = [process.execPath, model, mistake, ...stylesOf(mistake)];
  // The shell outlives the command, so we can still read the command's CPU time from it.
  const shell = spawn('sh', ['-c', '"$@" 2>&1; echo ended; read _', 'sh', ...check, '--', ...program]);
  let verdict = Infinity;
  for await (const line of createInterface({ input: shell.stdout })) {
    if (/^(A scene from a later stage|Broken rule|Damage)/.test(line))
      verdict = Math.min(verdict, treeSeconds(shell.pid!));
    if (line === 'ended') break;
  }
  const end = treeSeconds(shell.pid!);
  shell.stdin.end();
  return { verdict, end };
}

/** Sums the CPU time of a process tree. Retries if a process exits meanwhile, because its time then moves to its parent. */
function treeSeconds(root: number): number {
  try {
    const ticks = [root, ...descendantsOf(root)].flatMap((pid) =>
      readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ').slice(11, 15),
    );
    return ticks.reduce((sum, each) => sum + Number(each), 0) / ticksPerSecond;
  } catch {
    return treeSeconds(root);
  }
}
