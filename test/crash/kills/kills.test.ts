/** @module-tag linux */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { sampleSize } from '../../support/thorough.ts';

// A short `npm run fuzz -- crash` with a random seed, which is printed.
test('members that are killed at random times neither lose nor duplicate an acknowledged write', async () => {
  const program = join(import.meta.dirname, 'main.ts');
  const kills = sampleSize(20);
  const { stdout } = await promisify(execFile)(process.execPath, [program, '--kills', String(kills)]);
  expect(stdout).toContain(`${kills} kills: no acknowledged write is lost or duplicated`);
});
