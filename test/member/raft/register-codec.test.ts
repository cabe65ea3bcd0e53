import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeAnyCommand } from '../../../src/member/raft/command-codec.ts';
import { decodeSetRegister, encodeSetRegister } from '../../../src/member/raft/register-codec.ts';
import { raftpad } from '../../../src/wire/generated/raftpad.js';

const value = fc.uint8Array({ maxLength: 300, size: 'max' });
const commandWith = (name: fc.Arbitrary<string>) =>
  fc.record({ type: fc.constant('set-register' as const), name, value });
const asciiCommand = commandWith(fc.string({ maxLength: 127, size: 'max' }));
const anyCommand = fc.oneof(asciiCommand, commandWith(fc.string({ unit: 'binary', maxLength: 200 })));

test('the shortcut writes the bytes of the generated codec', () => {
  fc.assert(
    fc.property(anyCommand, (command) => {
      const body = raftpad.Command.encode({ setRegister: command });
      expect(encodeSetRegister(command)).toEqual(raftpad.CommandEnvelope.encode({ featureLevel: 1, body }));
    }),
  );
});

test('the shortcut reads usual commands, also if their names have the same hash', () => {
  const sameHash = commandWith(fc.constantFrom('Aa', 'BB'));
  fc.assert(
    fc.property(fc.oneof(asciiCommand, sameHash), (command) => {
      expect(decodeSetRegister(encodeSetRegister(command))).toEqual(command);
    }),
  );
});

// Members of earlier releases read the same log without the shortcut.
test('the shortcut reads changed, shortened and extended bytes like the generated codec, or not at all', () => {
  const edit = fc.tuple(fc.oneof(fc.nat(14), fc.nat(400)), fc.nat(2), fc.array(fc.nat(255), { maxLength: 2 }));
  fc.assert(
    fc.property(anyCommand, edit, (command, [at, removed, inserted]) => {
      const valid = encodeSetRegister(command);
      const bytes = Uint8Array.of(...valid.subarray(0, at), ...inserted, ...valid.subarray(at + removed));
      const decoded = decodeSetRegister(bytes);
      if (decoded !== null) expect(decoded).toEqual(decodeAnyCommand(bytes, 1));
    }),
    { numRuns: 3_000 },
  );
});
