import { expect, test } from 'vitest';
import { beginsWith, callsIn } from './documented-calls.ts';

test('extracts raftpad commands from code blocks, prose and tables, without the surrounding text', () => {
  const page = [
    'Run `raftpad invite`, and look into `/var/lib/raftpad`.',
    '```sh',
    'sudo systemctl restart raftpad',
    'while true; do raftpad append Log "a; b" >/dev/null; done  # for ever',
    '```',
    '| purpose | `raftpad share …`   |',
    '| `other` | `--all`, `--end ID` |',
  ];
  expect(callsIn(page.join('\n'))).toEqual([
    'raftpad append Log "a; b"',
    'raftpad invite',
    'raftpad share --all',
    'raftpad share --end ID',
  ]);
});

test.each([
  ['raftpad tasks "Fridge log" --mine --json', true],
  ['raftpad tasks Minutes', false],
  ['raftpad tasks --json --mine', false],
])('%s counts as a test of “raftpad tasks [NOTE] [--mine]”: %s', (line, counts) => {
  expect(beginsWith(line, 'raftpad tasks [NOTE] [--mine]')).toBe(counts);
});
