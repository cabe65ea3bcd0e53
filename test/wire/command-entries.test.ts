import fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeCommandEntries } from '../../src/network/codec/command-entries.ts';
import { decodeEntries } from '../../src/network/codec/entry-codec.ts';
import { raftpad } from '../../src/wire/generated/raftpad.js';
import * as arbitrary from './arbitraries.ts';

/** Around 128 and 16,384 bytes, a length needs another byte. */
const payloadBytes = fc.oneof(fc.nat(140), fc.integer({ min: 16_350, max: 16_400 }));
const command = fc
  .tuple(
    arbitrary.entry.filter((entry) => entry.kind === 'command'),
    payloadBytes,
  )
  .map(([entry, length]) => ({ ...entry, payload: new Uint8Array(length).fill(length % 251) }));

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

test('the shortcut for commands writes the bytes of the schema', () => {
  const property = fc.property(fc.array(command, { maxLength: 6 }), (entries) => {
    const proposers = [...new Set(entries.map(({ member }) => member))];
    const wire = entries.map(({ index, term, member, sequence, payload }) => ({
      index,
      term,
      command: { proposer: proposers.indexOf(member), sequence, payload },
    }));
    const bytes = encodeCommandEntries(entries);
    expect(hex(bytes)).toBe(hex(raftpad.Entries.encode({ proposers, entries: wire })));
    expect(decodeEntries(bytes)).toHaveLength(entries.length);
  });
  fc.assert(property);
});
