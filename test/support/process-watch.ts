/**
 * In every test and benchmark, a process that exits unexpectedly fails the run.
 *
 * Vitest checks this after each test (`fail-on-crashes.ts`). Any other program exits with status 1.
 */
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { descendantsOf, killIfRunning, killTree } from './processes.ts';

/** An exit status or a signal. */
type ProcessEnd = number | NodeJS.Signals;

const shownLines = 40;
/** How long to wait for the last output. The pipes stay open for as long as any child of the process is alive. */
const lastOutputMs = 2_000;
/** Log lines that reveal a failure which the watched process's exit status does not. */
const endLines = [
  // A failing member shuts down first, and the test may kill it meanwhile (src/member/main.ts).
  /^raftpad: the member stops because of this error/,
  // The app logs crashes of its window, its members and Chromium's helper processes (electron/diagnostics/crashes.ts).
  /^(\S+ error )?The process .* \(exit code -?\d+\)/,
];

const crashes: string[] = [];
let onCrash = (): void => undefined;
process.on('exit', () => {
  if (crashes.length === 0) return;
  console.error(`This run fails:\n${crashes.map((crash) => crash.split('\n')[0]).join('\n')}`);
  process.exitCode = 1;
});

/** Throws if a watched process has exited unexpectedly since the last call. */
export function throwIfCrashed(): void {
  if (crashes.length > 0) throw new Error(crashes.splice(0).join('\n\n'));
}

/**
 * Exits this program and kills its children at the first crash. It has no timeout, so it could otherwise wait for a
 * dead member for ever.
 */
export function exitOnCrash(): void {
  onCrash = () => {
    for (const pid of descendantsOf(process.pid)) killIfRunning(pid);
    process.exit(1);
  };
}

/** Watches a process, and any others whose exits it reports. */
export class ProcessWatch {
  /** Resolves once the process has exited and its remaining output has been read. */
  readonly ended: Promise<void>;
  /**
   * Set while the caller treats an exit status as a refusal to start, and reports it itself. Death by signal never
   * counts as a refusal.
   */
  mayRefuse = false;
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #lines: string[] = [];
  readonly #expectedEnds = new Set<ProcessEnd | null>();
  readonly #expectedLines: RegExp[] = [];
  #readsReports = true;

  constructor(name: string, child: ChildProcess) {
    this.#name = name;
    this.#child = child;
    for (const input of [child.stdout, child.stderr])
      if (input !== null) createInterface({ input }).on('line', (line) => this.#read(line));
    this.ended = this.#judgeEnd();
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Allows these exit statuses or signals from now on. Does not excuse a process that has already exited. */
  expectEnd(...ends: readonly ProcessEnd[]): void {
    if (this.isRunning) for (const end of ends) this.#expectedEnds.add(end);
  }

  /** Allows one log line about another process exiting. */
  expectLine(line: RegExp): void {
    this.#expectedLines.push(line);
  }

  /** Stops the process. After SIGTERM, it must exit with status 0. */
  end(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    this.expectEnd(signal === 'SIGTERM' ? 0 : signal);
    this.#child.kill(signal);
    return this.ended;
  }

  /** Kills the process and all its descendants. */
  killAll(): Promise<void> {
    this.expectEnd(process.platform === 'win32' ? 1 : 'SIGKILL');
    // A parent may live long enough to report that its child was killed.
    this.#readsReports = false;
    if (this.isRunning) killTree(this.#child.pid);
    return this.ended;
  }

  /** Fails the run. `what` continues a sentence that starts with the name of the process. */
  report(what: string): void {
    const crash = `${this.#name} ${what}\nIts last output:\n${this.#lines.join('\n')}`;
    crashes.push(crash);
    // Print it now, since the run may go on to hang waiting for the process, or fail with a different error.
    console.error(crash);
    onCrash();
  }

  async #judgeEnd(): Promise<void> {
    const child = this.#child;
    const closed = new Promise((resolve) => child.once('close', resolve));
    // A program that fails to spawn emits `close` but not `exit`.
    if (this.isRunning) await Promise.race([closed, new Promise((resolve) => child.once('exit', resolve))]);
    const { signalCode, exitCode } = child;
    const isExpected = this.#expectedEnds.has(signalCode ?? exitCode) || (this.mayRefuse && signalCode === null);
    await Promise.race([closed, delay(lastOutputMs, undefined, { ref: false })]);
    if (!isExpected) this.report(`ended with ${signalCode ?? `status ${exitCode}`}, and nobody asked for that.`);
  }

  #read(line: string): void {
    if (this.#lines.push(line) > shownLines) this.#lines.shift();
    if (!this.#readsReports || !endLines.some((each) => each.test(line))) return;
    const expected = this.#expectedLines.findIndex((each) => each.test(line));
    if (expected === -1) this.report(`printed: ${line}`);
    else this.#expectedLines.splice(expected, 1);
  }
}
