import { expect, test } from 'vitest';
import { highlighted, type TextPart } from '../../../renderer/screens/frame/search/highlighted.ts';

const show = (parts: readonly TextPart[]): string =>
  parts.map(({ text, isMatch }) => (isMatch ? `<${text}>` : text)).join('');

test('matches are marked, and adjacent letters together', () => {
  const matches = [
    [0, 1],
    [1, 2],
    [5, 7],
  ] as const;
  expect(show(highlighted('Camp in June', matches))).toBe('<Ca>mp <in> June');
});
