/** Options shared by all Vitest configurations. */
import { accessSync, constants, readFileSync } from 'node:fs';
import path from 'node:path';
import type { TestUserConfig } from 'vitest/config';
import type { Reporter, TestModule } from 'vitest/node';
import { compileCacheDirectory, findAllOnPath } from '../../build/project.ts';
import { findProgram, powerShell } from '../../build/runtime/test-programs.ts';
import { addToReport } from '../../build/test-runs/report.ts';
import { reportSkipped } from '../../build/test-runs/skipped.ts';
import { CostliestFirst } from './costliest-first.ts';

const isLinux = process.platform === 'linux';
const isOnPath = (program: string): boolean => findAllOnPath(program).length > 0;
/** An unprivileged user also appears as root inside the LAN tests' user namespace, but has only one UID mapped there. */
const isRoot = isLinux && process.getuid?.() === 0 && !/ 1\n$/.test(readFileSync('/proc/self/uid_map', 'utf8'));

function mayUseTun(): boolean {
  try {
    accessSync('/dev/net/tun', constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * A test declares its requirements as tags, either with `it('…', { tags: 'posix' }, …)` or in a comment at the top of
 * its file. It is skipped on machines that do not meet them.
 */
const needs = [
  { name: 'posix', isMet: process.platform !== 'win32', what: 'the signals, permissions or file names of POSIX' },
  { name: 'linux', isMet: isLinux, what: 'Linux' },
  { name: 'root', isMet: isRoot, what: 'root on Linux' },
  { name: 'debian-root', isMet: isRoot && isOnPath('apt-get'), what: 'root on Debian or Ubuntu' },
  // On macOS, menu shortcuts are delivered by the system, which simulated keys bypass.
  { name: 'no-mac', isMet: process.platform !== 'darwin', what: 'the keys of the menu, which macOS does not simulate' },
  { name: 'browser', isMet: process.env['RAFTPAD_BROWSER'] !== undefined, what: 'Chromium or Chrome' },
  { name: 'firefox', isMet: isOnPath('firefox'), what: 'firefox on the PATH' },
  { name: 'webkit', isMet: isOnPath('WebKitWebDriver'), what: 'WebKitWebDriver on the PATH' },
  { name: 'python', isMet: isOnPath('python3'), what: 'python3 on the PATH, outside Windows' },
  { name: 'go', isMet: isOnPath('go'), what: 'go on the PATH, outside Windows' },
  {
    name: 'powershell',
    isMet: findProgram(powerShell) !== null,
    what: 'pwsh on the PATH, or a slow run with micromamba',
  },
  { name: 'tun', isMet: mayUseTun() && isOnPath('perl'), what: 'access to /dev/net/tun, and perl on the PATH' },
];
export const unmetRequirements = needs.filter(({ isMet }) => !isMet);

const skippedTests: Reporter = {
  onTestRunEnd(modules: readonly TestModule[]): void {
    for (const test of modules.flatMap(({ children }) => [...children.allTests('skipped')])) {
      const need = unmetRequirements.find(({ name }) => test.tags.includes(name));
      if (need !== undefined)
        reportSkipped(`${test.module.relativeModuleId} > ${test.fullName}`, `it needs ${need.what}`);
    }
  },
};

/** Reports failures to the run summary. */
const failures: Reporter = {
  onTestRunEnd(modules, unhandledErrors): void {
    const report = (name: string, [error]: readonly { readonly message: string }[] = []): void => {
      if (error !== undefined)
        addToReport({ type: 'failed', line: `${name}: ${error.message.split('\n')[0]?.slice(0, 200)}` });
    };
    for (const module of modules) {
      const file = module.relativeModuleId;
      report(file, module.errors());
      for (const suite of module.children.allSuites()) report(`${file} > ${suite.fullName}`, suite.errors());
      for (const test of module.children.allTests('failed')) report(`${file} > ${test.fullName}`, test.result().errors);
    }
    for (const error of unhandledErrors) report('An error outside of the tests', [error]);
  },
};

export const reportCost = path.join(import.meta.dirname, 'report-cost.ts');

export const sharedOptions = {
  tags: [
    ...needs.map(({ name, isMet, what }) => ({
      name,
      description: `Needs ${what}.`,
      ...(isMet ? {} : { skip: true }),
    })),
    { name: 'electron', description: 'Needs the main process, so a run in Chromium leaves the test out.' },
  ],
  reporters: ['default', skippedTests, failures],
  setupFiles: [reportCost, path.join(import.meta.dirname, 'fail-on-crashes.ts')],
  sequence: { sequencer: CostliestFirst },
  pool: 'forks',
  // Timeouts are generous, here and in each configuration, so that only hung tests hit them, even on a slow machine.
  expect: { poll: { timeout: 45_000 } },
  env: {
    // Benchmarks leave this out, because the crash reporter is one more process.
    RAFTPAD_CRASH_DUMPS: '1',
    // Tests expect English text and formats. Chromium on Linux reads this variable instead of `--lang`.
    LANGUAGE: 'en_US',
    NODE_COMPILE_CACHE: compileCacheDirectory,
    // The default temporary folder on macOS makes the control socket's path too long.
    ...(process.platform === 'darwin' ? { TMPDIR: '/private/tmp' } : {}),
  },
} satisfies TestUserConfig;
