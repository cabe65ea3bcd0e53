import { execFileSync } from 'node:child_process';
import type { Command } from '../../src/notes/types.ts';
import { commandBundle } from '../cli/support/shell.ts';
import { fill } from '../support/members/filled-log.ts';
import { Laptops } from '../support/members/harness.ts';
import { median, roundResult } from './bench-results.ts';
import { countOption, type Values } from './command-line/options.ts';
import type { Report } from './types.ts';

const noteCount = 5_000;

export const cliOptions = { rounds: countOption('the number of calls', 30) };

/** Measures the overhead of `raftpad cat TITLE` over Node's startup time, in a group with 5,000 notes. */
export async function benchCli({ rounds }: Values<typeof cliOptions>): Promise<Report> {
  const laptops = new Laptops();
  try {
    const prepared = await laptops.start({ name: 'Shelf' });
    await prepared.call('create', { clusterName: 'Field team' });
    await prepared.end('SIGTERM');
    await fill(prepared, notes());
    const member = await laptops.startIn(prepared.dataDirectory, prepared.options);
    await member.call('notes.list', { linearizable: true, timeoutMs: 60_000 });

    const nodeMs: number[] = [];
    const catMs: number[] = [];
    for (let round = 0; round < rounds; round += 1) {
      nodeMs.push(timeOf('--eval', ''));
      catMs.push(timeOf(commandBundle, 'cat', `Note ${round % noteCount}`, '--data-dir', member.dataDirectory));
    }
    return {
      figures: {
        'command.nodeMs': roundResult(median(nodeMs)),
        'command.catMs': roundResult(median(catMs)),
        'command.extraMs': roundResult(median(catMs) - median(nodeMs)),
      },
    };
  } finally {
    await laptops.close();
  }
}

function timeOf(...args: string[]): number {
  const startMs = performance.now();
  execFileSync(process.execPath, args);
  return performance.now() - startMs;
}

function* notes(): Generator<Command> {
  const lines = Array.from({ length: 30 }, () => 'Two tents and a rope for the boats');
  for (let number = 0; number < noteCount; number += 1) {
    const note = number.toString(16).padStart(32, '0');
    yield { type: 'create-note', note, title: `Note ${number}` };
    yield { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...lines]] };
  }
}
