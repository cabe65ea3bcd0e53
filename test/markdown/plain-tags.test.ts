import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { frontMatterOf, tagPropertiesOf } from '../../src/markdown/grammar/front-matter.ts';
import { hasOnlyPlainTags, isTagProperty } from '../../src/markdown/grammar/properties.ts';
import { oneSeed } from '../support/seeded-random.ts';
import { sampleSize } from '../support/thorough.ts';

it.each([
  ['title: "A: b"\ntags: [trip, year/y1]\nstatus: open', true],
  ['tags:\n  - 旅行\n  - food\ntag: a, b', true],
  ['aliases: [Boats]', true],
  ['tags: ["trip"]', false],
  ['tags: trip\n  food', false],
  ['"tags": trip', false],
])('the tags in %j can be read without the YAML parser: %s', (properties, isPlain) => {
  expect(hasOnlyPlainTags(`---\n${properties}\n`)).toBe(isPlain);
});

const name = fc.constantFrom('tags:', 'tags:', 'Tag:', 'title:', 'my tags:', '"tags":', '  tags:', 'tags :');
const value = fc.constantFrom(
  ...['', '', ' a', ' a b', ' a, b/c', ' [a]', ' [a, 旅行]', ' [a b, null]', ' null', ' 2024', 'a'],
  ...[' _a', ' a，b', ' [a：b, 🙂]', ' a\u00a0', ' a\u2028b', ' tags：a'],
  ...[' [a,', ' "a', ' "a\\tb"', ' |', ' >', ' &x a', ' *x', ' !!str a', ' a # b', ' a: b', ' [a, [b]]', ' {'],
);
const laterLine = fc.constantFrom(
  ...['- a', '  - a', '  - b', '  - null', '    - c', '  - a: b', '  - [a]'],
  ...['', '  b', '  b]', 'b"', '# b', '}'],
);
const property = fc
  .tuple(name, value, fc.array(laterLine, { maxLength: 3 }))
  .map(([name, value, lines]) => [name + value, ...lines].join('\n'));

it(`tags are the same with and without the YAML parser (seed ${oneSeed()})`, async () => {
  await fc.assert(
    fc.property(fc.array(property, { minLength: 1, maxLength: 3 }), (properties) => {
      const text = `---\n${properties.join('\n')}\n---\nText`;
      expect(tagPropertiesOf(text).properties).toEqual(frontMatterOf(text)?.properties.filter(isTagProperty) ?? []);
    }),
    { numRuns: sampleSize(5_000) },
  );
});
