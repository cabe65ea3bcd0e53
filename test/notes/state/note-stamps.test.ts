import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { stampedLinesOf, stampWhole } from '../../../src/notes/stamps/stamped-note.ts';
import { packedStamps, stampBytes, unpackStamps } from '../../../src/notes/state/note-stamps.ts';

const text = Text.of(['tent', 'rope']);
const stamped = stampWhole('Plan', text, { writer: 'log-1', step: 7 });
const editors = new Map();
const bytes = stampBytes(stamped, editors);

it.each(['own', 'outside'] as const)('stamps round-trip through a snapshot whose origin is "%s"', (origin) => {
  const packed = packedStamps(bytes, text, editors, origin);
  expect(packed.vector).toEqual(stamped.vector);
  expect(stampedLinesOf(unpackStamps(packed, 'Plan', text, editors))).toEqual(stampedLinesOf(stamped));
});

it('stamps in an external snapshot are rejected if they do not match the text', () => {
  expect(() => packedStamps(bytes, Text.of(['tent', 'rope', 'map']), editors, 'outside')).toThrow('do not fit');
});
