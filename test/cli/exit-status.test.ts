import { once } from 'node:events';
import { createServer } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { RunningMember } from '../../src/cli/members/running-member.ts';
import { controlSocketPath } from '../../src/system/control-socket-path.ts';
import { writeFolder } from '../support/members/folders.ts';
import { Laptops } from '../support/members/harness.ts';
import { writeNote } from '../support/members/notes.ts';
import { Shell } from './support/shell.ts';

const laptops = new Laptops();
afterAll(() => laptops.close());

it('without a majority, only a command whose change is pending exits with 76', async () => {
  const [shelf, bo] = await laptops.clusterOf(['Shelf', 'Bo'].map((name) => ({ name, votes: 'keep' })));
  const note = await writeNote(shelf!, 'Plan');
  const vault = await laptops.folder();
  const backup = path.join(vault, 'camp.raftpad');
  await writeFolder(vault, { 'Map.md': 'North' });
  await shelf!.call('backup.save', { path: backup });
  await bo!.end('SIGKILL');
  await shelf!.until('no leader is left', ({ cluster }) => cluster?.leader === null);

  const statusOf = async (method: string, params: object): Promise<number | null> =>
    (await Shell.of(shelf!).run('call', method, JSON.stringify({ ...params, timeoutMs: 100 }))).status;
  expect(await statusOf('notes.append', { note, text: 'Tents', committed: true })).toBe(76);
  expect(await statusOf('notes.read', { note, linearizable: true })).toBe(75);
  expect(await statusOf('notes.import', { path: vault, committed: true })).toBe(75);
  expect(await statusOf('backup.import', { path: backup, committed: true })).toBe(75);
  const strictImports = [vault, backup].map((source) => Shell.of(shelf!).run('import', source, '--committed'));
  expect((await Promise.all(strictImports)).map(({ status }) => status)).toEqual([75, 75]);
  expect(await Shell.of(shelf!).output('import', vault)).toContain(
    'Imported 1 note. Saved on this laptop until a majority is back: 1.',
  );
  // The pending edit makes the member do a read first.
  expect(await statusOf('leave', {})).toBe(75);
});

it('an import fails only if it finds files but supports none of them', async () => {
  const [shelf] = await laptops.clusterOf([{ name: 'Shelf' }]);
  const run = async (files: Record<string, string>) =>
    Shell.of(shelf!).run('import', await writeFolder(await laptops.folder(), files));
  expect((await run({ '.DS_Store': '' })).status).toBe(0);
  expect((await run({ 'Map.md': 'North', 'Camp.enex': '' })).status).toBe(0);
  expect(await run({ 'Map.md': 'North', 'Camp.enex': '' })).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('Imported 0') as string,
  });
  expect((await run({ 'Diary.md': 'A long day.\n'.repeat(90_000) })).status).toBe(1);
  const keep = await run({ 'Labels.txt': 'Camp', 'Tents.json': '{}', 'Tents.html': '' });
  expect(keep.status).toBe(1);
  expect(keep.stderr).toContain('to Markdown first');
});

it.each([
  ['status', 'unavailable'],
  ['notes.read', 'tryAgain'],
  ['notes.append', 'unconfirmed'],
])('if the member exits while responding to %s, the CLI fails with the reason %s', async (method, reason) => {
  const folder = await laptops.folder();
  const server = createServer((socket) =>
    createInterface({ input: socket }).once('line', () => socket.end('{"jsonrpc":"2.')),
  );
  onTestFinished(() => void server.close());
  await once(server.listen(controlSocketPath(folder)), 'listening');
  await expect((await RunningMember.connect(folder))!.request(method, {})).rejects.toMatchObject({ reason });
});
