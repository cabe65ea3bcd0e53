/** Throwaway laptops on the loopback interface that form one group with a sample note. `npm run dev` uses them too. */
import { once } from 'node:events';
import { mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Settings } from '../../src/api/shell/shell.ts';
import { RunningMember } from '../../src/cli/members/running-member.ts';
import { ScriptError } from '../project.ts';

export interface DemoProfile {
  readonly name: string;
  readonly folder: string;
  readonly dataDirectory: string;
  /** The options that an app and a headless member have in common. */
  readonly networkArgs: readonly string[];
  /** All options for an app. */
  readonly args: readonly string[];
  readonly variables: Readonly<Record<string, string>>;
}

export interface SampleNote {
  readonly title: string;
  readonly text: string;
}

const names = ['Ana', 'Bo', 'Chen', 'Dora', 'Eva', 'Finn', 'Gus'];
export const maxLaptops = names.length;

const host = '127.0.0.1';
const waitLimitMs = 120_000;
/** Closing a window takes its laptop offline without prompting. */
const commonSettings = { keepRunning: false, checkForUpdates: false };
/** The path of a Unix socket is limited to 103 bytes, and the demo's own folders and files take about half of that. */
const maxTemporaryPathBytes = 50;

export async function createDemoFolder(): Promise<string> {
  const isTooLong = process.platform !== 'win32' && Buffer.byteLength(os.tmpdir()) > maxTemporaryPathBytes;
  try {
    return await mkdtemp(path.resolve(isTooLong ? '/tmp' : os.tmpdir(), 'raftpad-demo-'));
  } catch (error) {
    throw new ScriptError(`Could not create a temporary folder. Set TMPDIR to a writable one. ${String(error)}`);
  }
}

/** The laptops store all their data in `demoFolder`. */
export async function prepareProfiles(
  demoFolder: string,
  count: number,
  settings: Partial<Settings> = {},
): Promise<DemoProfile[]> {
  // Without mDNS, the laptops only find each other after a restart if their ports stay the same.
  const ports = await freePorts(count);
  return Promise.all(
    names.slice(0, count).map(async (name, position) => {
      const folder = path.join(demoFolder, name);
      await mkdir(folder);
      await writeFile(path.join(folder, 'settings.json'), JSON.stringify({ ...commonSettings, ...settings }));
      const networkArgs = [`--listen=${host}:${String(ports[position])}`, '--no-mdns'];
      return {
        name,
        folder,
        dataDirectory: path.join(folder, 'member'),
        networkArgs,
        args: [`--user-data-dir=${folder}`, `--profile=${name}`, ...networkArgs],
        variables: { XDG_STATE_HOME: path.join(demoFolder, 'state'), RAFTPAD_DEMO_TILE: `${position}/${count}` },
      };
    }),
  );
}

/** Joins the starting laptops into a group. Returns the ID of the note once every laptop has it, and knows that all of them are voters. */
export async function formGroup(
  profiles: readonly DemoProfile[],
  { title, text }: SampleNote,
  signal: AbortSignal,
): Promise<string> {
  const members: RunningMember[] = [];
  for (const { name, dataDirectory } of profiles)
    members.push(await waitFor(`${name} to start`, () => RunningMember.connect(dataDirectory), signal));
  const [founder, ...others] = members;
  if (founder === undefined) throw new RangeError('A group needs at least one laptop.');
  // As in the app. With the API's default rule, laptops give up their votes, and the last one would commit alone.
  await founder.call('create', { clusterName: 'Demo' });
  for (const member of others) {
    const { link } = await founder.call('createInvite', { timeoutMs: waitLimitMs });
    await member.call('joinByInvite', { link });
  }
  for (const member of members) {
    const isSettled = async (): Promise<boolean> => {
      const { cluster } = await member.call('status', {});
      return (
        cluster?.members.filter(({ vote }) => vote).length === members.length &&
        cluster.appliedIndex === cluster.lastIndex
      );
    };
    await waitFor('every laptop to become a voter', isSettled, signal);
  }
  // The note comes last, so that the Raft panel opens on entries that a newcomer recognises.
  const { note } = await founder.call('notes.create', { title });
  if (text !== '') await founder.call('notes.append', { note, text, committed: true });
  for (const member of members) await member.call('notes.list', { linearizable: true });
  return note;
}

/** Polls until the result is neither null nor false. Throws ScriptError, or the reason of `signal`. */
export async function waitFor<Result>(
  what: string,
  attempt: () => Promise<Result | null | false> | Result | null | false,
  signal: AbortSignal,
  limitMs = waitLimitMs,
): Promise<Result> {
  const deadlineMs = performance.now() + limitMs;
  do {
    signal.throwIfAborted();
    const result = await attempt();
    if (result !== null && result !== false) return result;
    await delay(100);
  } while (performance.now() < deadlineMs);
  throw new ScriptError(`Timed out waiting for ${what}.`);
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, host));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  for (const server of servers) server.close();
  return ports;
}
