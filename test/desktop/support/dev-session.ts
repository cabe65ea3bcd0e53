import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { projectDirectory } from '../../../build/project.ts';
import { ProcessWatch } from '../../support/process-watch.ts';

const copied = ['build', 'docs', 'electron', 'out', 'renderer', 'src', 'package.json', 'tsconfig.json'];

/** Runs `npm run dev` in a copy of the checkout, whose sources a test may edit. Always `close` it. */
export class DevSession {
  readonly #folder = mkdtempSync(join(tmpdir(), 'raftpad-dev-'));
  /** Stands in for the folders in which real profiles live. */
  readonly userFolder = join(this.#folder, 'user');
  readonly #child: ChildProcess;
  readonly #watch: ProcessWatch;
  #output = '';

  constructor(...args: readonly string[]) {
    for (const name of copied) cpSync(join(projectDirectory, name), this.file(name), { recursive: true });
    symlinkSync(join(projectDirectory, 'node_modules'), this.file('node_modules'));
    mkdirSync(this.userFolder);
    const debugging = ['--remote-debugging-port=0', '--inspect=0', '--ozone-platform=x11'];
    this.#child = spawn(process.execPath, ['build/dev.ts', ...args, ...debugging], {
      cwd: this.#folder,
      env: { ...process.env, NODE_ENV: undefined, XDG_CONFIG_HOME: this.userFolder, XDG_STATE_HOME: this.userFolder },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#watch = new ProcessWatch('npm run dev', this.#child);
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.on('data', (chunk: Buffer) => {
        this.#output += chunk.toString();
        this.#child.emit('output');
      });
  }

  get output(): string {
    return this.#output;
  }

  file(name: string): string {
    return join(this.#folder, name);
  }

  edit(name: string, change: (source: string) => string): void {
    writeFileSync(this.file(name), change(readFileSync(this.file(name), 'utf8')));
  }

  /** Waits until the output has matched `count` times, and returns the matches. */
  async printed(pattern: RegExp, count = 1): Promise<string[]> {
    const matches = (): string[] => this.#output.match(new RegExp(pattern, 'g')) ?? [];
    while (matches().length < count) await once(this.#child, 'output');
    return matches();
  }

  /** Returns the window of the nth app to be launched, counting from 1 and including restarts. */
  async window(nth: number): Promise<Page> {
    const endpoints = await this.printed(/(?<=DevTools listening on )\S+/, nth);
    const browser = await chromium.connectOverCDP(endpoints[nth - 1]!, { noDefaults: true, timeout: 0 });
    const context = browser.contexts()[0]!;
    context.setDefaultTimeout(180_000);
    return context.pages()[0] ?? (await context.waitForEvent('page'));
  }

  /** Runs a script in the main process of each app. Works until the first app has quit. */
  async inMainProcesses(expression: string): Promise<void> {
    for (const endpoint of await this.printed(/(?<=Debugger listening on )\S+/)) {
      const socket = new WebSocket(endpoint);
      await once(socket, 'open');
      socket.send(
        JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression, includeCommandLineAPI: true } }),
      );
      await once(socket, 'message');
      socket.close();
    }
  }

  /** Presses Ctrl+C, after which the script must exit with status 0. */
  interrupt(): Promise<void> {
    this.#watch.expectEnd(0);
    this.#child.kill('SIGINT');
    return this.#watch.ended;
  }

  async close(): Promise<void> {
    await this.interrupt();
    rmSync(this.#folder, { recursive: true });
  }
}
