import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { mayContainOriginals } from '../../../src/notebook/catalog/copied-lines.ts';

it.each([
  ['Intro\n\nBook the boats, @Ana', true],
  ['> - [ ] Book the\n>   boats, @Ana', true],
  ['Book the {==boat==}{>>How many?<<}s, @Ana', true],
  ['{==Friday==}{>>Book the&#10;boats, @Ana<<}', true],
  ['Book the boats\n\nThanks, @Ana', false],
  ['Book the tents, @Ana', false],
])('%j may contain the original of "Book the boats, @Ana": %s', (text, expected) => {
  expect(mayContainOriginals([{ words: 'Book the boats, @Ana' }])(Text.of(text.split('\n')))).toBe(expected);
});
