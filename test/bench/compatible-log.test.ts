import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { supportedFeatureLevel } from '../../src/notes/supported-level.ts';
import { asLogIndex, asMemberId, asSequence, asTerm, type CommandEntry } from '../../src/raft/types.ts';
import { levelOf } from '../../src/replica/raft/command-codec.ts';
import { openLogStore } from '../../src/storage/log/log-store.ts';
import { GeneratedLog } from './aged/generated-log.ts';
import { encodeAtLevel, fillAnyVersion } from './compatible-log.ts';

const createNote = (digit: string) => ({ type: 'create-note', note: digit.repeat(32), title: 'Plan' }) as const;

it.each([1, supportedFeatureLevel])('generated entries continue a log of level %i at that level', async (level) => {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-bench-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const index = asLogIndex(1);
  const term = asTerm(1);
  const member = asMemberId('ana');
  const payload = encodeAtLevel(createNote('a'), level);
  const entry: CommandEntry = { kind: 'command', index, term, member, sequence: asSequence(1), payload };
  const hardState = { epoch: 0, term, votedFor: null, commitIndex: index };
  const first = await openLogStore(join(folder, 'log'));
  await first.store.write({ resetTo: null, truncateFrom: null, entries: [entry], hardState, mustSync: true });
  await first.store.close();

  await fillAnyVersion(folder, [createNote('b')]);

  const { store, restored } = await openLogStore(join(folder, 'log'));
  await store.close();
  expect([...restored.entries].map((each) => each.kind === 'command' && levelOf(each.payload))).toEqual([level, level]);
  expect(new GeneratedLog(restored, [member]).state.featureLevel).toBe(level);
});
