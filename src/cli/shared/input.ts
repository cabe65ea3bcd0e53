import { createReadStream } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { declaredEncodingOf, unknownEncodingMessage } from '../../api/files/encodings.ts';
import { CommandFailure } from './failure.ts';
import type { OptionValues } from './subcommand.ts';

/** The maximum size of a request to a member, in bytes. */
const maxLength = 8 * 1024 * 1024;
/** How long to batch input lines, so that a piped file becomes a single edit. */
const gatherMs = 250;

/**
 * `--file` is an alternative to standard input for PowerShell, which has no `<`, and whose pipes replace non-ASCII characters with
 * `?` in version 5.
 */
export const inputOptions = {
  file: { value: 'FILE', help: 'read this file instead of standard input' },
  encoding: {
    value: 'NAME',
    help: 'the encoding of the file or standard input, such as windows-1252 (default: utf-8)',
  },
} as const;

export type InputOptions = OptionValues<typeof inputOptions>;

export const nulAdvice =
  'Either it is not text, or it is UTF-16 without a byte order mark, which needs --encoding utf-16le.';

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
export async function readInput({ file, encoding }: InputOptions): Promise<string> {
  let text = '';
  for await (const part of decoded(file === undefined ? process.stdin : bytesOf(file), encoding))
    text = withinLimit(text + part);
  return text;
}

/** Yields batches of complete lines from standard input soon after they arrive. Throws CommandFailure. */
export async function* readInputLines(encoding: string | undefined): AsyncGenerator<string> {
  const parts = decoded(process.stdin, encoding);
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

type Decoder = (bytes?: Buffer) => string;

async function* decoded(input: AsyncIterable<Buffer>, chosen: string | undefined): AsyncGenerator<string> {
  const ofChoice = chosen === undefined ? null : await chosenDecoder(chosen);
  let decode: Decoder | undefined;
  for await (const bytes of input) {
    const declared = decode === undefined ? declaredEncodingOf(bytes) : null;
    decode ??= declared === null && ofChoice !== null ? ofChoice : unicodeDecoder(declared ?? 'utf-8');
    yield decode(bytes);
  }
  yield decode?.() ?? '';
}

/** The runtime's own decoder, which spares most commands from loading the encoding tables. */
function unicodeDecoder(encoding: string): Decoder {
  const decoder = new TextDecoder(encoding, { fatal: true });
  return explained(encoding, (bytes) => decoder.decode(bytes, { stream: bytes !== undefined }));
}

async function chosenDecoder(encoding: string): Promise<Decoder> {
  const { isEncoding, strictDecoder } = await import('../../api/files/text-encoding.ts');
  if (!isEncoding(encoding)) throw new CommandFailure('usage', unknownEncodingMessage(encoding));
  return explained(encoding, strictDecoder(encoding));
}

/** Makes a decoder throw CommandFailure for input that is not text in its encoding. */
function explained(encoding: string, decode: Decoder): Decoder {
  return (bytes) => {
    let text: string;
    try {
      text = decode(bytes);
    } catch {
      throw new CommandFailure(
        'usage',
        `The input is not valid ${encoding.toUpperCase()}: it has another encoding, or a damaged byte. Nothing more was written.\n` +
          'Name its encoding, as in --encoding windows-1252. To keep a file despite damaged bytes, use “raftpad import --encoding utf-8”.',
      );
    }
    if (text.includes('\0'))
      throw new CommandFailure('usage', `The input contains a NUL. Nothing more was written.\n${nulAdvice}`);
    return text;
  };
}

function withinLimit(text: string): string {
  if (text.length > maxLength) throw new CommandFailure('refused', 'The input is too long and was not added.');
  return text;
}
