import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import path from 'node:path';
import type { ClusterStatus } from '../../src/api/contract.ts';
import { RunningMember } from '../../src/cli/members/running-member.ts';
import { CommandFailure } from '../../src/cli/shared/failure.ts';
import { outputDirectory } from '../project.ts';
import type { AppCommand } from '../runtime/open-app.ts';
import type { DemoProfile } from './demo-group.ts';

const keptOutputLength = 2_000;
const shownOutputLines = 5;
/** Stops a headless member when its IPC channel closes, which also happens if the demo is killed. Apps do this themselves. */
const exitWithParent = `--import=data:text/javascript,if(!process.connected)process.exit();process.on('disconnect',process.exit)`;

/** One of the demo's apps or headless members, across crashes and restarts. Emits `stopped` for any exit that `crash` did not cause. */
export class DemoLaptop extends EventEmitter<{ stopped: [report: string] }> {
  readonly profile: DemoProfile;
  readonly #command: AppCommand;
  #child: ChildProcess | null = null;
  #exited: Promise<unknown> = Promise.resolve();
  #member: RunningMember | null = null;

  /** @param app the command that starts the app, or null for a headless member */
  constructor(profile: DemoProfile, app: AppCommand | null) {
    super();
    this.profile = profile;
    this.#command = app === null ? headlessCommand(profile) : { ...app, args: [...app.args, ...profile.args] };
  }

  get name(): string {
    return this.profile.name;
  }

  get isRunning(): boolean {
    return this.#child !== null;
  }

  start(): void {
    const { executable, args, env } = this.#command;
    const child = spawn(executable, args, {
      // Chromium leaves temporary files behind when it is killed.
      env: { ...env, ...this.profile.variables, TMPDIR: path.dirname(this.profile.folder) },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // Creates a process group, so that all of an app's processes can be killed at once.
      detached: process.platform !== 'win32',
    });
    let output = '';
    child.stderr
      ?.setEncoding('utf8')
      .on('data', (chunk: string) => (output = (output + chunk).slice(-keptOutputLength)));
    this.#child = child;
    this.#member = null;
    this.#exited = new Promise<string>((resolve) => {
      child.on('error', ({ message }) => resolve(message));
      child.once('exit', (status, signal) => resolve(signal ?? `exit status ${String(status)}`));
    }).then((cause) => {
      // A browser that the app has opened may inherit the pipe, which would keep the demo running.
      child.stderr?.destroy();
      if (this.#child !== child) return;
      this.#child = null;
      const lastLines = child.exitCode === 0 ? [] : output.split('\n').filter(Boolean).slice(-shownOutputLines);
      this.emit('stopped', [`${this.name} has stopped (${cause}).`, ...lastLines].join('\n  '));
    });
  }

  /** Kills the laptop immediately, so that it cannot hand over its leadership. Resolves when it has exited. */
  async crash(): Promise<void> {
    const pid = this.#child?.pid;
    this.#child = null;
    if (pid !== undefined) killTree(pid);
    await this.#exited;
  }

  /** @throws CommandFailure if the member is not running yet, or any more */
  async connect(): Promise<RunningMember> {
    const member = this.isRunning ? (this.#member ??= await RunningMember.connect(this.profile.dataDirectory)) : null;
    if (member === null)
      throw new CommandFailure('unavailable', `${this.name} is ${this.isRunning ? 'still starting' : 'down'}.`);
    return member;
  }

  /** Returns null if the member does not respond, or is not in a group. */
  async status(): Promise<ClusterStatus | null> {
    try {
      const member = await this.connect();
      return (await member.status()).cluster;
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      this.#member = null;
      return null;
    }
  }
}

function headlessCommand({ name, dataDirectory, networkArgs }: DemoProfile): AppCommand {
  const bundle = path.join(outputDirectory, 'member.cjs');
  const args = [exitWithParent, bundle, `--data-dir=${dataDirectory}`, `--name=${name}`, ...networkArgs];
  return { executable: process.execPath, args, env: process.env };
}

function killTree(pid: number): void {
  try {
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    else process.kill(-pid, 'SIGKILL');
  } catch {
    // The process has just exited by itself.
  }
}
