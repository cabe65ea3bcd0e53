import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { chmod, chown, cp, mkdir, mkdtemp, readdir, realpath, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from 'vitest';
import { findAllOnPath, outputDirectory } from '../../../build/project.ts';
import { findProgram, powerShell } from '../../../build/runtime/test-programs.ts';
import type { ExitResult } from '../../cli/support/shell.ts';
import { sessionLoops, ShellSession } from './shell-session.ts';
import type { Machine } from './virtual-network.ts';
import { ProcessWatch } from '../../support/process-watch.ts';

/**
 * How the CLI is used. With `PowerShell`, a user types commands into PowerShell, and also starts the member there. With
 * `service`, root types into `sh`, and the member runs like the systemd unit in docs/command.md.
 */
export type ShellSetup = 'PowerShell' | 'service';

/** No account needs to exist for this ID. */
const serviceId = 64_123;
const serviceFolders = ['raftpad', 'raftpad-state', 'raftpad-files'];
const serviceVariables = { RAFTPAD_DATA_DIR: '/var/lib/raftpad', XDG_STATE_HOME: '/var/lib/raftpad-state' };
const searchPath = `/var/lib/bin:/var/lib/node/bin:${process.env['PATH'] ?? ''}`;

/**
 * Makes PowerShell 7 behave like version 5, which ships with Windows: it strips quotes from arguments, and pipes only
 * ASCII.
 */
const likeVersion5 = `$PSNativeCommandArgumentPassing = 'Legacy'; $OutputEncoding = [Text.Encoding]::ASCII`;

/**
 * A machine with the CLI installed behind npm's shim. A temporary folder is mounted over `/var/lib`, and holds the
 * installation, the home folder and the service's folders. Always `close` it.
 */
export class Computer {
  /** All lines that were run, for `untestedCalls`. */
  readonly typed: string[] = [];
  /** The output of the member that started last. */
  log = '';
  readonly #setting: ShellSetup;
  readonly #machine: Machine;
  readonly #folder: string;
  readonly #nodeFolder = path.resolve(process.execPath, '../..');
  #session: ShellSession | null = null;
  #member: { readonly pid: number; readonly watch: ProcessWatch } | null = null;

  private constructor(setting: ShellSetup, machine: Machine, folder: string) {
    this.#setting = setting;
    this.#machine = machine;
    this.#folder = folder;
  }

  static async open(setting: ShellSetup, machine: Machine): Promise<Computer> {
    const computer = new Computer(setting, machine, await mkdtemp(path.join(tmpdir(), 'computer-')));
    await computer.#install();
    await computer.emptyMemberFolders();
    return computer;
  }

  /** Translates a path on this computer into one that the test can open. Relative paths start at the home folder. */
  pathOf(file: string): string {
    return path.join(this.#folder, path.relative('/var/lib', path.resolve('/var/lib/home', file)));
  }

  run(line: string): Promise<ExitResult> {
    this.typed.push(line.slice(line.indexOf('raftpad')));
    const loop = this.#setting === 'service' ? sessionLoops.sh : sessionLoops.powerShell;
    this.#session ??= new ShellSession(this.#start(this.#inShell(loop)));
    return this.#session.run(line);
  }

  /** Returns the standard output without its last line break. Throws if the line fails. */
  async output(line: string): Promise<string> {
    const { status, stdout, stderr } = await this.run(line);
    if (status !== 0) throw new Error(`${line} ended with ${status}: ${stderr}`);
    return stdout.trimEnd();
  }

  /** Starts a member with this command line, and resolves once it has printed `words`. */
  async startMember(line: string, words: string): Promise<void> {
    this.typed.push(line);
    const child = this.#start(this.#setting === 'service' ? asService(line) : this.#inShell(line));
    this.#member = { pid: child.pid!, watch: new ProcessWatch(line, child) };
    this.log = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (this.log += text));
    await expect.poll(() => this.log).toContain(words);
  }

  /** Kills the member together with its shell. */
  async killMember(): Promise<void> {
    if (this.#member === null) return;
    const { pid, watch } = this.#member;
    watch.expectEnd('SIGKILL');
    this.#member = null;
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // The member has already exited.
    }
    await watch.ended;
  }

  /** Makes the next member start as on a new computer. */
  async emptyMemberFolders(): Promise<void> {
    for (const name of ['home/.local', 'raftpad', 'raftpad-state'])
      await rm(path.join(this.#folder, name), { recursive: true, force: true });
    // The examples use the service's folder, so point it at the user's own member.
    if (this.#setting === 'PowerShell')
      return await symlink('home/.local/share/raftpad/member', this.pathOf('../raftpad'));
    for (const folder of serviceFolders.map((name) => path.join(this.#folder, name))) {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      await chown(folder, serviceId, serviceId);
    }
  }

  async close(): Promise<void> {
    await this.#session?.close();
    await this.killMember();
    await rm(this.#folder, { recursive: true, force: true });
  }

  async #install(): Promise<void> {
    const at = (...names: string[]): string => path.join(this.#folder, ...names);
    await chmod(this.#folder, 0o755);
    for (const name of ['home', 'raftpad-files', 'node']) await mkdir(at(name), { mode: 0o700 });
    const bundles = (await readdir(outputDirectory)).filter((name) =>
      /^(command.*|member|text-encoding|\w+-worker)\.cjs$/.test(name),
    );
    for (const name of bundles) await cp(path.join(outputDirectory, name), at('package', 'out', name));
    await cp(path.join(outputDirectory, '..', 'package.json'), at('package', 'package.json'));

    const npm = await realpath(process.env['npm_execpath'] ?? findAllOnPath('npm')[0]!);
    const writeWrappers = createRequire(npm)('cmd-shim') as (program: string, wrapper: string) => Promise<void>;
    await writeWrappers(at('package', 'out', 'command.cjs'), at('bin', 'raftpad'));
    // PowerShell must find raftpad.ps1, as on Windows.
    if (this.#setting === 'PowerShell') await rm(at('bin', 'raftpad'));
    await writeFile(at('bin', 'read-sensor'), '#!/bin/sh\necho "-4 °C"\n', { mode: 0o755 });
  }

  #inShell(script: string): string[] {
    if (this.#setting === 'service') return ['sh', '-c', script];
    return [findProgram(powerShell)!, '-NoProfile', '-NonInteractive', '-Command', `${likeVersion5}\n${script}`];
  }

  #start(command: readonly string[]): ChildProcessWithoutNullStreams {
    const mounts =
      'mount --rbind "$1" "$0/node" && mount --rbind "$0" /var/lib && cd /var/lib/home && shift && exec "$@"';
    const ownMounts = ['unshare', '--mount', 'sh', '-c', mounts, this.#folder, this.#nodeFolder];
    const [program = '', ...args] = [...this.#machine.within, ...ownMounts, ...command];
    const quiet = { POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off' };
    const env = { PATH: searchPath, HOME: '/var/lib/home', TMPDIR: tmpdir(), LANG: 'C.UTF-8', ...quiet };
    const child = spawn(program, args, { env, detached: true, stdio: ['pipe', 'pipe', 'pipe', 'pipe'] });
    child.stdin.end();
    return child;
  }
}

/** Emulates systemd's `User`, `Environment`, `NoNewPrivileges` and `PrivateTmp`. */
function asService(line: string): string[] {
  // The cached Node would otherwise look for its OpenSSL configuration in root's home folder.
  const variables = Object.entries({
    ...serviceVariables,
    HOME: '/var/lib/raftpad',
    TMPDIR: '/tmp',
    OPENSSL_CONF: '/dev/null',
  });
  const environment = `env ${variables.map(([name, value]) => `${name}=${value}`).join(' ')}`;
  const account = `setpriv --reuid ${serviceId} --regid ${serviceId} --clear-groups --no-new-privs`;
  return ['sh', '-c', `cd / && mount -t tmpfs tmpfs /tmp && exec ${account} ${environment} ${line}`];
}
