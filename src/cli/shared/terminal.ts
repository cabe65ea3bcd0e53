import { CommandFailure } from './failure.ts';

/**
 * Terminals interpret these characters instead of displaying them: control codes other than tabs and line feeds, line
 * and paragraph separators, and the controls that reorder text.
 */
const controlCharacters = /(?![\t\n])[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;
const clearLine = '\r\x1b[K';
const whiteOnBlack = '\x1b[97;40m';
const usualColours = '\x1b[0m';

/** The standard streams of a subcommand. Results go to standard output, and everything else to standard error. */
export class Terminal {
  readonly isJson: boolean;
  #showsProgress = false;

  constructor(isJson: boolean) {
    this.isJson = isJson;
  }

  /** Prints `value` if `--json` was given, otherwise `lines`. */
  result(value: unknown, lines: readonly string[]): void {
    if (this.isJson) this.json(value);
    else this.#write(process.stdout, lines.map((line) => `${harmless(line)}\n`).join(''));
  }

  /**
   * Prints a value as one line of JSON, also escaping the control characters above U+001F, which `JSON.stringify`
   * leaves alone.
   */
  json(value: unknown): void {
    const escaped = JSON.stringify(value).replace(controlCharacters, (each) => `\\u${hexOf(each, 4)}`);
    this.#write(process.stdout, `${escaped}\n`);
  }

  /** Prints text, leaving it unchanged if the output is a file or pipe. */
  text(text: string): void {
    if (!process.stdout.isTTY) return this.#write(process.stdout, text);
    this.#write(process.stdout, harmless(text === '' || text.endsWith('\n') ? text : `${text}\n`));
  }

  remark(text: string): void {
    this.#write(process.stderr, `${harmless(text)}\n`);
  }

  /**
   * Prints an image made of block characters to standard error. On a terminal it is always white on black, regardless
   * of the theme.
   */
  picture(blocks: string): void {
    const [start, end] = process.stderr.isTTY ? [whiteOnBlack, usualColours] : ['', ''];
    this.#write(
      process.stderr,
      blocks
        .split('\n')
        .map((line) => `${start}${line}${end}\n`)
        .join(''),
    );
  }

  /** Shows a line until the next output replaces it. Does nothing unless standard error is a terminal. */
  progress(line: string): void {
    if (!process.stderr.isTTY) return;
    // Truncate to the terminal's width, because a line that wraps cannot be overwritten.
    const width = process.stderr.columns > 0 ? process.stderr.columns - 1 : undefined;
    process.stderr.write(clearLine + harmless(oneLine(line)).slice(0, width));
    this.#showsProgress = true;
  }

  endProgress(): void {
    if (this.#showsProgress) process.stderr.write(clearLine);
    this.#showsProgress = false;
  }

  /**
   * Asks for confirmation before a destructive action, unless `--yes` was given.
   *
   * @throws CommandFailure unless the answer is yes
   */
  async confirm(consequence: string, isConfirmed: boolean, details?: CommandFailure['details']): Promise<void> {
    if (isConfirmed) return;
    if (!process.stdin.isTTY || !process.stderr.isTTY)
      throw new CommandFailure('refused', `${consequence}\nNothing was changed. Add --yes to confirm.`, details);
    this.remark(consequence);
    process.stderr.write('Go on? [y/N] ');
    const { createInterface } = await import('node:readline');
    for await (const answer of createInterface({ input: process.stdin })) {
      if (/^y(es)?$/i.test(answer.trim())) return void process.stdin.destroy();
      break;
    }
    process.stdin.destroy();
    throw new CommandFailure('refused', 'Nothing was changed.');
  }

  #write(stream: NodeJS.WriteStream, text: string): void {
    this.endProgress();
    stream.write(text);
  }
}

/** Makes control characters visible, for example as `\x1b` or `\u202e`. */
function harmless(text: string): string {
  return text.replace(controlCharacters, (each) => (each > '\xff' ? `\\u${hexOf(each, 4)}` : `\\x${hexOf(each, 2)}`));
}

const hexOf = (character: string, digits: number): string => character.charCodeAt(0).toString(16).padStart(digits, '0');

/** Makes user text safe to use as a tab-separated field. */
export const oneLine = (text: string): string => text.replace(/[\t\n]+/g, ' ');

/** Returns, for example, `1 note` or `2 notes`. */
export const pluralize = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
