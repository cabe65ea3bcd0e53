import { expect, it } from 'vitest';
import { intentOf } from '../../src/api/shell/app-usage.ts';

it.each([
  ['', 'app'],
  ['--profile backup --listen localhost', 'app'],
  ['backup.raftpad', 'app'],
  ['raftpad://join/AQ', 'app'],
  ['backup /tmp', 'subcommand'],
  ['--no-sandbox --profile work backup /tmp', 'subcommand'],
  ['--data-dir=/srv/notes', 'subcommand'],
  ['--profile help', 'app'],
  ['-h', 'help'],
  ['--version', 'version'],
])('the intent of "raftpad %s" is %s', (line, intent) => {
  expect(intentOf(line.split(' '))).toBe(intent);
});
