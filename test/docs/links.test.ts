import { existsSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { anchorsIn, filesAt, linksIn, pages, read } from './support/pages.ts';

const sources = filesAt('*.{ts,cjs}', '{src,electron,renderer,build,test,docs}/**/*.{ts,svelte}');
const exists = (file: string): boolean => existsSync(path.join(projectDirectory, file));

const { files } = JSON.parse(read('package.json')) as { files: string[] };
// npm always packs the READMEs and the licence.
const packed = filesAt('README*', 'LICENSE', ...files.map((folder) => `${folder}/**`));

const maps = ['src/README.md', 'renderer/README.md'];
/** These pages lead readers into the code, which only a clone has. */
const entrances = ['README.md', 'README.zh-CN.md', 'docs/development/architecture.md'];

describe.each([...pages, ...maps])('%s', (page) => {
  const links = linksIn(page);

  it('links to files and headings that exist', () => {
    expect(links.filter(({ file }) => !exists(file))).toEqual([]);
    expect(links.filter(({ file, anchor }) => anchor !== '' && !anchorsIn(file).includes(anchor))).toEqual([]);
  });

  it('mentions only paths and source files that exist', () => {
    const paths = read(page).match(/(?<=`)(?:src|electron|renderer|build|test|docs|\.github)\/[\w./-]*(?=`)/g) ?? [];
    const names = read(page).match(/(?<=`)\w[\w./-]*\.(?:ts|svelte)(?=`)/g) ?? [];
    expect(paths.filter((file) => !exists(file))).toEqual([]);
    expect(names.filter((name) => !sources.some((file) => `/${file}`.endsWith(`/${name}`)))).toEqual([]);
  });
});

it.each(pages)('%s ships in the npm package, as does everything it links to', (page) => {
  const linked = linksIn(page).map(({ file }) => file);
  const needed = entrances.includes(page) ? linked.filter((file) => !/^(src|renderer)\//.test(file)) : linked;
  expect([page, ...needed].filter((file) => !packed.includes(file))).toEqual([]);
});

it.each([
  ['src/README.md', 'src/*/'],
  ['renderer/README.md', 'renderer/{,screens/}*/'],
])('%s has a line for every folder', (map, folders) => {
  const listed = linksIn(map).map(({ file }) => file);
  expect(filesAt(folders).filter((folder) => !listed.includes(`${folder}/`))).toEqual([]);
});

it.each(['docs', 'docs/development'])('the index of %s lists every other page in that folder', (folder) => {
  const index = `${folder}/README.md`;
  const listed = linksIn(index).map(({ file }) => file);
  expect(filesAt(`${folder}/*.md`).filter((page) => page !== index && !listed.includes(page))).toEqual([]);
});

it("the manual's index has a single link to the internals", () => {
  const linked = linksIn('docs/README.md').map(({ file }) => file);
  expect(linked.filter((file) => file.startsWith('docs/development/'))).toEqual(['docs/development/README.md']);
});

it('every picture is used on some page', () => {
  const shown = pages.flatMap((page) => linksIn(page)).map(({ file }) => file);
  expect(filesAt('docs/pictures/**/*.*').filter((picture) => !shown.includes(picture))).toEqual([]);
});

it('comments and messages refer only to pages that exist', () => {
  const named = sources.flatMap((file) => read(file).match(/\bdocs\/[\w./-]+\.md/g) ?? []);
  expect(named.filter((page) => !pages.includes(page))).toEqual([]);
});

it.each(['docs/guide.md', 'docs/guide.zh-CN.md'])(
  'the in-app part of %s links to no files other than its pictures',
  (guide) => {
    const text = read(guide);
    const links = linksIn(guide, text.slice(0, text.lastIndexOf('\n## ')));
    expect(links.filter(({ file }) => file !== guide && !file.startsWith('docs/pictures/guide/'))).toEqual([]);
  },
);
