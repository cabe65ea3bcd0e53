import { join } from 'node:path';
import { encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import type { Command } from '../../../src/notes/types.ts';
import { asLogIndex, asSequence, type LogEntry } from '../../../src/raft/types.ts';
import { nodeFiles } from '../../../src/storage/files/file-layer.ts';
import { openLogStore } from '../../../src/storage/log/log-store.ts';
import type { MemberProcess } from './harness.ts';

/**
 * Appends commands to the log of a stopped member, committed or not, as if the member had proposed them itself. The member
 * sends them when it starts.
 */
export async function fill(
  { dataDirectory }: Pick<MemberProcess, 'dataDirectory'>,
  commands: Iterable<Command | Uint8Array> | ((self: string) => Iterable<Command | Uint8Array>),
  { committed = true, files = nodeFiles } = {},
): Promise<void> {
  const { store, restored } = await openLogStore(join(dataDirectory, 'log'), { files });
  try {
    const { entries: found, hardState } = restored;
    const own = [...found].reverse().find(({ kind }) => kind === 'command');
    if (own?.kind !== 'command') throw new Error('a new cluster has been named by a command');
    let index = found.length;
    let sequence = Number(own.sequence);
    let batch: LogEntry[] = [];
    const flush = (): Promise<void> => {
      const entries = batch;
      batch = [];
      const commitIndex = committed ? asLogIndex(index) : hardState.commitIndex;
      const now = { ...hardState, commitIndex };
      return store.write({ resetTo: null, truncateFrom: null, entries, hardState: now, mustSync: true });
    };
    for (const command of typeof commands === 'function' ? commands(own.member) : commands) {
      index += 1;
      sequence += 1;
      batch.push({
        kind: 'command',
        index: asLogIndex(index),
        term: hardState.term,
        member: own.member,
        sequence: asSequence(sequence),
        payload: command instanceof Uint8Array ? command : encodeCommand(command),
      });
      if (batch.length === 256) await flush();
    }
    await flush();
  } finally {
    await store.close();
  }
}

/**
 * Returns the commands with which a newer Raftpad would raise the cluster to a feature level that this version does not
 * support.
 */
export const withNewerApp = (self: string): readonly Command[] => [
  { type: 'introduce-member', member: self, name: 'Ana', addresses: [], featureLevel: supportedFeatureLevel + 1 },
  { type: 'raise-feature-level', level: supportedFeatureLevel + 1 },
];
