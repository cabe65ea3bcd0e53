import { NotesState } from '../../notes/state/state-machine.ts';
import { restoreState } from '../../notes/state/state-restorer.ts';
import { concat, decodeUtf8, encodeUtf8 } from '../shared/bytes.ts';
import type { ApplyResult } from '../../notes/state/apply-result.ts';
import type { Command } from '../../notes/types.ts';
import { membersOf } from '../../raft/configuration.ts';
import type { CommandEntry, Configuration } from '../../raft/types.ts';
import type { RegisterAction } from './linearizability.ts';

/** The note that all members edit. */
export const sharedNote = '00000000000000000000000000000000';

/** The real state machine of `src/notes`, with commands as JSON. */
export class SimulatedNotes {
  readonly state: NotesState;

  constructor(snapshot: Uint8Array | null = null) {
    this.state = snapshot === null ? new NotesState() : restoreState([snapshot]);
  }

  apply(entry: CommandEntry): ApplyResult {
    return this.state.apply(decodeCommand(entry.payload), { index: entry.index, member: entry.member });
  }

  configured(configuration: Configuration): void {
    this.state.configured(membersOf(configuration), configuration.observers);
  }

  /** Serialises the state. The result is identical on all members that have applied the same log. */
  snapshot(): Uint8Array {
    return concat([...this.state.capture().chunks()]);
  }

  digest(): string {
    return this.state.digest();
  }

  register(name: string): string | null {
    return decodeRegisterValue(this.state.register(name));
  }
}

export function decodeRegisterValue(value: Uint8Array | null): string | null {
  return value === null ? null : decodeUtf8(value);
}

/** Returns the register that a command writes, or null if the command writes none. */
export function registerWrite(payload: Uint8Array): { readonly name: string; readonly action: RegisterAction } | null {
  const command = decodeCommand(payload);
  if (command.type === 'set-register')
    return { name: command.name, action: { type: 'set', value: decodeUtf8(command.value) } };
  if (command.type !== 'compare-and-set-register') return null;
  const { name, expected, value } = command;
  const outcome = { type: 'unknown' } as const;
  return {
    name,
    action: { type: 'compare-and-set', expected: decodeRegisterValue(expected), value: decodeUtf8(value), outcome },
  };
}

export function encodeSimulatedCommand(command: Command): Uint8Array {
  if (command.type === 'set-register')
    return encodeUtf8(JSON.stringify({ ...command, value: decodeUtf8(command.value) }));
  if (command.type !== 'compare-and-set-register') return encodeUtf8(JSON.stringify(command));
  const texts = { value: decodeUtf8(command.value), expected: decodeRegisterValue(command.expected) };
  return encodeUtf8(JSON.stringify({ ...command, ...texts }));
}

/** All members apply the same payload object, so each payload is parsed once only. */
const decodedCommands = new WeakMap<Uint8Array, Command>();

function decodeCommand(payload: Uint8Array): Command {
  const known = decodedCommands.get(payload);
  if (known !== undefined) return known;
  const command = JSON.parse(decodeUtf8(payload)) as WithTexts<Command>;
  if ('expected' in command)
    command.expected = command.expected === null ? null : encodeUtf8(command.expected as string);
  if ('value' in command) command.value = encodeUtf8(command.value as string);
  decodedCommands.set(payload, command as Command);
  return command as Command;
}

/** The same type, but byte fields may be strings. */
type WithTexts<Of> = Of extends unknown
  ? { -readonly [Key in keyof Of]: Uint8Array extends Of[Key] ? Of[Key] | string : Of[Key] }
  : never;
