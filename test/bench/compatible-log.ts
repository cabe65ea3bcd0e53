/** Writes logs that another version can read. `encodeCommand` marks every command with our feature level, at which older members stop. */
import { join } from 'node:path';
import { encodeCommand, levelOf, type LogCommand } from '../../src/replica/raft/command-codec.ts';
import { openLogStore } from '../../src/storage/log/log-store.ts';
import { raftpad } from '../../src/wire/generated/raftpad.js';
import { fill } from '../support/members/filled-log.ts';

/** Like `fill`, but for a stopped member of any version. The commands get the feature level of the last one in its log. */
export async function fillAnyVersion(dataDirectory: string, commands: Iterable<LogCommand>): Promise<void> {
  const { store, restored } = await openLogStore(join(dataDirectory, 'log'));
  await store.close();
  const last = [...restored.entries].findLast((entry) => entry.kind === 'command');
  if (last === undefined) throw new Error('the member has not created a group');
  const level = levelOf(last.payload);
  await fill(
    { dataDirectory },
    Array.from(commands, (command) => encodeAtLevel(command, level)),
  );
}

export function encodeAtLevel(command: LogCommand, featureLevel: number): Uint8Array {
  return raftpad.CommandEnvelope.encode({ ...raftpad.CommandEnvelope.decode(encodeCommand(command)), featureLevel });
}
