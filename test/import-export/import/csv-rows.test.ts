import { Parser } from 'csv-parse';
import { expect, it, onTestFinished, vi } from 'vitest';
import { csvRows } from '../../../src/import-export/import/apps/csv-rows.ts';
import { notionTable } from '../../../src/import-export/import/apps/notion-table.ts';
import { NotionNames } from '../../../src/import-export/import/apps/notion.ts';
import { SourceFiles } from '../../../src/import-export/import/sources/source-files.ts';

it.each([
  ['uneven rows', '123456\n'.repeat(400_000)],
  ['empty rows in its middle', `${',\n'.repeat(400_000)}1,2`],
  ['one long cell', 'a'.repeat(1_000_001)],
])('a file with %s that cannot fit into a note is refused without parsing it', async (_kind, rows) => {
  const parse = vi.spyOn(Parser.prototype, '_transform');
  onTestFinished(() => parse.mockRestore());
  expect(await csvRows(`Number,Remark\n${rows}`)).toBe('too-long');
  expect(parse).not.toHaveBeenCalled();
});

it('a file is rejected before padding its short rows would exceed the note size limit', async () => {
  expect(await csvRows(`${'a,'.repeat(900)}\n${'1\n'.repeat(400)}`)).toBe('too-long');
});

it('a million empty rows below the data are left out', async () => {
  expect(await csvRows(`a;b\n1\n${';\n'.repeat(1_000_000)}`)).toEqual([
    ['a', 'b'],
    ['1', ''],
  ]);
});

it('parsing yields to other work, without splitting characters or quoted fields', async () => {
  let turns = 0;
  let waiting = setImmediate(function count() {
    turns += 1;
    waiting = setImmediate(count);
  });
  const rows = await csvRows(`a,b\n${'"帐篷,\n绳"\n'.repeat(2_000)}`);
  clearImmediate(waiting);
  expect(rows.slice(1)).toEqual(Array(2_000).fill(['帐篷,\n绳', '']));
  expect(turns).toBeGreaterThan(20);
});

it('a database too large for one table is split into several with the same header', async () => {
  const csv = `${'a,'.repeat(49)}a\n${`${'1,'.repeat(49)}1\n`.repeat(1_000)}`;
  const source = new SourceFiles(new Map(), []);
  const page = await notionTable('Tasks.csv', csv, {
    source,
    notion: new NotionNames(source),
    pagesByFolder: new Map(),
  });
  const tables = typeof page === 'string' ? [] : page.text.trimEnd().split('\n\n');
  expect(tables.map((table) => `${table.slice(0, 5)} ${table.split('\n').length}`)).toEqual(['| a | 502', '| a | 502']);
});
