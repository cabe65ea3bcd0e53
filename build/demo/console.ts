/** The demo's prompt, with a live table of the laptops above it. */
import { clearScreenDown, createInterface, cursorTo, moveCursor, type Interface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { CommandFailure } from '../../src/cli/shared/failure.ts';
import { Terminal } from '../../src/cli/shared/terminal.ts';
import type { DemoCluster } from './cluster.ts';
import { consoleHelp, runConsoleCommand } from './console-commands.ts';
import { statusTable } from './status-table.ts';

const refreshMs = 100;

export const isInteractive = (): boolean => process.stdin.isTTY && process.stdout.isTTY;

/** Resolves when the user quits. */
export async function runConsole(cluster: DemoCluster): Promise<void> {
  const screen = new ConsoleScreen();
  // Without a terminal, the input may be empty from the start, and the windows should still stay open.
  const isOver = (): boolean =>
    cluster.isInterrupted || (screen.hasInputEnded && (isInteractive() || cluster.running.length === 0));
  for (const laptop of cluster.laptops) laptop.on('stopped', (report) => screen.print(report));
  try {
    screen.print(`\n${consoleHelp}`);
    while (!isOver()) {
      screen.showTable(statusTable(await cluster.reports()));

      const line = screen.takeLine();
      if (/^(quit|exit)$/i.test(line)) return;
      if (line === '') await delay(refreshMs);
      else screen.print(await runConsoleCommand(cluster, line).catch(explain));
    }
  } finally {
    screen.close();
  }
}

function explain(error: unknown): string {
  if (error instanceof CommandFailure) return error.message;
  throw error;
}

/** In a terminal, the table is part of the prompt, so readline redraws it without disturbing half-typed input. */
class ConsoleScreen {
  readonly #canRedraw = isInteractive() && process.env['TERM'] !== 'dumb';
  readonly #terminal = new Terminal(false);
  readonly #readline: Interface;
  readonly #lines: string[] = [];
  #table = '';
  #isClosed = false;

  constructor() {
    this.#readline = createInterface({
      input: process.stdin,
      output: process.stdout,
      terminal: this.#canRedraw,
      prompt: '',
    });
    this.#readline.on('line', (line) => {
      this.#lines.push(line.trim());
      if (this.#hasPrompt) this.#readline.prompt();
    });
    this.#readline.on('SIGCONT', () => this.#readline.prompt(true));
    // Ctrl+C and Ctrl+D close the interface, and a terminal that has gone away causes an error.
    for (const event of ['close', 'error']) this.#readline.on(event, () => (this.#isClosed = true));
  }

  get hasInputEnded(): boolean {
    return this.#isClosed && this.#lines.length === 0;
  }

  get #hasPrompt(): boolean {
    return this.#canRedraw && !this.#isClosed;
  }

  /** Returns the next line of input, or an empty string if there is none yet. */
  takeLine(): string {
    return this.#lines.shift() ?? '';
  }

  showTable(table: string): void {
    if (table === this.#table) return;
    this.#table = table;
    if (!this.#hasPrompt) return this.print(`\n${table}`);
    this.#readline.setPrompt(`\n${table}\n> `);
    this.#readline.prompt(true);
  }

  /** Prints above the prompt. */
  print(text: string): void {
    if (!this.#hasPrompt) return this.#terminal.text(`${text}\n`);
    const { rows } = this.#readline.getCursorPos();
    moveCursor(process.stdout, 0, -rows);
    cursorTo(process.stdout, 0);
    clearScreenDown(process.stdout);
    // Readline moves up by the same number of rows before it redraws.
    this.#terminal.text(text + '\n'.repeat(rows + 1));
    this.#readline.prompt(true);
  }

  close(): void {
    if (this.#canRedraw) this.#terminal.text('\n');
    this.#readline.close();
    process.stdin.destroy();
  }
}
