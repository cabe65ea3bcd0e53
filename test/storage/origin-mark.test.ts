/**
 * Runs the Windows and macOS code on Linux. Here, the Windows alternate data stream is an ordinary file that keeps the
 * temporary name, and the macOS tool is mocked. So these tests show which files get which mark and when, but not how
 * the OS reacts to it.
 */
import childProcess from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ExportedAttachments } from '../../src/import-export/export/exported-attachments.ts';
import { copyImages } from '../../src/import-export/shared/image-copies.ts';
import { replaceFile } from '../../src/storage/files/replace-file.ts';
import { replaceBuiltIn } from '../support/replace-built-in.ts';

const name = `${'0'.repeat(64)}.exe`;
const content = Buffer.from('a program');
let root: string;

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'raftpad-origin-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(root, { recursive: true });
});

const runOn = (system: NodeJS.Platform): void => void vi.spyOn(process, 'platform', 'get').mockReturnValue(system);

/** Mocks the macOS tool, and returns the arguments of each call. */
function replaceTool(error: Error | null): string[][] {
  const calls: string[][] = [];
  const tool = (path: string, words: string[], _options: object, done: (error: Error | null) => void): void => {
    calls.push([path, ...words]);
    done(error);
  };
  replaceBuiltIn(childProcess, 'execFile', tool);
  return calls;
}

describe.each([
  ['A saved file', '', () => replaceFile(join(root, name), content, { isFromOthers: true })],
  [
    'An exported file',
    'attachments',
    () => new ExportedAttachments({ read: () => Promise.resolve(content) }, root, 'complete').copy(name),
  ],
  [
    'A mirrored file',
    'attachments',
    () => copyImages(`[a](attachments/${name})`, { read: () => Promise.resolve(content) }, root),
  ],
])('%s', (_what, folder, write) => {
  it('is marked as from the Internet zone on Windows before it gets its final name', { tags: 'posix' }, async () => {
    runOn('win32');
    await write();
    const [stream = ''] = (await readdir(join(root, folder))).filter((each) => each !== name);
    expect(stream).toMatch(/\.tmp:Zone\.Identifier$/);
    expect(await readFile(join(root, folder, stream), 'utf8')).toBe('[ZoneTransfer]\r\nZoneId=3\r\n');
  });

  it('is quarantined on macOS before it gets its final name', async () => {
    runOn('darwin');
    const calls = replaceTool(null);
    await write();
    expect(calls.map((words) => words.join(' '))).toEqual([
      expect.stringMatching(/^\/usr\/bin\/xattr -w com\.apple\.quarantine 0081;[\da-f]{8};Raftpad; .+\.tmp$/),
    ]);
  });

  it('is written even if the file system does not support the mark', async () => {
    runOn('darwin');
    replaceTool(new Error('Operation not supported'));
    await write();
    expect(await readFile(join(root, folder, name))).toEqual(content);
  });

  it('is not executable on Linux', { tags: 'linux' }, async () => {
    await write();
    expect(await readdir(join(root, folder))).toEqual([name]);
    expect((await stat(join(root, folder, name))).mode & 0o111).toBe(0);
  });
});
