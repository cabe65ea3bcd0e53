/** @module-tag linux */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

// A short `npm run fuzz -- crash` with a random seed, which is printed.
test('members that are killed at random times neither lose nor duplicate an acknowledged write', async () => {
  const program = join(import.meta.dirname, 'main.ts');
  const { stdout } = await promisify(execFile)(process.execPath, [program, '--kills', '12']);
  expect(stdout).toMatch(/12 kills: no acknowledged write is lost or duplicated/);
});
