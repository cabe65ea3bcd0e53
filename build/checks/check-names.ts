/** Checks that `src` exports each type name once, that the pages name existing files and headings, and that the READMEs list all pages. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory, runScript } from '../project.ts';

await runScript(() => {
  const problems = [
    ...duplicateTypes(),
    ...globSync(['*.md', 'docs/*.md'], { cwd: projectDirectory }).flatMap(brokenLinks),
    ...unknownFileNames(),
    ...unlistedPages('README.md', ['docs/guide.zh-CN.md', 'docs/own-raft.zh-CN.md']),
    ...unlistedPages('README.zh-CN.md', ['docs/guide.md', 'docs/own-raft.md']),
  ];
  for (const problem of problems) console.error(problem);
  return Promise.resolve(problems.length === 0 ? 0 : 1);
});

function duplicateTypes(): string[] {
  const filesOf = new Map<string, string[]>();
  for (const file of globSync('src/**/*.ts', { cwd: projectDirectory, exclude: ['src/wire/generated'] })) {
    for (const [, name = ''] of read(file).matchAll(/^export (?:abstract )?(?:interface|type|class) (\w+)/gm)) {
      filesOf.set(name, [...(filesOf.get(name) ?? []), file]);
    }
  }
  return [...filesOf]
    .filter(([, files]) => files.length > 1)
    .map(([name, files]) => `Several files export a type ${name}. Rename all but one: ${files.join(', ')}`);
}

/** Checks links, and paths in code font that start with a folder of the project. */
function brokenLinks(page: string): string[] {
  const text = read(page);
  // Links in code font are examples of Markdown.
  const prose = text.replace(/`[^`\n]*`/g, '');
  const links = [...prose.matchAll(/\]\((?!\w+:)([^)#]*)#?([^)]*)\)/g)].map(([, link = '', heading = '']) => ({
    file: link === '' ? page : path.join(path.dirname(page), link),
    heading,
  }));
  const paths = [...text.matchAll(/`((?:src|electron|renderer|build|test|docs)\/[\w./-]*)`/g)];
  return [...links, ...paths.map(([, file = '']) => ({ file, heading: '' }))]
    .filter(({ file, heading }) => !existsSync(path.join(projectDirectory, file)) || !hasHeading(file, heading))
    .map(({ file, heading }) => `${page} names ${file}${heading && ` "${heading}"`}, which does not exist.`);
}

/** Checks the names of source files without their whole path, such as `stamps/difference.ts`. */
function unknownFileNames(): string[] {
  const sources = globSync(['*.ts', '{src,electron,renderer,build,test}/**/*.{ts,svelte}'], { cwd: projectDirectory });
  const paths = sources.map((file) => `/${file.replaceAll(path.sep, '/')}`);
  return globSync(['*.md', 'docs/*.md'], { cwd: projectDirectory }).flatMap((page) =>
    [...read(page).matchAll(/`(\w[\w./-]*\.(?:ts|svelte))`/g)]
      .filter(([, name = '']) => !paths.some((file) => file.endsWith(`/${name}`)))
      .map(([, name = '']) => `${page} names ${name}, but no such file exists.`),
  );
}

/** Each README lists the guide of its own language only. */
function unlistedPages(readme: string, inOtherLanguage: readonly string[]): string[] {
  const tableRows = read(readme).match(/^\|.*/gm) ?? [];
  return globSync('*.md', { cwd: path.join(projectDirectory, 'docs') })
    .map((name) => `docs/${name}`)
    .filter((page) => !inOtherLanguage.includes(page) && !tableRows.some((row) => row.includes(`](${page})`)))
    .map((page) => `The table of pages in ${readme} lacks ${page}.`);
}

function hasHeading(file: string, anchor: string): boolean {
  if (anchor === '') return true;
  const headings = [...read(file).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => heading.toLowerCase());
  return headings.some((heading) => heading.replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-') === anchor);
}

function read(file: string): string {
  return readFileSync(path.join(projectDirectory, file), 'utf8');
}
