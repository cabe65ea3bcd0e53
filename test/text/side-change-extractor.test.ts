import { ChangeSet, Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { SideChangeExtractor } from '../../src/text/side-change-extractor.ts';

type Step = readonly ['include' | 'exclude', old: string, insert: string];

/** Each step replaces the first occurrence of `old`. Returns the base with only the extracted changes. */
function extracted(source: string, steps: readonly Step[]): string {
  const base = Text.of(source.split('\n'));
  const extractor = new SideChangeExtractor(base);
  let text = base;
  for (const [method, old, insert] of steps) {
    const start = text.toString().indexOf(old);
    const from = insert.startsWith(old) ? start + old.length : start;
    const splice = { from, to: start + old.length, insert: insert.slice(from - start) };
    const changes = ChangeSet.of(splice, text.length);
    extractor[method](changes);
    text = changes.apply(text);
  }
  return extractor.changes.apply(base).toString();
}

it.each<[string, Step[], string]>([
  [
    'leaves out a tick in a task that the other side has added',
    [
      ['exclude', 'tent', 'tent\n[?] rope'],
      ['include', '?', 'x'],
    ],
    'tent',
  ],
  [
    'includes the other side’s tick in a task that this side has added',
    [
      ['include', 'tent', 'tent\n[?] rope'],
      ['exclude', '?', 'x'],
    ],
    'tent\n[x] rope',
  ],
  [
    'includes typing that a rebase has put after the other side’s new line',
    [
      ['exclude', 'tent', 'tent\nrope'],
      ['include', 'rope', 'rope pegs'],
    ],
    'tent pegs',
  ],
  [
    'leaves out typing that a rebase has put between two of this side’s insertions',
    [
      ['include', 'tent', 'tent and'],
      ['include', ' and', ' and rope'],
      ['exclude', ' and', ' and pegs'],
    ],
    'tent and rope',
  ],
  [
    'leaves out the other side’s typing after a new line',
    [
      ['include', 'tent', 'tent\nrope'],
      ['exclude', 'rope', 'rope pegs'],
    ],
    'tent\nrope',
  ],
])('%s', (_name, steps, expected) => {
  expect(extracted('tent', steps)).toBe(expected);
});
