import path from 'node:path';
import { expect, it } from 'vitest';
import { handleAppRequest, fileFor } from '../../electron/window/app-files.ts';
import { diagramAddress } from '../../src/api/shell/diagram-address.ts';

const folder = path.resolve('/app/out/renderer');

it('the app scheme serves files from the renderer folder', () => {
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

it('the app scheme serves a diagram as an image that cannot run scripts', async () => {
  const svg = '<svg><text>港口 100% #1</text></svg>';
  const response = await handleAppRequest(`app://raftpad/${diagramAddress(encodeURIComponent(svg))}`, folder, folder);
  expect(await response.text()).toBe(svg);
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'image/svg+xml',
    'content-security-policy': "default-src 'none'; sandbox",
    'x-content-type-options': 'nosniff',
  });
  expect((await handleAppRequest(`app://raftpad/${diagramAddress('%E0%A4%A')}`, folder, folder)).status).toBe(404);
});
