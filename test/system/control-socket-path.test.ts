/**
 * Emulates Windows on Linux. A pipe name becomes a socket in the working directory, and a symlink provides another
 * spelling of the same path.
 *
 * @module-tag linux
 */
import { once } from 'node:events';
import { mkdir, mkdtemp, realpath, rm, symlink } from 'node:fs/promises';
import { createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { RunningMember } from '../../src/cli/members/running-member.ts';
import { serveControlSocket } from '../../src/rpc/server/control-socket.ts';
import type { Handlers } from '../../src/rpc/server/rpc.ts';
import { controlSocketPath } from '../../src/system/control-socket-path.ts';

const usual = { platform: process.platform, folder: process.cwd() };
let folder: string;

beforeEach(async () => {
  folder = await realpath(await mkdtemp(join(tmpdir(), 'raftpad-pipes-')));
  process.chdir(folder);
  await mkdir('Data');
  for (const spelling of ['data', 'DATA']) await symlink('Data', spelling);
  Object.defineProperty(process, 'platform', { value: 'win32' });
});
afterEach(async () => {
  Object.defineProperty(process, 'platform', { value: usual.platform });
  process.chdir(usual.folder);
  await rm(folder, { recursive: true });
});

async function startMember(spelling: string): Promise<void> {
  const socket = await serveControlSocket(spelling, {} as Handlers, () => () => undefined);
  onTestFinished(() => socket.close());
}

it.each([
  ['Data', 'data'],
  ['data', 'Data'],
  ['data', 'DATA'],
])('on Windows, a member started in %s can be reached through the path %s', async (started, asked) => {
  await startMember(started);
  expect(await RunningMember.connect(asked)).not.toBeNull();
});

it('a client from an earlier release finds a member under the path it was started with', async () => {
  await startMember('data');
  const socket = createConnection(controlSocketPath('data'));
  await expect(once(socket, 'connect')).resolves.toEqual([]);
});

it('the CLI finds a member from an earlier release under the path it was started with', async () => {
  const member = createServer((socket) => socket.destroy()).listen(controlSocketPath('data'));
  onTestFinished(() => void member.close());
  await once(member, 'listening');
  expect(await RunningMember.connect('data')).not.toBeNull();
});
