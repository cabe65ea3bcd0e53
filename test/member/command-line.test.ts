import { execFile, spawn } from 'node:child_process';
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterEach, expect, it } from 'vitest';
import { Laptops } from '../support/members/harness.ts';
import { ProcessWatch } from '../support/process-watch.ts';

const program = path.join(import.meta.dirname, '../../out/member.cjs');
const laptops = new Laptops();
const children: ProcessWatch[] = [];
afterEach(async () => {
  await Promise.all(children.splice(0).map(kill));
  await laptops.close();
});

const terminal = (folder: string) => ({
  env: { ...process.env, RAFTPAD_DATA_DIR: folder, XDG_STATE_HOME: `${folder}.state` },
});
const local = ['--name', 'Shelf', '--no-mdns', '--listen', '127.0.0.1:0'];

/** Runs the program to completion. On failure, rejects with its `code` and `stderr`. */
const run = async (folder: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, [program, ...args], terminal(folder))).stdout.trim();

async function start(folder: string, args: readonly string[], expected: string): Promise<ProcessWatch> {
  const child = spawn(process.execPath, [program, ...local, ...args], terminal(folder));
  const watch = new ProcessWatch('The member Shelf', child);
  children.push(watch);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
  await expect.poll(() => output).toContain(expected);
  return watch;
}

const kill = (child: ProcessWatch): Promise<void> => child.end('SIGKILL');

const failure = (code: number, words: string) => ({ code, stderr: expect.stringContaining(words) });

it('--join joins on the first run, does nothing on the next, and never switches groups', async () => {
  const [[ana], [bo], folder] = await Promise.all([laptops.cluster('Ana'), laptops.cluster('Bo'), laptops.folder()]);
  const { link } = await ana!.call('createInvite', {});
  const first = await start(folder, ['--join', link], 'joined the group “Field team”');
  await expect(run(await laptops.folder(), ...local, '--join', link)).rejects.toMatchObject(failure(64, 'been used'));
  await kill(first);

  const other = await bo!.call('createInvite', {});
  await expect(run(folder, ...local, '--join', other.link)).rejects.toMatchObject(failure(64, 'in another group'));
  await start(folder, ['--join', link], 'already');
  expect(await run(folder, 'status')).toMatch(/^Shelf .* is in the group “Field team”/);
});

it('--create starts a group once, and invite prints a link for it', async () => {
  const [ana, folder] = await Promise.all([laptops.start({ name: 'Ana' }), laptops.folder()]);
  await kill(await start(folder, ['--create', 'Home'], 'started the group “Home”'));
  await start(folder, ['--create', 'Home'], 'already');
  await ana.call('joinByInvite', { link: await run(folder, 'invite') });
  await ana.until('it is in the group', ({ cluster }) => cluster?.name === 'Home');
});

it('invalid arguments produce an explanation, and create no files', async () => {
  const folder = await laptops.folder();
  await Promise.all([
    expect(run(folder, '--join', 'raftpad://join/AQ')).rejects.toMatchObject(failure(64, 'Copy the whole link')),
    expect(run(folder, '--create', ' ')).rejects.toMatchObject(failure(64, 'A name must be')),
    expect(run(folder, '--create', 'Home', '--join', 'x')).rejects.toMatchObject(failure(64, 'not both')),
    expect(run(folder, 'invite')).rejects.toMatchObject(failure(69, 'No member is running')),
  ]);
  expect(await readdir(folder)).toEqual([]);
});
