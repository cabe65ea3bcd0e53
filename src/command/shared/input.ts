import { CommandFailure } from './failure.ts';

/** A request to a member has at most 8 MiB. */
const maxInputBytes = 8 * 1024 * 1024;

/** Reads standard input to its end. Throws CommandFailure. */
export async function readInput(): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > maxInputBytes) throw new CommandFailure('refused', 'The input has over 8 MiB. Nothing was changed.');
  }
  const bytes = Buffer.concat(chunks);
  // Windows programs begin UTF-16 with this mark.
  const encoding = bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new CommandFailure(
      'usage',
      'The input is not text in UTF-8. Nothing was changed. “raftpad import” reads files in other encodings.',
    );
  }
}
