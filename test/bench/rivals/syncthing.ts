import { execFileSync, spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ScriptError } from '../../../build/project.ts';
import { ensureProgram, findProgram, type TestProgram } from '../../../build/runtime/test-programs.ts';
import { reservePort } from '../../support/ports.ts';
import { ProcessWatch } from '../../support/process-watch.ts';
import { pidOf } from '../usage.ts';

const program: TestProgram = {
  executable: 'syncthing',
  packageName: 'syncthing',
  version: '2.0.15',
  substitute: /^syncthing v2\./,
};
/** The last variable keeps it from starting a monitor process. */
const env = { ...process.env, STNOUPGRADE: '1', STNORESTART: '1', STMONITORED: '1' };
const apiKey = 'bench';

/** Nothing may leave this machine. Normal priority gives Syncthing the same share of the CPU as Raftpad. */
const options = {
  globalAnnounceEnabled: false,
  localAnnounceEnabled: false,
  relaysEnabled: false,
  natEnabled: false,
  stunKeepaliveStartS: 0,
  urAccepted: -1,
  crashReportingEnabled: false,
  autoUpgradeIntervalH: 0,
  setLowPriority: false,
};

/** Call this outside the network namespace. */
export async function installSyncthing(): Promise<void> {
  if ((await ensureProgram(program)) === null)
    throw new ScriptError('This comparison needs Syncthing 2 on the PATH, or micromamba to install it.');
}

export function syncthingVersion(): string {
  return runSyncthing('--version').split(' ', 2).join(' ');
}

/** One Syncthing process, which shares the folder `notes` with the devices that it is told about. */
export class SyncthingDevice {
  readonly id: string;
  readonly address: string;
  readonly #home: string;
  readonly #apiPort: number;
  #running: { readonly pid: number; readonly watch: ProcessWatch } | null = null;

  private constructor(home: string, address: string, apiPort: number) {
    runSyncthing('generate', '--home', home, '--no-port-probing');
    this.id = runSyncthing('device-id', '--home', home).trim();
    this.address = address;
    this.#home = home;
    this.#apiPort = apiPort;
  }

  /** @param home an empty folder for its keys and database */
  static async create(home: string, host: string): Promise<SyncthingDevice> {
    return new SyncthingDevice(home, `tcp://${host}:${await reservePort()}`, await reservePort());
  }

  get pid(): number {
    return pidOf({ child: this.#running ?? {} });
  }

  /** Resolves when its API answers. */
  async start(folder: string, others: readonly SyncthingDevice[]): Promise<void> {
    await mkdir(join(folder, '.stfolder'), { recursive: true });
    await writeFile(join(this.#home, 'config.xml'), this.#configuration(folder, [this, ...others]));
    const args = ['serve', '--home', this.#home, '--no-browser', '--no-restart', '--no-upgrade'];
    const child = spawn(findProgram(program)!, args, { env, stdio: ['ignore', 'ignore', 'inherit'] });
    this.#running = { pid: pidOf({ child }), watch: new ProcessWatch('Syncthing', child) };
    while ((await this.#call('system/ping').catch(() => null)) === null) await delay(20);
  }

  async isConnectedTo({ id }: SyncthingDevice): Promise<boolean> {
    const { connections } = (await this.#call('system/connections')) as Connections;
    return connections[id]?.connected === true;
  }

  /** Resolves when it has hashed every new file. */
  async scan(): Promise<void> {
    await this.#call('db/scan?folder=notes', 'POST');
  }

  async stop(): Promise<void> {
    await this.#running?.watch.end('SIGKILL');
    this.#running = null;
  }

  async #call(path: string, method = 'GET'): Promise<unknown> {
    const url = `http://127.0.0.1:${this.#apiPort}/rest/${path}`;
    const response = await fetch(url, { method, headers: { 'X-API-Key': apiKey } });
    const text = await response.text();
    if (!response.ok) throw new Error(`Syncthing refused ${path}: ${text}`);
    return text === '' ? {} : JSON.parse(text);
  }

  #configuration(folder: string, devices: readonly SyncthingDevice[]): string {
    const settings = Object.entries({ ...options, listenAddress: this.address });
    return `<configuration version="51">
      <folder id="notes" path="${folder}" type="sendreceive" rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="10">
        ${devices.map(({ id }) => `<device id="${id}"/>`).join('')}
      </folder>
      ${devices.map(({ id, address }) => `<device id="${id}"><address>${address}</address></device>`).join('')}
      <gui enabled="true" tls="false"><address>127.0.0.1:${this.#apiPort}</address><apikey>${apiKey}</apikey></gui>
      <options>${settings.map(([name, value]) => `<${name}>${value}</${name}>`).join('')}</options>
    </configuration>`;
  }
}

interface Connections {
  readonly connections: Readonly<Record<string, { readonly connected: boolean }>>;
}

function runSyncthing(...args: readonly string[]): string {
  return execFileSync(findProgram(program)!, args, { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
}
