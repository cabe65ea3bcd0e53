import { join } from 'node:path';
import { readdir } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { writeUserFile } from '../../../src/import-export/shared/user-files.ts';
import { markdownIn, writeFolder } from '../../support/members/folders.ts';
import { Laptops } from '../../support/members/harness.ts';

it('keeps the existing file if overwriting is vetoed once the replacement is ready', async () => {
  const laptops = new Laptops();
  onTestFinished(() => laptops.close());
  const folder = await writeFolder(await laptops.folder(), { 'Camp.md': 'mine' });
  expect(await writeUserFile(join(folder, 'Camp.md'), 'theirs', { mayReplace: () => Promise.resolve(false) })).toBe(
    false,
  );
  expect(await markdownIn(folder)).toEqual({ 'Camp.md': 'mine' });
  expect(await readdir(folder)).toEqual(['Camp.md']);
});
