import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { build } from 'vite';
import { beforeEach, expect, it } from 'vitest';
import { collectPackages, licenceOf } from '../../build/bundles/licences.ts';
import { projectDirectory } from '../../build/project.ts';

const mitText = readFileSync(path.join(projectDirectory, 'LICENSE'), 'utf8').trim();
let root: string;

beforeEach(() => {
  root = realpathSync.native(mkdtempSync(path.join(os.tmpdir(), 'raftpad-licences-')));
  return () => rmSync(root, { recursive: true });
});

it('a package is listed with its licence and its notices', () => {
  const folder = install('example', 'MIT', { 'LICENSE.md': mitText, NOTICE: 'Contains icons.' });
  expect(licenceOf(folder).text).toBe(`${mitText}\n\nContains icons.`);
});

it.each([{}, { LICENSE: 'Dual licensed. See the website.' }])(
  'a package available under Apache-2.0 is listed with the full licence text, given the files %o',
  (files) => {
    expect(licenceOf(install('example', 'Apache-2.0 OR MIT', files)).text).toContain('END OF TERMS AND CONDITIONS');
  },
);

it.each(['MIT', '(MIT OR Apache-2.0 OR ISC) AND Zlib', undefined])(
  'a missing licence text is an error for %s',
  (licence) => {
    expect(() => licenceOf(install('example', licence))).toThrow(/example 1\.0\.0 .* no licence text/);
  },
);

it('packages bundled into the page or its workers are all found', async () => {
  for (const name of ['in-page', '@scope/in-worker', 'unused']) install(name, 'MIT', { 'index.js': 'console.log(1);' });
  writeFiles(root, {
    'index.html': '<script type="module" src="./main.js"></script>',
    'main.js': `import 'in-page'; import Thread from './worker.js?worker'; new Thread();`,
    'worker.js': `import '@scope/in-worker';`,
  });
  const folders = new Set<string>();
  await build({ ...collectPackages(folders), root, configFile: false, logLevel: 'silent' });
  expect([...folders].map((folder) => path.basename(folder)).sort()).toEqual(['in-page', 'in-worker']);
});

function install(name: string, license: string | undefined, files: Record<string, string> = {}): string {
  const folder = path.join(root, 'node_modules', name);
  writeFiles(folder, { ...files, 'package.json': JSON.stringify({ name, version: '1.0.0', license }) });
  return folder;
}

function writeFiles(folder: string, files: Record<string, string>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);
}
