/** Encodes the user's commands, and makes sure that every node will apply the command that was proposed. */
import { inspect, isDeepStrictEqual } from 'node:util';
import { RaftError } from '../api/errors.ts';
import type { CommandCodec } from '../api/node.ts';
import { invalidError } from './machine-errors.ts';
import { PlainDataCheck } from './plain-data.ts';

/** @throws RaftError if the command would not survive its encoding */
export function encodeUserCommand<Command>(codec: CommandCodec<Command> | undefined, command: Command): Uint8Array {
  try {
    return codec === undefined ? encodeJson(command) : encodeWith(codec, command);
  } catch (cause) {
    throw cause instanceof RaftError
      ? cause
      : invalidError(`The command cannot be encoded: ${String(cause)}`, { cause });
  }
}

export function decodeUserCommand<Command>(codec: CommandCodec<Command> | undefined, bytes: Buffer): Command {
  // The bytes are a view of a whole message or log segment, which the state must neither change nor keep alive.
  return codec === undefined ? (JSON.parse(bytes.toString()) as Command) : codec.decode(new Uint8Array(bytes));
}

function encodeJson(command: unknown): Uint8Array {
  const problem = new PlainDataCheck('command').problemIn(command);
  if (problem !== null)
    throw invalidError(
      `${problem}, which JSON would alter. Use plain JSON data, or give the machine a commands codec.`,
    );
  return Buffer.from(JSON.stringify(command));
}

function encodeWith<Command>(codec: CommandCodec<Command>, command: Command): Uint8Array {
  const bytes = codec.encode(command);
  if (!ArrayBuffer.isView(bytes)) throw invalidError('machine.commands.encode must return a Uint8Array.');
  const decoded = codec.decode(new Uint8Array(bytes));
  if (!isDeepStrictEqual(decoded, command, { skipPrototype: true }))
    throw invalidError(`machine.commands turns ${inspect(command)} into ${inspect(decoded)}.`);
  return bytes;
}
