import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeAppend, encodeAppend } from '../../src/network/codec/append-codec.ts';
import { decodeCommands, encodeCommands } from '../../src/network/codec/command-entries.ts';
import { messageFromWire, messageToWire } from '../../src/network/codec/message-codec.ts';
import type { CommandEntry } from '../../src/raft/types.ts';
import { DecodeError, decoding } from '../../src/wire/checks.ts';
import { raftpad } from '../../src/wire/generated/raftpad.js';
import * as arbitrary from './arbitraries.ts';

const hex = (bytes: Uint8Array | null): string => Buffer.from(bytes ?? []).toString('hex');

function* withEachByteChanged(bytes: Uint8Array, mask: number): Generator<Uint8Array> {
  for (let at = 0; at < Math.min(bytes.length, 150); at += 1)
    yield bytes.map((byte, position) => (position === at ? byte ^ mask : byte));
  yield Uint8Array.of(...bytes, mask);
}
const masks = fc.constantFrom(1, 2, 8, 128);

test('the shortcut for appends agrees with the generated codec, also about damaged frames', () => {
  const appends = arbitrary.message.filter((message) => encodeAppend(message) !== null);
  fc.assert(
    fc.property(appends, masks, (message, mask) => {
      const bytes = Uint8Array.from(raftpad.PeerFrame.encode({ raft: messageToWire(message) }));
      expect(hex(encodeAppend(message))).toBe(hex(bytes));
      expect(decodeAppend(bytes)).toEqual(message);
      for (const damaged of withEachByteChanged(bytes, mask)) {
        const decoded = unlessRejected(() => decodeAppend(damaged));
        if (decoded !== null) expect(decoded).toEqual(messageFromWire(raftpad.PeerFrame.decode(damaged).raft!));
      }
    }),
  );
});

test('the shortcut for commands writes and accepts only the bytes of the generated codec', () => {
  const command = arbitrary.entry.filter((entry) => entry.kind === 'command');
  const generated = (entries: readonly CommandEntry[]): Uint8Array =>
    raftpad.Entries.encode({
      proposers: [entries[0]!.member],
      entries: entries.map(({ index, term, sequence, payload }) => ({
        index,
        term,
        command: { proposer: 0, sequence, payload },
      })),
    });
  fc.assert(
    fc.property(fc.array(command, { minLength: 1, maxLength: 3 }), masks, (commands, mask) => {
      const entries = commands.map((entry) => ({ ...entry, member: commands[0]!.member }));
      const bytes = generated(entries);
      expect(hex(encodeCommands(entries))).toBe(hex(bytes));
      expect(decodeCommands(bytes, entries.length)).toEqual(entries);
      expect(decodeCommands(bytes, entries.length - 1)).toBeNull();
      for (const damaged of withEachByteChanged(bytes, mask)) {
        const decoded = decodeCommands(damaged, 3) ?? [];
        if (decoded.length > 0) expect(hex(generated(decoded))).toBe(hex(damaged));
      }
    }),
  );
});

function unlessRejected<T>(decode: () => T): T | null {
  try {
    return decoding('frame', decode);
  } catch (error) {
    if (error instanceof DecodeError) return null;
    throw error;
  }
}
