import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { ScriptError } from '../../build/project.ts';
import { pidOf } from './usage.ts';
import { ProcessWatch } from '../support/process-watch.ts';

interface Server {
  readonly child: ChildProcess;
  readonly watch: ProcessWatch;
}

/** A cluster of etcd servers on loopback, with the default settings. */
export class EtcdCluster {
  readonly #servers: readonly Server[];
  readonly leaderEndpoint: string;

  private constructor(servers: readonly Server[], leaderEndpoint: string) {
    this.#servers = servers;
    this.leaderEndpoint = leaderEndpoint;
  }

  /** The process IDs of all servers, the leader's first. */
  get pids(): number[] {
    const leader = this.#servers.findIndex((_, number) => clientUrl(number) === this.leaderEndpoint);
    const pids = this.#servers.map(pidOf);
    return [...pids.splice(leader, 1), ...pids];
  }

  static async start(size: number, folder: string): Promise<EtcdCluster> {
    const numbers = Array.from({ length: size }, (_, index) => index);
    const peers = numbers.map((number) => `m${number}=${peerUrl(number)}`).join();
    const servers = numbers.map((number) => startServer(number, join(folder, `etcd-${number}`), peers));
    try {
      await Promise.all(servers.map(untilSpawned));
      return new EtcdCluster(servers, await findLeader(numbers.map(clientUrl)));
    } catch (error) {
      await stop(servers);
      throw error;
    }
  }

  stop(): Promise<void> {
    return stop(this.#servers);
  }
}

export function etcdVersion(): string {
  return execFileSync('etcd', ['--version'], { encoding: 'utf8' }).split('\n')[0]!;
}

const clientUrl = (number: number): string => `http://127.0.0.1:${23790 + 10 * number}`;
const peerUrl = (number: number): string => `http://127.0.0.1:${23791 + 10 * number}`;

function startServer(number: number, folder: string, peers: string): Server {
  const options = {
    name: `m${number}`,
    'data-dir': folder,
    'listen-client-urls': clientUrl(number),
    'advertise-client-urls': clientUrl(number),
    'listen-peer-urls': peerUrl(number),
    'initial-advertise-peer-urls': peerUrl(number),
    'initial-cluster': peers,
    'log-level': 'error',
    logger: 'zap',
  };
  const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  const child = spawn('etcd', args, { stdio: ['ignore', 'ignore', 'inherit'] });
  return { child, watch: new ProcessWatch(`etcd ${options.name}`, child) };
}

async function untilSpawned({ child }: Server): Promise<void> {
  try {
    await once(child, 'spawn');
  } catch (error) {
    throw new ScriptError(`Could not start etcd (${String(error)}). On Debian: apt-get install etcd-server`);
  }
}

async function findLeader(endpoints: readonly string[]): Promise<string> {
  const deadlineMs = performance.now() + 30_000;
  while (performance.now() < deadlineMs) {
    for (const endpoint of endpoints) {
      try {
        const response = await fetch(`${endpoint}/v3/maintenance/status`, { method: 'POST', body: '{}' });
        const status = (await response.json()) as { leader?: string; header: { member_id: string } };
        if (status.leader === status.header.member_id) return endpoint;
      } catch {
        // The server has not started yet.
      }
    }
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
  throw new Error('etcd elected no leader within 30 s');
}

async function stop(servers: readonly Server[]): Promise<void> {
  await Promise.all(servers.map(({ watch }) => watch.end('SIGKILL')));
}
