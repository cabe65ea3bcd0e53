import { mkdtempSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseCheckedRun, type CheckStage } from '../../src/api/checked-run/checked-run.ts';
import { SceneLessons } from '../../src/check/play/scene-lessons.ts';
import { ProgramEndedError, type RaftProgram } from '../../src/check/protocol/protocol.ts';
import { reportedStore } from '../../src/check/protocol/reported-store.ts';
import { codeVersion } from '../../src/cli/check/play/code-version.ts';
import { writeFolder } from '../support/members/folders.ts';
import { modelProgram } from './support/model-program.ts';

const play = (program: RaftProgram, stage: CheckStage) =>
  new SceneLessons(() => program, { command: 'raft', stage: null, seed: 1 }).play(stage, new AbortController().signal);

it('lessons continue after a failed scene, and each records a valid run that includes the key-value store', async () => {
  const { scenes } = await play(
    modelProgram(['no-op', 'reads without the log', 'trusts one follower with a read']),
    'clients',
  );
  const failed = scenes.filter(({ run }) => parseCheckedRun(run)!.damage !== null);
  expect(failed.map(({ name }) => name)).toEqual(['a read with one follower of four', 'a read after half a round']);
  expect(failed[0]?.run?.steps.at(-1)?.store).toEqual({
    values: [['x', 'Bread']],
    clients: [['1', '{"number":1,"value":"Bread"}']],
  });
});

it('a program cannot pass a lesson by doing nothing', async () => {
  const { scenes } = await play(modelProgram(['returns nothing to RequestVote']), 'elections');
  expect(scenes.map(({ run }) => run?.damage?.kind)).toEqual(Array(3).fill('progress'));
});

it('a program that has exited is sent no more events', async () => {
  const ask = () => Promise.reject(new ProgramEndedError('Ended.'));
  const { stages, scenes } = await play({ ...modelProgram([]), ask }, 'elections');
  expect([stages, ...scenes.map(({ run }) => run && run.damage?.text)]).toEqual([null, 'Ended.', null, null]);
});

it('a lesson asks no question if the program fails before reaching it', async () => {
  const { scenes } = await play(modelProgram(['counts a vote twice']), 'elections');
  expect(scenes.filter(({ steps }) => steps === null).map(({ name }) => name)).toEqual(['late and repeated votes']);
});

it('cancelling closes a program that hangs, and lets the next request run', async () => {
  const request = new AbortController();
  const hanging = {
    ...modelProgram([]),
    ask: () => new Promise(() => request.abort()),
    close: vi.fn(async () => undefined),
  };
  const programs = [hanging, modelProgram([])];
  const lessons = new SceneLessons(() => programs.shift()!, { command: 'raft', stage: null, seed: 1 });
  await expect(lessons.play('replication', request.signal)).rejects.toThrow('aborted');
  expect(hanging.close).toHaveBeenCalledOnce();
  expect((await lessons.play('elections', new AbortController().signal)).scenes[0]?.run?.damage).toBeNull();
});

it('a malformed store is ignored, and a large one is truncated', () => {
  expect(reportedStore({ state: { store: 'memory', clients: [1] } })).toBeNull();
  const store = Object.fromEntries(Array.from({ length: 50 }, (_, key) => [key, 'x'.repeat(999)]));
  expect(reportedStore({ state: { store } })?.values?.map(([, value]) => value.length)).toEqual(Array(10).fill(200));
});

it('the code version depends on the sources, not on files that the program writes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'raftpad-student-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const version = () => codeVersion(['./raft', 'debug.log'], folder);
  const noticed: string[] = [];
  for (const file of ['raft', 'raft.py', 'src/log/store.go', 'debug.log', 'failed.raftrun', 'target/made.rs']) {
    const before = await version();
    await writeFolder(folder, { [file]: 'changed' });
    if ((await version()) !== before) noticed.push(file);
  }
  expect(noticed).toEqual(['raft', 'raft.py', 'src/log/store.go']);

  const before = await version();
  utimesSync(join(folder, 'raft.py'), 0, 0);
  expect(await version()).toBe(before);
});
