import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import type { MemberProcess } from '../../support/members/harness.ts';

export const commandBundle = path.join(import.meta.dirname, '../../../out/command.cjs');

export interface ExitResult {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the built CLI with the given environment variables. */
export class Shell {
  readonly #environment: NodeJS.ProcessEnv;

  constructor(variables: NodeJS.ProcessEnv) {
    this.#environment = { ...process.env, RAFTPAD_DATA_DIR: '', ...variables };
  }

  static of({ dataDirectory }: Pick<MemberProcess, 'dataDirectory'>): Shell {
    return new Shell({ RAFTPAD_DATA_DIR: dataDirectory, XDG_STATE_HOME: `${dataDirectory}.state` });
  }

  start(...args: string[]): ChildProcessWithoutNullStreams {
    return spawn(process.execPath, [commandBundle, ...args], { env: this.#environment });
  }

  run(...args: string[]): Promise<ExitResult> {
    return this.feed('', ...args);
  }

  feed(input: string | Uint8Array, ...args: string[]): Promise<ExitResult> {
    const child = this.start(...args);
    child.stdin.on('error', () => undefined).end(input);
    return waitForExit(child);
  }

  /** Returns the standard output. Throws if the command fails. */
  async output(...args: string[]): Promise<string> {
    const { status, stdout, stderr } = await this.run(...args);
    if (status !== 0) throw new Error(`raftpad ${args.join(' ')} ended with ${status}: ${stderr}`);
    return stdout;
  }

  /** Runs the CLI in a pseudo-terminal, using Linux's `script`. `stdout` contains everything that the terminal shows. */
  onTerminal(typed: string, ...args: string[]): Promise<ExitResult> {
    const child = this.startOnTerminal(...args);
    child.stdin.write(typed);
    return waitForExit(child);
  }

  startOnTerminal(...args: string[]): ChildProcessWithoutNullStreams {
    const line = [process.execPath, commandBundle, ...args].map((each) => `'${each}'`).join(' ');
    return spawn('script', ['--quiet', '--return', '--command', line, '/dev/null'], { env: this.#environment });
  }
}

export async function waitForExit(child: ChildProcessWithoutNullStreams): Promise<ExitResult> {
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => (output[name] += text));
  const [status] = (await once(child, 'close')) as [number | null];
  return { status, ...output };
}
