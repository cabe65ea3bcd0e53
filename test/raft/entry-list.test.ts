import { expect, test } from 'vitest';
import { EntryList } from '../../src/raft/entry-list.ts';
import { asLogIndex, asMemberId, asSequence, asTerm, type CommandEntry } from '../../src/raft/types.ts';

/** The payload is a small part of a large buffer, as after a read from the network. */
function command(index: number): CommandEntry {
  const payload = new Uint8Array(4_096).subarray(100, 101 + (index % 5)).fill(index % 256);
  const position = { index: asLogIndex(index), term: asTerm(1) };
  return { kind: 'command', ...position, member: asMemberId('ana'), sequence: asSequence(index), payload };
}

test('older entries do not keep the buffers in which they arrived, also after a truncation and a compaction', () => {
  const list = new EntryList();
  const append = (from: number, to: number): void => {
    for (let index = from; index <= to; index += 1) list.push([command(index)]);
  };
  append(1, 1_000);
  list.truncate(500);
  append(501, 1_000);
  list.dropFirst(600);
  append(1_001, 1_500);
  const entries = list.slice(0, list.length) as CommandEntry[];
  expect(entries).toEqual(Array.from({ length: 900 }, (_, position) => command(601 + position)));
  const older = entries.slice(0, -128);
  expect(older.filter(({ payload }) => payload.buffer.byteLength === 4_096)).toHaveLength(0);
});
