import * as fc from 'fast-check';
import { encodeMessage as encodeWithProtons } from 'protons-runtime';
import { expect, test } from 'vitest';
import { raftpad } from '../../src/wire/generated/raftpad.js';

/** Lengths near the boundaries where a varint needs another byte, or where a block ends. */
const bytes = fc
  .tuple(fc.constantFrom(0, 110, 16_360, 70_000), fc.nat(40), fc.nat(255))
  .map(([base, more, byte]) => new Uint8Array(base + more).fill(byte));
const anyCodeUnit = fc.nat(0xffff).map((code) => String.fromCharCode(code));
const text = fc.oneof(
  fc.string({ maxLength: 140, size: 'max' }),
  fc.string({ unit: anyCodeUnit, maxLength: 60, size: 'max' }),
);
const number = fc.oneof(fc.nat(300), fc.maxSafeNat());
const entry = fc.record({ index: number, term: number, command: fc.record({ sequence: number, payload: bytes }) });
const entries = fc.record({ proposers: fc.array(text), entries: fc.array(entry, { maxLength: 4 }) });

const hex = (encoded: Uint8Array): string => Buffer.from(encoded).toString('hex');

test('messages encode to the same bytes as with protons, and are not overwritten by later ones', async () => {
  await fc.assert(
    fc.property(fc.array(entries, { maxLength: 4 }), (messages) => {
      const encoded = messages.map((message) => raftpad.Entries.encode(message));
      expect(encoded.map(hex)).toEqual(messages.map((each) => hex(encodeWithProtons(each, raftpad.Entries.codec()))));
    }),
  );
});

test('an encoder that throws leaves no stray bytes in the next message', () => {
  const before = raftpad.Command.encode({ nameCluster: { name: 'Camp' } });
  expect(() => raftpad.Command.encode({ emptyBin: { upTo: 2 ** 60 } })).toThrow(RangeError);
  expect(raftpad.Command.encode({ nameCluster: { name: 'Camp' } })).toEqual(before);
});
