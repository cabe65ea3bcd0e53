import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MemberRecord } from '../../../src/replica/disk/member-record.ts';
import { nodeFiles } from '../../../src/storage/files/file-layer.ts';
import { startSession } from '../../../src/storage/identity/member-file.ts';

it.each([
  { stored: null, given: 'Shelf\u200f', name: 'Shelf' },
  { stored: null, given: ' ', name: 'Laptop' },
  { stored: 'Shelf\u200f', given: 'Other', name: 'Shelf' },
  { stored: 'Sh\u00adelf', given: 'Other', name: 'Sh\u00adelf' },
])('a member starts with a name that the roster accepts: %j', async ({ stored, given, name }) => {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-record-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const memberFilePath = join(folder, 'member.json');
  if (stored !== null) await startSession(memberFilePath, stored);
  expect((await MemberRecord.open({ memberFilePath, files: nodeFiles }, given)).file.name).toBe(name);
});
