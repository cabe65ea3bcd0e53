import { Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tagsAndLinksOf } from '../../src/markdown/note-contents.ts';
import { isWithin } from '../../src/markdown/tags/tag-names.ts';
import { TagReader } from '../../src/markdown/tags/tag-reader.ts';
import { sampleSize } from '../support/thorough.ts';

const wanted = ['a', 'b', 'c', 'd', 'a/e'];
const piece = fc.constantFrom(
  ...[
    ' #a',
    ' #B',
    '#c',
    '#d\n\n',
    '/e',
    '#',
    'word ',
    '\n',
    '\n\n',
    '\n\n',
    '\n\n',
    '    ',
    '> ',
    '- ',
    '# ',
    '`',
    '\n```\n',
    '$$',
  ],
  ...['%%', '<!--', '-->', '---\n', 'tags: c\n', '|', '\n-|-\n', '[^1]: ', '[x]: ', '{==', '==}'],
);

it('the incremental tag reader finds the same tags as a full parse', async () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(2), fc.array(piece, { maxLength: 2 })), {
    minLength: 12,
    maxLength: 12,
  });
  await fc.assert(
    fc.property(fc.array(piece, { minLength: 10, maxLength: 40 }), edits, (pieces, changes) => {
      const reader = new TagReader(16);
      for (const [at, deleted, inserted] of changes) {
        pieces = [...pieces];
        pieces.splice(at % (pieces.length + 1), deleted, ...inserted);
        const source = pieces.join('');
        const steps = reader.tagsAmong(Text.of(source.split('\n')), wanted);
        let step = steps.next();
        while (step.done !== true) step = steps.next();
        const { tags } = tagsAndLinksOf(source);
        expect(step.value, source).toEqual(wanted.filter((tag) => tags.some((name) => isWithin(name, tag))));
      }
    }),
    { numRuns: sampleSize(1_000) },
  );
});
