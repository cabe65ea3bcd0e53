import { globSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { ViteUserConfig } from 'vitest/config';
import { projectDirectory } from '../../build/project.ts';
import { filesContaining, testFiles, thoroughDesktopFiles, thoroughUnitFiles } from '../../build/test-runs/files.ts';
import type { Step } from '../../build/test-runs/plan.ts';
import { planOf } from '../../build/test-runs/steps.ts';

const configurations: Readonly<Record<string, string>> = {
  'test:unit': 'vitest.config.ts',
  'test:lan': 'test/lan/vitest.config.ts',
  'test:desktop': 'test/desktop/vitest.config.ts',
  'test:release': 'test/packaging/vitest.config.ts',
};

it('CI runs every test file once, except those that are left to the thorough run', async () => {
  const leftOut = [...thoroughUnitFiles, ...thoroughDesktopFiles, ...testFiles('test/packaging/**')];
  const inCi = await Promise.all([...planOf('quick').steps, ...planOf('slow').steps].map(filesOf));
  expect([...inCi.flat(), ...leftOut].sort()).toEqual(testFiles('test/**'));

  const inThoroughRun = await Promise.all(planOf('thorough').steps.map(filesOf));
  expect(inThoroughRun.flat()).toEqual(expect.arrayContaining(leftOut));
});

it('no screen is checked only in the thorough run', () => {
  expect(filesContaining(/\bcheckScreen\(/, thoroughDesktopFiles)).toEqual([]);
});

/** Returns the files that Vitest runs in a step: those of its configuration that match a filter, if it has any. */
async function filesOf({ script, args = [], files = [] }: Step): Promise<string[]> {
  const configuration = args.includes('--packaged') ? 'test/desktop/packaged/vitest.config.ts' : configurations[script];
  if (configuration === undefined) return [];
  const { default: config } = (await import(path.join(projectDirectory, configuration))) as { default: ViteUserConfig };
  const { include = [], exclude = [] } = config.test!;
  const all = globSync(include, { cwd: projectDirectory, exclude }).map((file) => file.replaceAll(path.sep, '/'));
  const filters = [...args.filter((each) => !each.startsWith('--')), ...files];
  return all.filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
}
