import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeJsonFile } from '../../electron/json-file.ts';
import { replaceFile } from '../../src/storage/files/replace-file.ts';
import { temporaryFolder } from './temporary-folder.ts';

describe.each([
  ['A saved report', (file: string) => Promise.resolve().then(() => writeJsonFile(file, 1))],
  ['A saved page or recording', (file: string) => replaceFile(file, Buffer.from('1\n'))],
])('%s', (_what, save) => {
  it('can have the longest name that file systems allow', async () => {
    const file = path.join(temporaryFolder(), 'a'.repeat(255));
    await save(file);
    expect(readFileSync(file, 'utf8')).toBe('1\n');
  });

  it('leaves no temporary file if it cannot be saved', async () => {
    const folder = temporaryFolder();
    mkdirSync(path.join(folder, 'taken'));
    await expect(save(path.join(folder, 'taken'))).rejects.toThrow();
    expect(readdirSync(folder)).toEqual(['taken']);
  });
});
