import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { readReport } from '../../build/test-runs/report.ts';
import { summaryOf } from '../../build/test-runs/summary.ts';

it('the summary lists what was skipped, the failed tests and the totals', async () => {
  const report = await reportOf({
    'sums.test.ts': `it('adds', () => {}); it('subtracts', () => { throw new Error('2 is not 3\\nmore'); });`,
    'hook.test.ts': `describe('a group', () => { beforeAll(() => { throw new Error('no leader'); }); it('writes', () => {}); });`,
    'broken.test.ts': `throw new Error('cannot load');`,
  });
  const steps = [
    { title: 'Build', status: 0, seconds: 20 },
    { title: 'Unit tests', status: 1, seconds: 100 },
  ];
  const summary = summaryOf({
    steps,
    report,
    seconds: 120,
    leftOut: { run: 'slow', titles: ['Package'] },
    seed: '5000..',
  });
  const lines = summary.split('\n').filter((line) => line !== '');

  expect(summary).toMatch(/\d s {2}sums\.test\.ts\n/);
  expect(lines).toContain('  100 s  Unit tests');
  expect(lines.slice(-9, -5)).toEqual([
    '=== Left to "npm run test:slow"',
    'Package',
    '=== What failed',
    'The step "Unit tests" failed.',
  ]);
  expect(lines.slice(-5, -2).sort()).toEqual([
    'broken.test.ts: cannot load',
    'hook.test.ts > a group: no leader',
    'sums.test.ts > subtracts: 2 is not 3',
  ]);
  expect(lines.slice(-2)).toEqual([
    expect.stringContaining('To replay, put RAFTPAD_SEED=5000.. before'),
    '1 passed, 1 failed, 0 skipped',
  ]);
});

it('the command suggested for replaying a thorough run also enables the cases that CI skips', () => {
  const steps = [{ title: 'Unit tests', status: 1, seconds: 100 }];
  const summary = summaryOf({ steps, report: [], seconds: 100, leftOut: null, seed: '5000..' });
  expect(summary).toContain('RAFTPAD_SEED=5000.. RAFTPAD_THOROUGH=true');
});

/** Runs test files with this project's reporters. */
async function reportOf(files: Readonly<Record<string, string>>) {
  const results = path.join(projectDirectory, 'test-results');
  await mkdir(results, { recursive: true });
  const folder = await mkdtemp(path.join(results, 'summary-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const configuration = `import { sharedOptions } from '../../test/support/shared-options.ts';
    export default { test: { ...sharedOptions, globals: true } };`;
  for (const [name, text] of Object.entries({ ...files, 'vitest.config.ts': configuration }))
    await writeFile(path.join(folder, name), text);
  const reportFile = path.join(folder, 'report.jsonl');
  const vitest = path.join(projectDirectory, 'node_modules', 'vitest', 'vitest.mjs');
  spawnSync(process.execPath, [vitest, 'run'], { cwd: folder, env: { ...process.env, RAFTPAD_REPORT: reportFile } });
  return readReport(reportFile);
}
