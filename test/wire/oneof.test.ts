import { expect, test } from 'vitest';
import { raftpad } from '../../src/wire/generated/raftpad.js';

test('of several fields of a oneof, a decoder keeps the last one of the schema, as all releases do', () => {
  const commands = [{ nameCluster: { name: 'Camp' } }, { emptyBin: { upTo: 7 } }, { digestMark: {} }];
  const joined = Buffer.concat(commands.map((command) => raftpad.Command.encode(command)));
  expect(raftpad.Command.decode(joined)).toStrictEqual({ emptyBin: { upTo: 7 } });
});
