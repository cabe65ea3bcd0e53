/** Throwaway laptops on the loopback interface that form one group with a sample note. */
import { once } from 'node:events';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { RunningMember } from '../../src/command/members/running-member.ts';
import { ScriptError } from '../project.ts';
import type { AppOptions } from './dev-app.ts';

export interface DemoLaptop extends AppOptions {
  readonly name: string;
  readonly profileFolder: string;
}

const names = ['Ana', 'Bo', 'Chen', 'Dora', 'Eva', 'Finn', 'Gus'];
export const maxLaptops = names.length;

const host = '127.0.0.1';
const waitLimitMs = 120_000;
/** Closing a window takes its laptop offline, without a question. */
const settings = { keepRunning: false, checkForUpdates: false };

/** Creates the profiles. The apps store all their data in `folder`. */
export async function prepareLaptops(folder: string, count: number): Promise<DemoLaptop[]> {
  // Without mDNS, the laptops only find each other after a restart if their ports stay the same.
  const ports = await freePorts(count);
  return Promise.all(
    names.slice(0, count).map(async (name, position) => {
      const profileFolder = path.join(folder, name);
      await mkdir(profileFolder);
      await writeFile(path.join(profileFolder, 'settings.json'), JSON.stringify(settings));
      return {
        name,
        profileFolder,
        args: [
          `--user-data-dir=${profileFolder}`,
          `--profile=${name}`,
          `--listen=${host}:${String(ports[position])}`,
          '--no-mdns',
        ],
        variables: { XDG_STATE_HOME: path.join(folder, 'state'), RAFTPAD_DEV_TILE: `${position}/${count}` },
      };
    }),
  );
}

/** Joins the starting apps into a group, and resolves when every laptop is a voter. */
export async function formGroup(laptops: readonly DemoLaptop[]): Promise<void> {
  const [founder, ...others] = await Promise.all(
    laptops.map(({ name, profileFolder }) =>
      waitFor(`${name} to start`, () => RunningMember.connect(path.join(profileFolder, 'member'))),
    ),
  );
  if (founder === undefined) return;
  await founder.call('create', { clusterName: 'Demo' });
  const { note } = await founder.call('notes.create', { title: 'Welcome to Raftpad' });
  const text = await readFile(path.join(import.meta.dirname, 'sample-note.md'), 'utf8');
  await founder.call('notes.append', { note, text });
  for (const member of others) {
    const { link } = await founder.call('createInvite', { timeoutMs: waitLimitMs });
    await member.call('joinByInvite', { link });
  }
  await waitFor('every laptop to become a voter', async () => {
    const { cluster } = await founder.call('status', {});
    return cluster?.members.filter(({ vote }) => vote).length === laptops.length ? cluster : null;
  });
}

/** Polls until the result is not null. Does not keep the process alive after Ctrl+C. */
async function waitFor<Result>(what: string, attempt: () => Promise<Result | null>): Promise<Result> {
  const deadlineMs = Date.now() + waitLimitMs;
  while (Date.now() < deadlineMs) {
    const result = await attempt();
    if (result !== null) return result;
    await delay(100, undefined, { ref: false });
  }
  throw new ScriptError(`Timed out waiting for ${what}. Look for errors above, or try fewer laptops.`);
}

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, host));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  for (const server of servers) server.close();
  return ports;
}
