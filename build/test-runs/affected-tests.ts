/** Decides which test files a change can affect. Paths use `/`, and are relative to the project's root. */
import path from 'node:path';
import { desktopAreasOf } from './desktop-areas.ts';

/** The text of each source file. */
export type Sources = ReadonlyMap<string, string>;

/** Every test depends on these without importing them. */
const configuration =
  /^(package(-lock)?\.json|tsconfig\.json|vitest\.config\.ts|build\/(build\.ts|bundles\/)|test\/support\/[^/]+$)/;

/** Code that names a bundle runs it, and so depends on the bundle's sources. */
export const bundleEntries: Readonly<Record<string, readonly string[]>> = {
  'member.cjs': [
    'build/member-entry.ts',
    'src/notebook/editing/job-worker.ts',
    'src/import-export/import/word/worker.ts',
  ],
  'command.cjs': ['build/command.ts'],
  'main.cjs': ['electron/main.ts'],
  'preload.cjs': ['electron/preload.ts'],
  'raftpad/raft': ['src/library/index.ts', 'src/library/testing.ts'],
};

/** The files that start the tests of one level. */
const runners: Readonly<Record<string, RegExp>> = {
  'test/desktop/': /^(build\/test-desktop\.ts|build\/runtime\/|test\/desktop\/vitest\.config\.ts)/,
  'test/lan/': /^test\/lan\/(main|vitest\.config|support\/isolated-\w+)\.ts$/,
};

const typeImport = /^\s*(?:import|export) type [^;]*;/gm;
const relativePath = /['`](\.\.?\/[^'`?$\s]+)/g;
/** The last part of any other path, as in `join(folder, 'guide.md')`. */
const fileName = /['`](?!\.\.?\/)(?:[^'`\s]*\/)?([\w.-]+\.[a-z]+)['`]/g;

export function affectedTests(changed: readonly string[], tests: readonly string[], sources: Sources): string[] {
  if (changed.some((file) => configuration.test(file))) return [...tests];
  const users = usersByFile(sources);
  const affected = withUsers(changed, users);
  // Every desktop test runs the whole app, so the app's files select them by area instead.
  const affectedByTestCode = withUsers(changed.filter(isTestCode), users);
  const areas = changed.flatMap(desktopAreasOf);
  const dataFolders = changed.filter((file) => isTestCode(file) && !sources.has(file)).map(testFolderOf);
  const isUnder = (test: string, starts: readonly string[]): boolean => starts.some((start) => test.startsWith(start));

  const levels = Object.entries(runners).flatMap(([level, runner]) =>
    changed.some((file) => runner.test(file)) ? level : [],
  );

  return tests.filter((test) => {
    if (isUnder(test, levels)) return true;
    if (test.startsWith('test/desktop/')) return affectedByTestCode.has(test) || isUnder(test, areas);
    // The docs name files all over the project.
    if (test === 'test/docs/links.test.ts') return changed.length > 0;
    if (test.startsWith('test/docs/') && changed.some((file) => file.endsWith('.md'))) return true;
    return affected.has(test) || isUnder(test, dataFolders);
  });
}

const isTestCode = (file: string): boolean => file.startsWith('test/');
const testFolderOf = (file: string): string => `${file.split('/', 2).join('/')}/`;

/** For each file, folder or bare file name, the files that import, start or read it. Types are left to the type check. */
function usersByFile(sources: Sources): ReadonlyMap<string, readonly string[]> {
  const users = new Map<string, string[]>();
  for (const [file, source] of sources)
    for (const used of usedBy(file, source.replaceAll(typeImport, ''))) users.getOrInsert(used, []).push(file);
  return users;
}

function usedBy(file: string, text: string): string[] {
  const matchesOf = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, match = '']) => match);
  const paths = matchesOf(relativePath).map((to) => path.posix.join(path.posix.dirname(file), to).replace(/\/$/, ''));
  if (!isTestCode(file)) return paths;
  const bundled = Object.entries(bundleEntries).flatMap(([name, entries]) => (text.includes(name) ? entries : []));
  return [...paths, ...matchesOf(fileName), ...bundled];
}

/** Returns the files, and all that use them directly or indirectly. */
function withUsers(files: readonly string[], users: ReadonlyMap<string, readonly string[]>): Set<string> {
  const found = new Set(files);
  for (const file of found) {
    const parts = file.split('/');
    const pathAndFolders = parts.map((_, depth) => parts.slice(0, depth + 1).join('/'));
    for (const used of [...pathAndFolders, path.posix.basename(file)])
      for (const user of users.get(used) ?? []) found.add(user);
  }
  return found;
}
