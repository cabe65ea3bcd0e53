import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { ExitResult } from '../../cli/support/shell.ts';

/**
 * The loops that a shell runs for a `ShellSession`. Command lines arrive on file descriptor 3, so that no command can
 * consume them as input. After each line, a NUL and the exit status are written to both stdout and stderr.
 */
export const sessionLoops = {
  sh: String.raw`
    while read -r line <&3; do
      eval "$line"
      status=$?
      printf '\000%s\n' $status
      printf '\000%s\n' $status >&2
    done`,
  powerShell: `
    $handle = [Microsoft.Win32.SafeHandles.SafeFileHandle]::new(3, $false)
    $lines = [IO.StreamReader]::new([IO.FileStream]::new($handle, 'Read'))
    while ($line = $lines.ReadLine()) {
      $LASTEXITCODE = 127
      Invoke-Expression $line
      [Console]::Out.WriteLine([char]0 + "$LASTEXITCODE")
      [Console]::Error.WriteLine([char]0 + "$LASTEXITCODE")
    }`,
};

/** Reuses one shell for many command lines, because PowerShell takes most of a second to start. */
export class ShellSession {
  readonly #lines: Writable;
  readonly #exited: Promise<unknown>;
  readonly #stdout: AsyncIterator<string>;
  readonly #stderr: AsyncIterator<string>;

  /** @param shell runs one of the `sessionLoops`, and has a pipe as descriptor 3 */
  constructor(shell: ChildProcessWithoutNullStreams) {
    this.#lines = shell.stdio[3] as Writable;
    this.#exited = once(shell, 'exit');
    this.#stdout = linesOf(shell.stdout);
    this.#stderr = linesOf(shell.stderr);
  }

  async run(line: string): Promise<ExitResult> {
    this.#lines.write(`${line}\n`);
    const [stdout, stderr] = await Promise.all([nextOutput(this.#stdout), nextOutput(this.#stderr)]);
    return { status: stdout.status, stdout: stdout.text, stderr: stderr.text };
  }

  async close(): Promise<void> {
    this.#lines.end();
    await this.#exited;
  }
}

const linesOf = (input: Readable): AsyncIterator<string> => createInterface({ input })[Symbol.asyncIterator]();

/** The status is null if the shell has exited. */
async function nextOutput(lines: AsyncIterator<string>): Promise<{ text: string; status: number | null }> {
  let text = '';
  for (let next = await lines.next(); next.done !== true; next = await lines.next()) {
    const [line = '', status] = next.value.split('\0');
    if (status !== undefined) return { text: text + line, status: Number(status) };
    text += `${line}\n`;
  }
  return { text, status: null };
}
