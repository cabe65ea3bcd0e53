/** Runs a student's program as a child process, which answers each line on stdin with one line on stdout. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import { ProgramEndedError, type ProgramEvent, type RaftProgram } from '../../check/protocol/protocol.ts';
import { StderrCapture } from './stderr-capture.ts';

export interface ProcessOptions {
  readonly command: readonly string[];
  readonly folder: string;
  /** The timeout for one answer. The first one gets `startFactor` times as long, because `go run` has to compile. */
  readonly patienceMs: number;
  /** The total time limit for all answers. */
  readonly limitMs: number;
}

const startFactor = 3;
const maxLineLength = 1_000_000;
const maxPrintedBytes = 10_000_000;
const watchMs = 100;
/** How long a program gets to exit after its stdin is closed, so that `go run` can delete its temporary files. */
const graceMs = 300;
const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const pythonSettings = {
  // Otherwise Python iterates over sets of strings in a different order on every run.
  PYTHONHASHSEED: '0',
  // Otherwise Python uses the system code page on Windows.
  PYTHONIOENCODING: 'utf-8',
};

interface Question {
  readonly askedAtMs: number;
  resolve(answer: unknown): void;
  reject(error: ProgramEndedError): void;
}

export function launchProgram(options: ProcessOptions): RaftProgram {
  const [file = '', ...args] = options.command;
  const prints = new StderrCapture();
  // Without a listener, Ctrl+C could kill this process after the program has started but before `ProgramProcess` adds
  // its own.
  const holdBack = (): void => undefined;
  for (const signal of endingSignals) process.on(signal, holdBack);
  try {
    const child = spawn(file, args, {
      cwd: options.folder,
      stdio: ['pipe', 'pipe', prints.descriptor],
      // Use a separate process group, so that we can kill the program's children too.
      detached: process.platform !== 'win32',
      env: { ...process.env, ...pythonSettings },
    });
    return new ProgramProcess(child, prints, options);
  } catch (error) {
    // Node only reports the common spawn errors as events, and throws the rest.
    prints.remove();
    const failure = new ProgramEndedError(startFailure(file, error as NodeJS.ErrnoException));
    return { ask: () => Promise.reject(failure), takePrints: () => '', close: () => Promise.resolve() };
  } finally {
    for (const signal of endingSignals) process.off(signal, holdBack);
  }
}

class ProgramProcess implements RaftProgram {
  readonly #options: ProcessOptions;
  readonly #prints: StderrCapture;
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;
  readonly #startedAtMs = performance.now();
  readonly #watchdog = setInterval(() => this.#watch(), watchMs);
  #lastId = 0;
  #unread = '';
  #question: Question | null = null;
  #failure: ProgramEndedError | null = null;
  #isKilled = false;

