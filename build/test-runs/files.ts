/** Assigns test files to the steps of the test runs. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory } from '../project.ts';

/** Path prefixes of unit tests that start many members, run many seeds or read every release's data. New tests go into the quick run by default. */
export const slowUnitPaths = [
  'test/bench/',
  'test/build/steps',
  'test/check/causes',
  'test/check/command',
  'test/check/failures',
  'test/check/verdicts',
  'test/cli/demo',
  'test/cli/group',
  'test/cli/notes',
  'test/cli/share',
  'test/compatibility/imports',
  'test/compatibility/stored-files',
  'test/crash/',
  'test/docs/api-examples',
  'test/docs/library',
  'test/library/',
  'test/notebook/catalog/',
  'test/cluster/cluster.',
  'test/cluster/disk-failures',
  'test/membership/divergence/',
  'test/notebook/drafts/',
  'test/notebook/editing/deletions',
  'test/notebook/editing/large-edits',
  'test/notebook/editing/script-edits',
  'test/cluster/hostile-member',
  'test/notebook/attachments/',
  'test/membership/',
  'test/member/cut-connections',
  'test/replica/disk/',
  'test/import-export/backup',
  'test/import-export/import/crop-picture',
  'test/import-export/mirror/',
  'test/lifecycle/',
  'test/replica/monitoring/',
  'test/replica/raft/leadership-transfer',
  'test/visitors/',
  'test/network/peers/',
  'test/network/transport/cut-connections',
  'test/sync/routing/office-days',
  'test/merge/merge-rule-based',
  'test/merge/random/',
  'test/notes/revisions/deletions',
  'test/notes/revisions/replicas',
  'test/sync/session/changes-apart',
  'test/sync/session/convergence',
  'test/sync/session/writing-together',
  'test/notes/stamps/weeks',
  'test/notes/state/released-levels',
  'test/notes/state/snapshot',
  'test/renderer/lab/lessons/',
  'test/renderer/lab/narration',
  'test/simulation/lab/',
  'test/simulation/mutations',
  'test/simulation/replay',
  'test/simulation/simulation',
  'test/storage/log/log-damage',
  'test/virtual/',
];
/** These test a benchmark and simulate 750 days of one note, which takes three CPU minutes. */
export const thoroughUnitPaths = ['test/bench/bench', 'test/sync/routing/years'];
/** Needs Firefox and WebKit, whose installation takes longer than the test. */
export const otherBrowsersFile = 'test/desktop/visitors/visitor-browsers.test.ts';
/**
 * These would exceed CI's time limit. Its headless tests cover storage problems, network diagnosis, backup keys, observers,
 * own and replaced laptops, the lab's lessons and the demo. Development mode is not part of the product.
 */
export const thoroughDesktopFiles = [
  otherBrowsersFile,
  'test/desktop/shell/development-mode.test.ts',
  'test/desktop/group/network-page.test.ts',
  'test/desktop/group/observers.test.ts',
  'test/desktop/group/own-laptops.test.ts',
  'test/desktop/group/replace-laptop.test.ts',
  'test/desktop/notes/backup-keys.test.ts',
  'test/desktop/shell/storage-problems.test.ts',
  'test/desktop/lab/demo.test.ts',
  'test/desktop/lab/lab-page-phone.test.ts',
  'test/desktop/lab/live-view.test.ts',
  'test/desktop/lab/practice.test.ts',
  'test/desktop/notes/long-lists.test.ts',
];
export const updatesFolder = 'test/compatibility/updates/';
export const quickDesktopFiles = ['test/desktop/editor/editor.test.ts', 'test/desktop/group/writing-together.test.ts'];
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
  const files = globSync(`${folders}/*.test.ts`, { cwd: projectDirectory });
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

function unitFiles(): string[] {
  return testFiles('test/**').filter((file) => !/^test\/(desktop|lan|packaging)\//.test(file));
}

export function filesContaining(pattern: RegExp, files: readonly string[]): string[] {
  return files.filter((file) => pattern.test(readFileSync(path.join(projectDirectory, file), 'utf8')));
}
