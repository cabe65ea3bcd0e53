import { execFile, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { appVersion, cacheDirectory } from '../../build/project.ts';
import { launchPackaged } from '../desktop/support/launch.ts';
import { ControlClient } from '../support/members/harness.ts';
import { userEnvironment } from './support/npm-installs.ts';
import { ProcessWatch } from '../support/process-watch.ts';

/** The path of each installed CLI, keyed by where it was installed from. */
const commands = JSON.parse(process.env['RAFTPAD_COMMANDS'] ?? '{}') as Record<string, string>;

describe.each(['the git URL', 'the packed file'])('The raftpad CLI installed from %s', (source) => {
  const command = commands[source] ?? '';
  const children: ProcessWatch[] = [];
  let folder: string;

  beforeAll(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'npm-'));
  });
  afterAll(async () => {
    await Promise.all(children.map(stop));
    await rm(folder, { recursive: true, force: true });
  });

  /** Each user has an empty home folder, and they share only the download cache. */
  const terminalOf = (person: string) => {
    const env = Object.entries(userEnvironment()).filter(([name]) => !name.startsWith('XDG_'));
    const own = { HOME: path.join(folder, person), XDG_CACHE_HOME: path.dirname(cacheDirectory()) };
    return { cwd: folder, env: { ...Object.fromEntries(env), ...own } };
  };
  const raftpad = async (person: string, ...args: string[]): Promise<string> =>
    (await promisify(execFile)(command, args, terminalOf(person))).stdout.trim();

  async function startMember(person: string, args: readonly string[], expected: string): Promise<ControlClient> {
    const child = spawn(
      command,
      ['member', '--name', person, '--no-mdns', '--listen', '127.0.0.1:0', ...args],
      terminalOf(person),
    );
    children.push(new ProcessWatch(`The member ${person}`, child));
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => (output += chunk.toString()));
    await expect.poll(() => output).toContain(expected);
    return await ControlClient.connect(path.join(folder, person, '.local', 'share', 'raftpad', 'member'));
  }

  it('prints its version and help', async () => {
    expect(await raftpad('Ana', '--version')).toBe(appVersion);
    expect(await raftpad('Ana', '--help')).toContain('--profile');
    expect(await raftpad('Ana', 'member', '--help')).toContain('--join LINK');
    await expect(raftpad('Ana', 'membr')).rejects.toMatchObject({ code: 64 });
  });

  it("completes the demo's tour", async () => {
    expect(await raftpad('Ana', 'demo', '--headless')).toContain('All four steps held.');
  });

  it('runs two members, which form a group and share a note', async () => {
    const ana = await startMember('Ana', ['--create', 'Field team'], 'started the group');
    const bo = await startMember('Bo', ['--join', await raftpad('Ana', 'invite')], 'joined the group');
    const { note } = await ana.call('notes.create', { title: 'Plan' });
    await ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Boats' }], committed: true });
    expect(await bo.call('notes.read', { note, linearizable: true })).toMatchObject({ title: 'Plan', text: 'Boats' });
    expect(await raftpad('Bo', 'status')).toMatch(/Ana \(.*\): here/);
    await Promise.all(children.splice(0).map(stop));
  });

  it('opens the app, with the options of npm start', async () => {
    const { page, watch } = await launchPackaged(
      command,
      ['--profile', 'chen', '--no-mdns'],
      terminalOf('Chen').env,
      60_000,
    );
    children.push(watch);
    await page.getByTestId('welcome').waitFor({ timeout: 60_000 });
    const member = await ControlClient.connect(path.join(folder, 'Chen', '.config', 'Raftpad-chen', 'member'));
    expect((await member.call('status', {})).self).toMatchObject({ name: 'Chen', mdns: false });
  });
});

const stop = (child: ProcessWatch): Promise<void> => child.end('SIGTERM');
