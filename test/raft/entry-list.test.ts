import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EntryList } from '../../src/raft/entry-list.ts';
import { asLogIndex, asMemberId, asSequence, asTerm, type LogEntry } from '../../src/raft/types.ts';
import { sampleSize } from '../support/thorough.ts';

const receivedBytes = 20_000;

/**
 * Creates an entry whose payload is a view into a large buffer, as after a network read. A few payloads are empty or
 * large.
 */
function entryAt(index: number): LogEntry {
  const position = { index: asLogIndex(index), term: asTerm(1 + Math.floor(index / 50)) };
  if (index % 50 === 0) return { kind: 'no-op', ...position };
  const length = index % 499 === 0 ? 17_000 : index % 5;
  const payload = new Uint8Array(receivedBytes).subarray(100, 100 + length).fill(index % 256);
  const member = asMemberId(index % 3 === 0 ? 'ana' : 'bo');
  return { kind: 'command', ...position, member, sequence: asSequence(2 ** 40 + index), payload };
}

const entriesAfter = (index: number, count: number): LogEntry[] =>
  Array.from({ length: count }, (_, position) => entryAt(index + 1 + position));

const textOf = (entry: LogEntry | undefined): string =>
  JSON.stringify(entry?.kind === 'command' ? { ...entry, payload: entry.payload.join() } : (entry ?? null));

test('an EntryList matches a plain array after any sequence of pushes, packs, truncations and drops', async () => {
  const step = fc.tuple(fc.constantFrom('push', 'pack', 'truncate', 'drop'), fc.integer({ min: 0, max: 300 }));
  const property = fc.property(fc.nat(200), fc.array(step, { minLength: 8, maxLength: 16 }), (restored, steps) => {
    const list = new EntryList();
    let expected = entriesAfter(0, restored);
    let dropped = 0;
    list.restore(expected);
    for (const [action, wanted] of steps) {
      const count = Math.min(wanted, expected.length);
      if (action === 'push') {
        const entries = entriesAfter(dropped + expected.length, wanted);
        list.push(entries);
        expected = [...expected, ...entries];
      } else if (action === 'pack') {
        list.packBefore(expected.length - (count % 20));
      } else if (action === 'truncate') {
        list.truncate(expected.length - count);
        expected = expected.slice(0, expected.length - count);
      } else {
        list.dropFirst(count);
        expected = expected.slice(count);
        dropped += count;
      }
      expect(list.slice(0, list.length + 1).map(textOf)).toEqual(expected.map(textOf));
    }
  });
  await fc.assert(property, { numRuns: sampleSize(150) });
});

test('packed entries do not retain the buffers they arrived in', () => {
  const list = new EntryList();
  list.push(entriesAfter(0, 200));
  list.packBefore(190);
  const keeping = list
    .slice(0, 200)
    .filter((entry) => entry.kind === 'command' && entry.payload.buffer.byteLength === receivedBytes);
  expect(keeping.map(({ index }) => index)).toEqual([191, 192, 193, 194, 195, 196, 197, 198, 199]);
});
