/** Reads the pages of the manual. Paths are relative to the project root, and use `/` on every platform. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory } from '../../../build/project.ts';

export interface PageLink {
  readonly file: string;
  /** Empty for a link to the whole file. */
  readonly anchor: string;
}

export const pages = filesAt('README*.md', 'CHANGELOG.md', 'docs/**/*.md');

export function filesAt(...patterns: string[]): string[] {
  return globSync(patterns, { cwd: projectDirectory }).map((file) => file.replaceAll(path.sep, '/'));
}

export function read(file: string): string {
  return readFileSync(path.join(projectDirectory, file), 'utf8');
}

/** Returns the links and images that point within the project. Skips those in code spans, which are Markdown examples. */
export function linksIn(page: string, text = read(page)): PageLink[] {
  const prose = withoutCodeBlocks(text).replace(/(`+)[^\n]*?\1/g, '');
  return [...prose.matchAll(/\]\((?!\w+:)([^)#]*)#?([^)]*)\)/g)].map(([, address = '', anchor = '']) => ({
    file: address === '' ? page : path.posix.join(path.posix.dirname(page), address),
    anchor,
  }));
}

/** Returns the anchors that GitHub gives to the headings. */
export function anchorsIn(page: string): string[] {
  const headings = withoutCodeBlocks(read(page)).match(/(?<=^#+ ).*/gm) ?? [];
  const words = headings.map((heading) => heading.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, ''));
  return words.map((heading) => heading.replaceAll(' ', '-'));
}

function withoutCodeBlocks(text: string): string {
  return text.replace(/^```[^]*?^```/gm, '');
}
