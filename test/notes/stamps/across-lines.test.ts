import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { refineAcrossLines } from '../../../src/notes/stamps/across-lines.ts';
import { changeBetweenTexts } from '../../../src/notes/stamps/difference.ts';
import { seeds } from '../../support/seeded-random.ts';
import { Random } from '../support/random.ts';
import { sampleSize } from '../../support/thorough.ts';

const textOf = (text: string): Text => Text.of(text.split('\n'));

/** Returns the new text, with the old text's cursor (`|`) mapped into it. */
function cursorAfter(before: string, after: string): string {
  const old = textOf(before.replace('|', ''));
  const changes = refineAcrossLines(changeBetweenTexts(old, textOf(after)), old);
  expect(changes.apply(old).toString()).toBe(after);
  const at = changes.mapPos(before.indexOf('|'), -1);
  return `${after.slice(0, at)}|${after.slice(at)}`;
}

it.each([
  ['a split', 'We leave at six, as always. Ask| me.', 'We leave at six, as always.\nAsk| me.'],
  ['a new paragraph', 'We leave at six, as always. Ask| me.\n\nEnd', 'We leave at six, as always.\n\nAsk| me.\n\nEnd'],
  [
    'a split below a deleted line',
    'The bus is booked and paid for.\nWe leave at six, as always. Ask| me.',
    'We leave at six, as always.\nAsk| me.',
  ],
  ['a join', 'We leave at six, as always.\nAsk| me.', 'We leave at six, as always. Ask| me.'],
  ['a split in Chinese', '我们每天早上六点出发。请问|我。', '我们每天早上六点出发。\n请问|我。'],
  [
    'new sentences with the same words',
    'Go. The camp is at the lake, and| the food is plain. Stay.',
    'Go. The food is at the camp, and the lake is cold.\nThe camp is at the lake, and| the food is plain. And the lake is plain.\nStay.',
  ],
])('a cursor stays with its word after %s', (_name, before, after) => {
  expect(cursorAfter(before, after.replace('|', ''))).toBe(after);
});

it('a cursor does not follow a single matching word onto another line', () => {
  expect(cursorAfter('One\nBook the| bus today\nTwo', 'One\nAsk about the rooms\nWait\nTwo')).toMatch(/^One\n\|Ask/);
});

it.each(seeds(1))('a change refined across lines produces the same text as the line-based one (seed %i)', (seed) => {
  const random = new Random(seed);
  const words = (count: number): string =>
    Array.from({ length: random.below(count) }, () => random.pick(['a', 'to', ' ', ' ', '\n', '水', '😀'])).join('');
  for (let run = 0; run < sampleSize(10_000); run++) {
    const parts = [words(12), words(12), words(12)];
    const before = textOf(parts.join(''));
    const after = textOf(parts.map((part) => (random.chance(0.8) ? part : '') + words(5)).join(''));
    const changes = refineAcrossLines(changeBetweenTexts(before, after), before);
    expect(changes.apply(before).toString()).toBe(after.toString());
  }
});
