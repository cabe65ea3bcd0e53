import { setTimeout } from 'node:timers/promises';
import { CommandFailure } from './failure.ts';

/** A request to a member has at most this many bytes. */
const maxLength = 8 * 1024 * 1024;
/** A file arrives within this time, and so becomes one edit. */
const gatherMs = 250;

/** Reads standard input to its end. Throws CommandFailure. */
export async function readInput(): Promise<string> {
  let text = '';
  for await (const part of decodedInput()) text = withinLimit(text + part);
  return text;
}

/** Yields the whole lines of standard input soon after they arrive, several at a time. Throws CommandFailure. */
export async function* readInputLines(): AsyncGenerator<string> {
  const parts = decodedInput();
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
    // After a failure, a program that still writes must not keep the command running.
    process.stdin.destroy();
  }
}

async function* decodedInput(): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  const decode = (bytes?: Buffer): string => {
    // Windows programs begin UTF-16 with this mark.
    decoder ??= new TextDecoder(bytes?.[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8', { fatal: true });
    try {
      return decoder.decode(bytes, { stream: bytes !== undefined });
    } catch {
      const advice = '“raftpad import” reads files in other encodings.';
      throw new CommandFailure('usage', `The input is not text in UTF-8. Nothing more was written. ${advice}`);
    }
  };
  for await (const bytes of process.stdin as AsyncIterable<Buffer>) yield decode(bytes);
  yield decode();
}

function withinLimit(text: string): string {
  if (text.length > maxLength) throw new CommandFailure('refused', 'The input is too long, and was left out.');
  return text;
}
