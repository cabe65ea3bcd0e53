import { expect, test } from 'vitest';
import { checkHistory, type History, type Notes, type RegisterOperation, type WrittenLine } from './history-checker.ts';

const line = (client: string, count: number, acknowledged = true): WrittenLine => ({
  client,
  note: 'n',
  line: `${client} ${count}`,
  acknowledged,
});
const ana = [line('ana', 1), line('ana', 2), line('ana', 3)];
const bo = [line('bo', 1), line('bo', 2, false), line('bo', 3)];
const history: History = { lines: [...ana, ...bo], registers: [] };
const all = (text: string): ReadonlyMap<string, Notes> => new Map([['Ana', new Map([['n', text]])]]);
const checked = (text: string): unknown[] => checkHistory(history, all(text));

test("a note that has every line, in each client's order, passes", () => {
  expect(checked('bo 3\nana 3\nana 2\nbo 2\nbo 1\nana 1\n')).toEqual([]);
});
test('a line that was never acknowledged may be missing', () => {
  expect(checked('bo 3\nana 3\nana 2\nbo 1\nana 1\n')).toEqual([]);
});
test('a missing acknowledged line is a violation', () => {
  expect(checked('bo 3\nana 3\nbo 1\nana 1\n')).toEqual([{ type: 'lost', client: 'ana', note: 'n', line: 'ana 2' }]);
});
test('each line of a missing note is a violation', () => {
  expect(checkHistory(history, new Map([['Ana', new Map()]])).map((found) => found.type)).toEqual(
    Array(5).fill('lost'),
  );
});
test('a line that appears twice is a violation, even without an acknowledgement', () => {
  expect(checked('bo 3\nana 3\nbo 2\nana 2\nbo 2\nbo 1\nana 1\n')).toEqual([
    { type: 'duplicated', client: 'bo', note: 'n', line: 'bo 2' },
  ]);
});
test('lines of one client in the wrong order are a violation', () => {
  expect(checked('bo 3\nana 2\nana 3\nbo 1\nana 1\n')).toEqual([
    { type: 'reordered', client: 'ana', note: 'n', line: 'ana 3', before: 'ana 2' },
  ]);
});
test('a line may take effect after later ones only if its member exited during the call', () => {
  const text = 'bo 2\nbo 3\nana 3\nana 2\nbo 1\nana 1\n';
  expect(checked(text)).toMatchObject([{ type: 'reordered', line: 'bo 3', before: 'bo 2' }]);
  const lines = history.lines.map((each) => ({ ...each, interrupted: !each.acknowledged }));
  expect(checkHistory({ ...history, lines }, all(text))).toEqual([]);
});
test('a line that no client wrote is a violation', () => {
  expect(checked('bo 3\nana 3\nana 2\nboana 1\n 1\nbo 1\nana 1\n')).toEqual([
    { type: 'unknown-line', note: 'n', line: 'boana 1' },
    { type: 'unknown-line', note: 'n', line: ' 1' },
  ]);
});
test('different texts at two members are a violation', () => {
  const text = 'bo 3\nana 3\nana 2\nbo 1\nana 1\n';
  const members = new Map([...all(text), ['Bo', new Map([['n', `${text}\n`]])]]);
  expect(checkHistory(history, members)).toEqual([{ type: 'members-differ', note: 'n', members: ['Ana', 'Bo'] }]);
});

const set = (value: string, invokedAt: number, returnedAt: number): RegisterOperation => ({
  register: 'r',
  invokedAt,
  returnedAt,
  action: { type: 'set', value },
});
const read = (value: string | null, invokedAt: number, returnedAt: number): RegisterOperation => ({
  register: 'r',
  invokedAt,
  returnedAt,
  action: { type: 'read', value },
});
const registers = (...uses: RegisterOperation[]): unknown[] =>
  checkHistory({ lines: [], registers: uses }, new Map([['Ana', new Map()]]));

test('a register passes if every read sees all earlier acknowledged writes', () => {
  expect(registers(set('a', 0, 1), read('a', 2, 3), set('b', 4, Infinity), read('a', 5, 6), read('b', 7, 8))).toEqual(
    [],
  );
});
test('a read that misses an earlier acknowledged write is a violation', () => {
  expect(registers(set('a', 0, 1), set('b', 2, 3), read('a', 4, 5))).toEqual([
    { type: 'not-linearizable', register: 'r' },
  ]);
});
test('a write that takes effect twice is a violation', () => {
  const uses = [set('a', 0, 1), set('b', 2, 3), read('b', 4, 5), read('a', 6, 7)];
  expect(registers(...uses)).toEqual([{ type: 'not-linearizable', register: 'r' }]);
});
