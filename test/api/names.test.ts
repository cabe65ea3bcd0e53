import { expect, it } from 'vitest';
import { cleanName, fitName, isTypedName } from '../../src/api/shared/names.ts';
import { name } from '../../src/api/shared/parameters.ts';
import { isValidName } from '../../src/notes/text/names.ts';

it.each([
  ['Shelf\u200f', 'Shelf'],
  ['\u202a Ana\tLee \u202c', 'Ana Lee'],
  ['\ufeffBo\u200b\r\n', 'Bo'],
  [`${'x'.repeat(80)}\u200e`, 'x'.repeat(80)],
  ['علی\u200cرضا 👩\u200d🚀', 'علی\u200cرضا 👩\u200d🚀'],
])('the API takes the pasted name %j as %j', (given, expected) => {
  expect(name.parse(given)).toBe(expected);
});

it.each(['\u200f', '\u3164 \u200d'])('the invisible name %j counts as empty', (given) => {
  expect(cleanName(given)).toBe('');
  expect(fitName(given, 'Laptop')).toBe('Laptop');
});

it('a fitted name is valid whatever character it contains, and wherever it is cut', () => {
  const names = Array.from({ length: 0x10000 }, (_, code) => `A${String.fromCharCode(code)}B`);
  expect([...names, `${'x'.repeat(79)}🙂`].filter((each) => !isValidName(fitName(each, '')))).toEqual([]);
});

it('a name with characters that nobody can see can still be typed', () => {
  expect(isTypedName('Café Camp', 'Cafe\u0301\u00a0Camp\u200b')).toBe(true);
  expect(isTypedName('Cafe Camp', 'Café Camp')).toBe(false);
});
