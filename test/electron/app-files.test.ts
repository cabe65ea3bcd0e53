import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { answerRequest, fileFor } from '../../electron/window/app-files.ts';
import { diagramAddress } from '../../src/api/shell/diagram-address.ts';

const folder = path.resolve('/app/out/renderer');

it('the app scheme serves files of the renderer folder', () => {
  expect(fileFor('app://raftpad/', folder)).toBe(path.join(folder, 'index.html'));
  expect(fileFor('app://raftpad/assets/a.js?v=1#x', folder)).toBe(path.join(folder, 'assets', 'a.js'));
});

it.each([
  'app://raftpad/..%2f..%2fpackage.json',
  'app://raftpad/%2e%2e/main.cjs',
  'app://raftpad/assets/..%2f..%2fmain.cjs',
  'app://elsewhere/index.html',
  'app://raftpad/%00',
  'app://raftpad/%E0%A4%A',
  'not an address',
])('the app scheme serves no file outside the renderer folder: %s', (url) => {
  const file = fileFor(url, folder);
  expect(file === null || file.startsWith(folder + path.sep)).toBe(true);
});

it('the app scheme answers the address of a diagram with an image that can run nothing', async () => {
  const svg = '<svg><text>港口 100% #1</text></svg>';
  const response = await answerRequest(`app://raftpad/${diagramAddress(encodeURIComponent(svg))}`, folder, folder);
  expect(await response.text()).toBe(svg);
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'image/svg+xml',
    'content-security-policy': "default-src 'none'; sandbox",
    'x-content-type-options': 'nosniff',
  });
  expect((await answerRequest(`app://raftpad/${diagramAddress('%E0%A4%A')}`, folder, folder)).status).toBe(404);
});

it.each([
  [25, 404],
  [45, 200],
])('on Electron %i, the answer for a WebP under any name is %i', async (version, status) => {
  const data = await mkdtemp(path.join(tmpdir(), 'raftpad-webp-'));
  onTestFinished(() => rm(data, { recursive: true }));
  vi.stubGlobal('navigator', { userAgent: `Electron/${version}.1.1` });
  onTestFinished(() => void vi.unstubAllGlobals());
  await mkdir(path.join(data, 'attachments'));
  for (const address of ['webp', 'png'].map((type) => `attachments/${'a'.repeat(64)}.${type}`)) {
    await writeFile(path.join(data, address), 'UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64');
    expect((await answerRequest(`app://raftpad/${address}`, folder, data)).status).toBe(status);
  }
});
