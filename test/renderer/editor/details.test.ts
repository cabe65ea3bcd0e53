import { Text } from '@codemirror/state';
import { expect, it } from 'vitest';
import { foldableRangeBelow } from '../../../renderer/editor/outline/sections.ts';
import { noteParser } from '../../../src/markdown/grammar/note-parser.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

it.each([
  ['<details><summary>A</summary>\n\nb\n</details>\nc', '\n\nb\n</details>'],
  ['<details><summary>A</summary>\n<details>\nb\n</details>\n</details>\nc', '\n<details>\nb\n</details>\n</details>'],
  ['<details><summary>A</summary>\n\nnever closed', null],
])('the summary in %j folds %j', (text, folded) => {
  const doc = Text.of(text.split('\n'));
  const range = foldableRangeBelow(noteParser.parse(text), doc, doc.line(1));
  expect(range && text.slice(range.from, range.to)).toBe(folded);
});

it.each([
  '<details>\n<summary>Costs</summary>\n\nTent\n\n</details>\n\nEnd',
  'Press <kbd>Ctrl</kbd>+<kbd>C</kbd>, <u>then</u> <mark>wait</mark> <!-- or not --> for $1 - p$.',
])('%j can be typed one character at a time', (text) => {
  const keys = text.split('\n').flatMap((line) => ['Enter', `"${line}"`]);
  expect(Keyboard.at('‸').press(...keys.slice(1)).text).toBe(`${text}‸`);
});

it.each([
  ['a <u>b‸c</u>', 'Enter', 'a <u>b</u>\n<u>‸c</u>'],
  ['a <kbd>‸b‸</kbd> c', 'Backspace', 'a ‸ c'],
  ['a <!--b‸c-->', 'Enter', 'a <!--b-->\n<!--‸c-->'],
])('in %j, %s keeps the HTML tags balanced', (before, key, after) => {
  expect(Keyboard.at(before).press(key).text).toBe(after);
});

it.each([
  ['‸ab', 'Enter', 'ab</summary>\n‸'],
  ['a‸b', 'Shift-Enter', 'ab</summary>\n‸'],
  ['**a‸b**', 'Enter', '**ab**</summary>\n‸'],
  ['a‸b‸c', 'Enter', 'ac</summary>\n‸'],
  ['a‸b', 'Paste:"c\nd"', 'ac d‸b</summary>'],
])('in the summary %j, %j does not create a second summary', (summary, key, after) => {
  const start = '<details>\n<summary>';
  const end = '\n\ntext\n\n</details>';
  expect(Keyboard.at(`${start}${summary}</summary>${end}`).press(key).text).toBe(start + after + end);
});
