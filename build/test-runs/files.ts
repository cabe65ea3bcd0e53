/** Assigns test files to the steps of the test runs. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory } from '../project.ts';

/** These test a benchmark and simulate 750 days of one note, which takes three CPU minutes. */
export const thoroughUnitFiles = ['test/bench/bench.test.ts', 'test/sync/routing/years.test.ts'];
/** Needs Firefox and WebKit, whose installation takes longer than the test. */
export const otherBrowsersFile = 'test/desktop/visitors/visitor-browsers.test.ts';
/** Neither has a screen of its own, and development mode is not part of the product. */
export const thoroughDesktopFiles = [otherBrowsersFile, 'test/desktop/shell/development-mode.test.ts'];
export const updatesFolder = 'test/compatibility/updates/';
/** These also run in Chromium, where a page can pretend to be on a Mac. */
export const editorFiles = [
  'disturbances',
  'editor',
  'formatting',
  'hidden-text',
  'hostile-markdown',
  'images',
  'ordinary-text',
  'shared-editing',
  'undisturbed-writing',
  'writing-aids',
].map((name) => `test/desktop/editor/${name}.test.ts`);
export const quickLanFiles = ['test/lan/joining.test.ts'];

/** Returns the test files in the folders that match a glob, with `/` as the separator on every platform. */
export function testFiles(folders: string): string[] {
  const files = globSync(path.posix.join(folders, '*.test.ts'), { cwd: projectDirectory });
  return files.map((file) => file.replaceAll(path.sep, '/')).sort();
}

/** Returns the desktop tests, except those of the packaged app. */
export function allDesktopFiles(): string[] {
  return testFiles('test/desktop/*').filter((file) => !file.startsWith('test/desktop/packaged/'));
}

/** Returns the unit tests that take seeds from `test/support/seeded-random.ts`, directly or through fast-check. */
export function seededUnitFiles(): string[] {
  return filesContaining(/\b(seeds|oneSeed)\(|'fast-check'/, unitFiles());
}

/** Returns the LAN tests that take a seed, directly or through their random clients. */
export function seededLanFiles(): string[] {
  return filesContaining(/\b(oneSeed|Clients\.start)\(/, testFiles('test/lan/**'));
}

/** Returns the unit tests of which CI runs only a sample. */
export function sampledUnitFiles(): string[] {
  return filesContaining(/\/thorough\.ts'/, unitFiles());
}

export function unitFiles(): string[] {
  return testFiles('test/**').filter((file) => !/^test\/(desktop|lan|packaging)\//.test(file));
}

export function filesContaining(pattern: RegExp, files: readonly string[]): string[] {
  return files.filter((file) => pattern.test(readFileSync(path.join(projectDirectory, file), 'utf8')));
}