  constructor(child: ChildProcess, prints: StderrCapture, options: ProcessOptions) {
    this.#child = child;
    this.#prints = prints;
    this.#options = options;
    this.#exited = new Promise((resolve) => this.#child.once('exit', resolve).once('error', resolve));
    this.#child.on('error', (error: NodeJS.ErrnoException) => this.#fail(startFailure(child.spawnfile, error)));
    // Kill the rest of the process group, since a surviving child would keep the pipes open.
    this.#child.on('exit', () => this.#kill());
    this.#child.on('close', (status, signal) => this.#fail(exitFailure(status, signal)));
    // Ignore broken pipes: the handlers above already report that the process has exited.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.stdout?.setEncoding('utf8').on('data', (text: string) => this.#receive(text));
    process.on('exit', this.#abandon);
    for (const signal of endingSignals) process.on(signal, this.#passOn);
  }

  ask(event: ProgramEvent): Promise<unknown> {
    if (this.#failure !== null) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#lastId += 1;
      this.#question = { askedAtMs: performance.now(), resolve, reject };
      this.#child.stdin?.write(`${JSON.stringify({ id: this.#lastId, ...event })}\n`);
      this.#receive('');
    });
  }

  takePrints(): string {
    return this.#prints.take();
  }

  async close(): Promise<void> {
    clearInterval(this.#watchdog);
    this.#child.stdin?.end();
    await Promise.race([this.#exited, delay(graceMs, null, { ref: false })]);
    this.#kill();
    await this.#exited;
    this.#abandon();
  }

  #receive(text: string): void {
    this.#unread += text;
    const end = this.#unread.indexOf('\n');
    if (end >= 0 && end <= maxLineLength && this.#question !== null) {
      const line = this.#unread.slice(0, end);
      this.#unread = this.#unread.slice(end + 1);
      this.#answer(this.#question, line);
    } else if (this.#unread.length > maxLineLength) {
      this.#fail('Your program wrote more than 1 MB to stdout for one event. Is there an endless loop?');
    }
  }

  #answer(question: Question, line: string): void {
    const answer = parseObject(line);
    const shown = JSON.stringify(line.slice(0, 80));
    if (answer === null)
      return this.#fail(`Your program wrote ${shown} to stdout, which is only for answers in JSON. Print to stderr.`);
    if (!('id' in answer) || answer.id !== this.#lastId)
      return this.#fail(
        `Each event needs exactly one answer, with the id of the event. This one has another id: ${shown}`,
      );
    this.#question = null;
    question.resolve(answer);
  }

  #watch(): void {
    const { patienceMs, limitMs } = this.#options;
    const allowedMs = this.#lastId === 1 ? patienceMs * startFactor : patienceMs;
    const nowMs = performance.now();
    if (this.#prints.unreadBytes() > maxPrintedBytes)
      this.#fail('Your program printed more than 10 MB for one event. Is there an endless loop?');
    else if (this.#question !== null && nowMs - this.#question.askedAtMs > allowedMs)
      this.#fail(
        `No answer for ${allowedMs / 1000} s. Is there an endless loop, or no line break and flush after the answer?`,
      );
    else if (nowMs - this.#startedAtMs > limitMs)
      this.#fail(`Your program is too slow: the check took over ${limitMs / 1000} s.`);
  }

  #fail(sentence: string): void {
    this.#failure ??= new ProgramEndedError(sentence);
    this.#kill();
    this.#child.stdout?.destroy();
    this.#question?.reject(this.#failure);
    this.#question = null;
  }

  #kill(): void {
    const { pid, exitCode } = this.#child;
    // Only kill once, because the PID may be reused.
    if (pid === undefined || this.#isKilled) return;
    this.#isKilled = true;
    if (process.platform === 'win32') {
      if (exitCode === null) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
      return;
    }
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // Every process in the group has already exited.
    }
  }

  readonly #abandon = (): void => {
    process.off('exit', this.#abandon);
    for (const signal of endingSignals) process.off(signal, this.#passOn);
    this.#kill();
    this.#child.stdout?.destroy();
    this.#prints.remove();
  };

  /**
   * Ctrl+C does not reach the program's process group, so we kill it ourselves. Re-raising the signal without our
   * listener then terminates this process as usual.
   */
  readonly #passOn = (signal: NodeJS.Signals): void => {
    this.#abandon();
    process.kill(process.pid, signal);
  };
}

function parseObject(line: string): object | null {
  try {
    const value: unknown = JSON.parse(line);
    return typeof value === 'object' && !Array.isArray(value) ? value : null;
  } catch {
    return null;
  }
}

function startFailure(file: string, { code, message }: NodeJS.ErrnoException): string {
  const reason = code === 'ENOENT' ? 'no such program exists' : code === 'EACCES' ? 'it is not executable' : message;
  return `Cannot start "${file.slice(0, 200)}": ${reason}.`;
}

function exitFailure(status: number | null, signal: string | null): string {
  return `Your program ended with ${signal ?? `status ${status ?? 0}`}. It must answer each line until its input ends.`;
}
