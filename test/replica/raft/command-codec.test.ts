import { expect, it } from 'vitest';
import { encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import { limits as notesLimits, type ChangeJson } from '../../../src/notes/types.ts';
import { limits as raftLimits } from '../../../src/raft/limits.ts';

const edit = (changes: ChangeJson): number =>
  encodeCommand({
    type: 'edit-note',
    note: '0'.repeat(32),
    base: 2 ** 40,
    sequence: 2 ** 40,
    changes,
  }).byteLength;

it.each([
  ['three-byte characters', [[0, '备'.repeat(notesLimits.editLength)]]],
  ['line breaks only', [[0, ...Array.from({ length: notesLimits.editLength }, () => '')]]],
  ['a line break after each character', [[0, ...Array.from({ length: notesLimits.editLength / 2 }, () => '备')]]],
] satisfies [string, ChangeJson][])('the largest edit fits into a log entry with %s', (_what, changes) => {
  expect(edit(changes)).toBeLessThanOrEqual(raftLimits.payloadBytes);
});

it('the largest edit fits into a log entry even with the maximum number of ranges', () => {
  const perPart = Math.floor(notesLimits.editLength / (notesLimits.editParts / 2));
  const changes = Array.from({ length: notesLimits.editParts / 2 }, (): ChangeJson => [
    900_000,
    [900_000, '备'.repeat(perPart)],
  ]).flat();
  expect(edit(changes)).toBeLessThanOrEqual(raftLimits.payloadBytes);
});
