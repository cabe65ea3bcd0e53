import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { compileBundle, runBundle } from '../../electron/start/code-cache.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'raftpad-code-cache-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Writes a bundle that writes a word into its folder. */
function bundleWith(word: string, place = folder): string {
  const file = path.join(place, 'bundle.cjs');
  writeFileSync(file, `require('node:fs').writeFileSync(__dirname + '/word', '${word}');`);
  return file;
}

function wordOf(file: string): string {
  runBundle(file);
  return readFileSync(path.join(path.dirname(file), 'word'), 'utf8');
}

const usesCache = (file: string): boolean => compileBundle(file).cachedDataRejected === false;

test('the first start writes a cache that the next one uses', () => {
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

test('a packaged app without a cache starts, and writes none', () => {
  const place = path.join(folder, 'app.asar', 'out');
  mkdirSync(place, { recursive: true });
  expect(wordOf(bundleWith('tent', place))).toBe('tent');
  expect(readdirSync(place).sort()).toEqual(['bundle.cjs', 'word']);
});
