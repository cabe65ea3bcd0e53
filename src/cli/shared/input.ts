import { createReadStream } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { CommandFailure } from './failure.ts';

/** The maximum size of a request to a member, in bytes. */
const maxLength = 8 * 1024 * 1024;
/** How long to batch input lines, so that a piped file becomes a single edit. */
const gatherMs = 250;

/**
 * An alternative to standard input for PowerShell, which has no `<`, and whose pipes replace non-ASCII characters with
 * `?` in version 5.
 */
export const fileOption = { file: { value: 'FILE', help: 'read this file instead of standard input' } } as const;

/**
 * Whether the text was passed as operands (a lone `-` means standard input instead). Throws CommandFailure if `--file`
 * was given as well.
 */
export function isTextGiven(operands: readonly string[], file: string | undefined): boolean {
  const isGiven = operands.length > 1 || (operands.length === 1 && operands[0] !== '-');
  if (isGiven && file !== undefined)
    throw new CommandFailure('usage', `With --file, “${operands[0] ?? ''}” is one argument too many.`);
  return isGiven;
}

/** Reads all of `file`, or of standard input by default. Throws CommandFailure. */
export async function readInput(file?: string): Promise<string> {
  let text = '';
  for await (const part of decoded(file === undefined ? process.stdin : bytesOf(file))) text = withinLimit(text + part);
  return text;
}

/** Yields batches of complete lines from standard input soon after they arrive. Throws CommandFailure. */
export async function* readInputLines(): AsyncGenerator<string> {
  const parts = decoded(process.stdin);
  let next = parts.next();
  let pending = '';
  let due: Promise<'due'> | null = null;
  try {
    for (;;) {
      const step: IteratorResult<string> | 'due' = await (due === null ? next : Promise.race([due, next]));
      if (step === 'due') {
        const end = pending.lastIndexOf('\n') + 1;
        yield pending.slice(0, end);
        pending = pending.slice(end);
        due = null;
      } else if (step.done === true) {
        break;
      } else {
        pending = withinLimit(pending + step.value);
        if (step.value.includes('\n')) due ??= setTimeout(gatherMs, 'due' as const, { ref: false });
        next = parts.next();
      }
    }
    if (pending !== '') yield pending;
  } finally {
    // After a failure, a program that is still writing to the pipe must not keep the CLI alive.
    process.stdin.destroy();
  }
}

async function* bytesOf(file: string): AsyncGenerator<Buffer> {
  try {
    yield* createReadStream(file);
  } catch (error) {
    throw new CommandFailure(
      'notFound',
      `The file could not be read. Nothing was changed. ${(error as Error).message}`,
    );
  }
}

async function* decoded(input: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  const decode = (bytes?: Buffer): string => {
    // Windows programs start UTF-16 output with this byte order mark.
    decoder ??= new TextDecoder(bytes?.[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8', { fatal: true });
    try {
      return decoder.decode(bytes, { stream: bytes !== undefined });
    } catch {
      const advice = '“raftpad import” reads files in other encodings.';
      throw new CommandFailure('usage', `The input is not valid UTF-8. Nothing more was written. ${advice}`);
    }
  };
  for await (const bytes of input) yield decode(bytes);
  yield decode();
}

function withinLimit(text: string): string {
  if (text.length > maxLength) throw new CommandFailure('refused', 'The input is too long and was not added.');
  return text;
}
