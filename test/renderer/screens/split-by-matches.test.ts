import { expect, test } from 'vitest';
import {
  splitByMatches,
  trimToFirstMatch,
  type TextPart,
} from '../../../renderer/screens/frame/search/split-by-matches.ts';

const show = (parts: readonly TextPart[]): string =>
  parts.map(({ text, isMatch }) => (isMatch ? `<${text}>` : text)).join('');

test('matches are highlighted, with adjacent ones merged', () => {
  const matches = [
    [0, 1],
    [1, 2],
    [5, 7],
  ] as const;
  expect(show(splitByMatches('Camp in June', matches))).toBe('<Ca>mp <in> June');
});

test('an excerpt for a narrow row is trimmed to start shortly before the first match', () => {
  expect(trimToFirstMatch('We meet at the old harbour', [[19, 26]])).toEqual({
    text: '…old harbour',
    matches: [[5, 12]],
  });
  expect(trimToFirstMatch('The harbour', [[4, 11]])).toEqual({ text: 'The harbour', matches: [[4, 11]] });
});
