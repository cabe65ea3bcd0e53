import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { projectDirectory } from '../../../build/project.ts';
import { ProcessWatch } from '../../support/process-watch.ts';

const program = join(projectDirectory, 'docs', 'examples', 'key-value.ts');

/** The manual's example server in a process of its own, driven through its terminal. */
export class KeyValueServer {
  readonly watch: ProcessWatch;
  readonly #input: NodeJS.WritableStream;
  readonly #lines: AsyncIterator<string, undefined>;
  id = '';

  /** @param within the prefix that runs a command in a network namespace */
  static async start(folder: string, args: readonly string[], within: readonly string[] = []): Promise<KeyValueServer> {
    const server = new KeyValueServer(folder, [...within, process.execPath, program, ...args]);
    const [, id] = /^Node (\S+) is ready/.exec((await server.nextLine()) ?? '') ?? [];
    if (id === undefined) throw new Error('The server did not start.');
    server.id = id;
    return server;
  }

  private constructor(folder: string, [command, ...args]: readonly string[]) {
    const child = spawn(command!, args, {
      cwd: folder,
      env: { ...process.env, XDG_STATE_HOME: join(folder, 'state') },
    });
    this.watch = new ProcessWatch('The key–value server', child);
    this.#input = child.stdin.on('error', () => undefined); // the server may have been killed
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  }

  /** Resolves with the first line of the answer, or null if the server ends first. */
  type(line: string): Promise<string | null> {
    this.#input.write(`${line}\n`);
    return this.nextLine();
  }

  async nextLine(): Promise<string | null> {
    return (await this.#lines.next()).value ?? null;
  }
}
