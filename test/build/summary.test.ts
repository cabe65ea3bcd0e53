import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { readReport } from '../../build/test-runs/report.ts';
import { summaryOf, type FinishedRun } from '../../build/test-runs/summary.ts';

const passedRun: FinishedRun = {
  name: 'slow',
  shardCount: 1,
  steps: [{ title: 'Unit tests', status: 0, seconds: 600, cpuSeconds: 1000 }],
  report: [],
  seconds: 600,
  cpuSeconds: 1000,
  leftOut: null,
  seed: undefined,
};

it('the summary lists what was skipped, the failed tests and the totals', async () => {
  const report = await reportOf({
    'sums.test.ts': `it('adds', () => {}); it('subtracts', () => { throw new Error('2 is not 3\\nmore'); });`,
    'hook.test.ts': `describe('a group', () => { beforeAll(() => { throw new Error('no leader'); }); it('writes', () => {}); });`,
    'broken.test.ts': `throw new Error('cannot load');`,
  });
  const steps = [
    { title: 'Build', status: 0, seconds: 20, cpuSeconds: 30 },
    { title: 'Unit tests', status: 1, seconds: 100, cpuSeconds: 170 },
  ];
  const summary = summaryOf({
    ...passedRun,
    steps,
    report,
    leftOut: { run: 'slow', titles: ['Package'] },
    seed: '5000..',
  });
  const lines = summary.split('\n').filter((line) => line !== '');

  expect(lines).toContain('   170 s   100 s  Unit tests');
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
  const steps = [{ title: 'Unit tests', status: 1, seconds: 100, cpuSeconds: null }];
  const summary = summaryOf({ ...passedRun, name: 'thorough', steps, seed: '5000..' });
  expect(summary).toContain('RAFTPAD_SEED=5000.. RAFTPAD_THOROUGH=true');
});

it("a file's CPU time includes the processes that it starts", { tags: 'linux' }, async () => {
  const spin = 'while (process.cpuUsage().user < 300_000);';
  const report = await reportOf({
    'child.test.ts': `import { execFileSync } from 'node:child_process';
      it('waits', () => void execFileSync(process.execPath, ['--eval', '${spin}']), 60_000);`,
  });
  const costs = report.filter((entry) => entry.type === 'file');
  expect(costs.map(({ file }) => file)).toEqual(['child.test.ts']);
  expect(costs[0]!.cpuSeconds).toBeGreaterThan(0.28);
});

it('a file above its budget is named, and fails nothing', () => {
  const report = [
    { type: 'file', file: 'test/within.test.ts', cpuSeconds: 15 },
    { type: 'file', file: 'test/above.test.ts', cpuSeconds: 20 },
  ] as const;
  const summary = summaryOf({ ...passedRun, report });
  expect(summary).toContain('\n    20 s  test/above.test.ts\n    15 s  test/within.test.ts\n');
  expect(summary.split('=== Files above their budget\n\n')[1]).toBe(
    'test/above.test.ts takes 2.0 % of the run. Its budget is 1.5 %.\n\n1 passed, 0 failed, 0 skipped',
  );
  // The same files are a smaller share of a run that has two more shards.
  expect(summaryOf({ ...passedRun, report, shardCount: 3 })).not.toContain('budget');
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
