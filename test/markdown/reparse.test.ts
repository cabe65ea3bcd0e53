import { TreeFragment } from '@lezer/common';
import { expect, it } from 'vitest';
import { noteParser } from '../../src/markdown/grammar/note-parser.ts';

it('reparsing terminates after two insertions into one paragraph', () => {
  const before = 'one two three\n\nEnd';
  const after = 'one and two and a half three\n\nEnd';
  const insertions = [
    { fromA: 4, toA: 4, fromB: 4, toB: 8 },
    { fromA: 8, toA: 8, fromB: 12, toB: 23 },
  ];
  const fragments = TreeFragment.applyChanges(TreeFragment.addTree(noteParser.parse(before)), insertions, 0);
  const parse = noteParser.startParse(after, fragments);
  let tree = parse.advance();
  for (let steps = 0; tree === null && steps < 100; steps += 1) tree = parse.advance();
  expect(tree?.length).toBe(after.length);
});
