import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { compileBundle, runBundle } from '../../electron/start/code-cache.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'raftpad-code-cache-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Creates a bundle that, when run, writes `word` to a file in its folder. */
function bundleWith(word: string, place = folder): string {
  const file = path.join(place, 'bundle.cjs');
  writeFileSync(file, `require('node:fs').writeFileSync(__dirname + '/word', '${word}');`);
  return file;
}

function wordOf(file: string): string {
  runBundle(file);
  return readFileSync(path.join(path.dirname(file), 'word'), 'utf8');
}

const usesCache = (file: string): boolean => compileBundle(file).script.cachedDataRejected === false;

/** V8 accepts a cache only with the flags that it was written with. */
function compileInOwnProcess(file: string, ...flags: readonly string[]): void {
  const module = new URL('../../electron/start/code-cache.ts', import.meta.url);
  const program = `(await import(${JSON.stringify(module)})).compileBundle(process.argv[1])`;
  execFileSync(process.execPath, [...flags, '--input-type=module', '-e', program, file]);
}

function printedBy(start: () => void): unknown[] {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => log.mockRestore());
  start();
  return log.mock.calls.flat();
}

test('the first launch writes a cache that the next one uses', () => {
  const file = bundleWith('tent');
  expect([usesCache(file), usesCache(file), wordOf(file)]).toEqual([false, true, 'tent']);
});

test('a new bundle of the same length does not run the code of the old one', () => {
  compileBundle(bundleWith('tent'));
  const file = bundleWith('rope');
  expect([usesCache(file), wordOf(file)]).toEqual([false, 'rope']);
});

test('a damaged cache is replaced', () => {
  const file = bundleWith('tent');
  compileBundle(file);
  const cache = readFileSync(`${file}.cache`);
  writeFileSync(`${file}.cache`, cache.fill(255, cache.length - 40));
  expect([usesCache(file), usesCache(file), wordOf(file)]).toEqual([false, true, 'tent']);
});

test('a cache that V8 rejects is replaced by one with every function compiled', () => {
  const file = path.join(folder, 'bundle.cjs');
  const functions = Array.from({ length: 100 }, (_, n) => `exports.f${n} = (a) => ${'a.b(a) + '.repeat(20)}${n};`);
  writeFileSync(file, functions.join('\n'));
  compileInOwnProcess(file, '--no-opt');
  const rejected = readFileSync(`${file}.cache`);
  expect(printedBy(() => runBundle(file))).toEqual([expect.stringContaining('code cache of bundle.cjs was rejected')]);
  expect(readFileSync(`${file}.cache`).equals(rejected)).toBe(false);
  expect(statSync(`${file}.cache`).size).toBeGreaterThan(0.9 * rejected.length);
});

test('a packaged app still starts if its cache is rejected, and logs it', () => {
  const place = path.join(folder, 'app.asar', 'out');
  const original = bundleWith('stove');
  compileInOwnProcess(original, '--no-opt');
  for (const name of ['bundle.cjs', 'bundle.cjs.cache']) cpSync(path.join(folder, name), path.join(place, name));
  const printed = printedBy(() => expect(wordOf(path.join(place, 'bundle.cjs'))).toBe('stove'));
  expect(printed).toEqual([expect.stringContaining('code cache of bundle.cjs was rejected')]);
});

test('a packaged app without a cache starts, and writes none', () => {
  const place = path.join(folder, 'app.asar', 'out');
  mkdirSync(place, { recursive: true });
  const printed = printedBy(() => expect(wordOf(bundleWith('tent', place))).toBe('tent'));
  expect(printed).toEqual([expect.stringContaining('code cache of bundle.cjs is missing')]);
  expect(readdirSync(place).sort()).toEqual(['bundle.cjs', 'word']);
});
