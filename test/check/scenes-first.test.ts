/** Scripted scenes run first to reveal mistakes early, but this never changes the grade. */
import { devNull } from 'node:os';
import { expect, it } from 'vitest';
import { basicStages } from '../../src/api/checked-run/checked-run.ts';
import { ProgramEndedError } from '../../src/check/protocol/protocol.ts';
import { checkProgram } from '../../src/check/search/check-program.ts';
import { checkOne } from '../../src/cli/check/check-one.ts';
import { reportEn } from '../../src/cli/check/words/en.ts';
import { modelProgram } from './support/model-program.ts';

const plan = { seed: 1, stages: basicStages, runs: 2 };

it.each([
  [true, ['replication', 'Broken rule', 'run', 'run', 'elections', 'replication']],
  [false, ['A scene', 'run', 'run', 'elections', 'replication', 'Broken rule']],
])('a mistake in a later stage is found before any random run starts (interactive: %s)', async (isForPerson, order) => {
  const lines: string[] = [];
  const terminal = {
    isJson: false,
    result: (_: unknown, more: readonly string[]) => void lines.push(...more),
    remark: (line: string) => void lines.push(line),
    progress: (line: string) => void lines.push(line.includes(' of 2') ? 'run' : ''),
  };
  await checkOne(() => modelProgram(['appends entries twice']), plan, {
    terminal,
    t: reportEn,
    isForPerson,
    command: 'raft',
    file: devNull,
  });
  expect(lines.flatMap((line) => /^(?:run|elections|replication|Broken rule|A scene)/.exec(line) ?? [])).toEqual(order);
});

it('a stage that fails only in random runs still determines the grade', async () => {
  const launch = () => modelProgram(['needs all votes'], (answer, { event }) => (event === 'command' ? {} : answer));
  const { stages, failure } = await checkProgram(launch, { ...plan, runs: null });
  expect([...stages.map(({ result }) => result), failure?.run.stage]).toEqual([
    'failed',
    'not run',
    'not run',
    'elections',
  ]);
});

it('a program that exits during a later stage still passes the earlier stage', async () => {
  const launch = () => {
    let hasEnded = false;
    return modelProgram([], (answer, { event }) => {
      if ((hasEnded ||= event === 'command')) throw new ProgramEndedError('Ended.');
      return answer;
    });
  };
  expect((await checkProgram(launch, plan)).stages.map(({ result }) => result)).toEqual([
    'passed',
    'failed',
    'not run',
  ]);
});
