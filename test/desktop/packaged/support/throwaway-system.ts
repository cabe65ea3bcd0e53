import { execFile, spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';

export type Command = readonly [program: string, ...args: string[]];

/** A copy-on-write view of this machine with a `.deb` installed. Its files, accounts and processes vanish when it shuts down. */
export class ThrowawaySystem {
  readonly #namespaces: ChildProcessWithoutNullStreams;
  readonly #initPid: string;

  static async boot(scratch: string, deb: string): Promise<ThrowawaySystem> {
    const options = ['--mount', '--ipc', '--pid', '--fork', '--kill-child', '--mount-proc'];
    const namespaces = spawn('unshare', [...options, 'sh', path.join(import.meta.dirname, 'boot.sh'), scratch, deb]);
    await waitForLine(namespaces, /^ready$/);
    return new ThrowawaySystem(namespaces);
  }

  private constructor(namespaces: ChildProcessWithoutNullStreams) {
    this.#namespaces = namespaces;
    this.#initPid = readFileSync(`/proc/${namespaces.pid}/task/${namespaces.pid}/children`, 'utf8').trim();
  }

  /** The system's root directory, as the test sees it. */
  get root(): string {
    return `/proc/${this.#initPid}/root`;
  }

  asRoot(...command: Command): Command {
    return ['nsenter', `--target=${this.#initPid}`, '--mount', '--ipc', '--pid', ...command];
  }

  async shutDown(): Promise<void> {
    this.#namespaces.stdin.end();
    await once(this.#namespaces, 'exit');
  }
}

/** Returns the command's output, or rejects if it fails. */
export async function execute([program, ...args]: Command): Promise<string> {
  return (await promisify(execFile)(program, args)).stdout;
}

/** Resolves with the first matching line of output. Rejects with the error output if the process ends first. */
export function waitForLine(child: ChildProcessWithoutNullStreams, pattern: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    let errors = '';
    child.stderr.on('data', (chunk: Buffer) => (errors += chunk.toString()));
    createInterface({ input: child.stdout }).on('line', (line) => pattern.test(line) && resolve(line));
    child.once('close', () => reject(new Error(`${child.spawnargs.join(' ')} failed:\n${errors}`)));
  });
}
