import { expect, it } from 'vitest';
import { wordDifferences } from '../../src/text/word-diff.ts';

/** Writes each difference as `⟦old¦new⟧`. */
function marked(before: string, after: string): string {
  return wordDifferences(before, after).reduceRight(
    (text, { fromA, toA, fromB, toB }) =>
      `${text.slice(0, fromA)}⟦${before.slice(fromA, toA)}¦${after.slice(fromB, toB)}⟧${text.slice(toA)}`,
    before,
  );
}

it.each([
  'We lent more ⟦then¦than⟧ ever. It cost ⟦4000¦9000⟧ euros, and we decide in ⟦March¦April⟧.',
  '⟦Teh¦The⟧ cat sat on ⟦teh¦the⟧ mat.',
  'It costs ⟦1,200.50¦1,200.75⟧ if we leave at ⟦9:30¦9:45⟧ on the day, ⟦2026-03-14¦2026-04-14⟧.',
  'The town has a budget of ⟦1 000 200¦2 000 500⟧ euros.',
  '⟦This report explains what we did, and what we ask the council to decide¦The council will vote on what this report asks⟧.',
  '⟦Yesterday we walked to the old park¦We walked to the old park yesterday⟧.',
  '⟦We like the dog. ¦⟧We feed the cat.',
  '我们周⟦五¦六⟧早上出发，一共⟦三百五十¦三百六十⟧人。',
  '⟦很多家长希望我们可以延长周末的开放时间¦家长们建议周末多开放两小时⟧。',
  'It is ⟦far too cold¦**far too cold**⟧ today.',
  'Please see ⟦the old map¦[the old map](https://example.org)⟧ first.',
  'See ⟦https://example.org/a/b¦https://example.org/a/c⟧.',
  '- tents\n⟦- rope\n¦⟧- soup',
  '| Books | ⟦140¦150⟧ | ⟦170¦180⟧ |',
  '| a | 1 |\n⟦| b | 2 |\n¦⟧| c | ⟦3¦4⟧ |',
  '⟦👩‍🔬¦👩‍🚀⟧',
  'We open at nine.⟦ ¦\n\n⟧We close at five.\n\nEnd',
  'The library opens at nine every day⟦, and it¦. It⟧ closes at five.',
  '| Books⟦¦ and maps⟧ | 140 |',
  '⟦¦New⟧',
])('the word diff finds %j', (expected) => {
  const [before, after] = ['$1', '$2'].map((side) => expected.replace(/⟦(.*?)¦(.*?)⟧/gs, side));
  expect(marked(before!, after!)).toBe(expected);
});

it('a passage with too many changes counts as replaced, except for its common prefix and suffix', () => {
  const [before, after] = ['a', 'b'].map((word) => `${word} x `.repeat(600) + word);
  expect(marked(`Start ${before} end`, `Start ${after} end`)).toBe(`Start ⟦${before}¦${after}⟧ end`);
});
