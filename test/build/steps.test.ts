import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { testFiles } from '../../build/test-runs/files.ts';
import { planOf, type Step } from '../../build/test-runs/steps.ts';

const configurations: Readonly<Record<string, string>> = {
  'test:unit': 'vitest.config.ts',
  'test:lan': 'test/lan/vitest.config.ts',
  'test:desktop': 'test/desktop/vitest.config.ts',
  'test:release': 'test/packaging/vitest.config.ts',
};

it('the quick, slow and thorough runs together cover every test file', async () => {
  const steps = (['quick', 'slow', 'thorough'] as const).flatMap((run) => planOf(run).steps);
  const contained = new Set<string>();
  for (const step of steps) for (const file of await filesOf(step)) contained.add(file);
  expect([...contained].sort()).toEqual(testFiles('test/**'));
});

/** Asks Vitest which files it would run in a step. */
async function filesOf({ script, args = [] }: Step): Promise<string[]> {
  const configuration = args.includes('--packaged') ? 'test/desktop/packaged/vitest.config.ts' : configurations[script];
  if (configuration === undefined) return [];
  const vitest = path.join(projectDirectory, 'node_modules', 'vitest', 'vitest.mjs');
  const chosen = args.filter((each) => each !== '--packaged' && each !== '--mac');
  const command = [vitest, 'list', ...chosen, '--config', configuration, '--filesOnly', '--json'];
  const { stdout } = await promisify(execFile)(process.execPath, command, { cwd: projectDirectory });
  const listed = JSON.parse(stdout) as { file: string }[];
  return listed.map(({ file }) => path.relative(projectDirectory, file).replaceAll(path.sep, '/'));
}
