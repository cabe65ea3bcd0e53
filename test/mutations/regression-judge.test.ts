import { describe, expect, it } from 'vitest';
import { RegressionJudge } from './regression-judge.ts';
import type { Regression } from './regressions/regression.ts';
import { resultOf, type TestResult } from './test-result.ts';

const results = {
  passed: { type: 'passed' },
  failed: { type: 'failed', test: 'saves', message: 'expected 1 to be 2' },
  broken: { type: 'broken', message: 'Build failed' },
} as const;
type Results = readonly TestResult['type'][];

const tests = [{ file: 'first' }, { file: 'second' }];
const regression: Regression = { name: 'A bug', commit: '', file: '', snippet: '', replacement: '', tests };

/** Each list has the results of the first and the second file. */
function judgeWith(withBug: Results, withoutBug: Results) {
  const runs: string[] = [];
  const judge = new RegressionJudge({
    run({ file }, bug) {
      runs.push(bug === undefined ? `control of ${file}` : file);
      return Promise.resolve(results[(bug === undefined ? withoutBug : withBug)[file === 'first' ? 0 : 1]!]);
    },
  });
  return { judge, runs };
}

describe('a regression', () => {
  it.each<[string, string, Results, Results]>([
    ['caught', 'a later file fails', ['passed', 'failed'], ['passed', 'passed']],
    ['caught', 'one file is broken, but another fails', ['broken', 'failed'], ['passed', 'passed']],
    ['survived', 'every file passes', ['passed', 'passed'], ['passed', 'passed']],
    ['inconclusive', 'the file fails without the bug too', ['failed', 'passed'], ['failed', 'passed']],
    ['inconclusive', 'the control is broken', ['failed', 'passed'], ['broken', 'passed']],
    ['inconclusive', 'the bug breaks the build', ['broken', 'broken'], ['passed', 'passed']],
  ])('counts as %s if %s', async (type, _case, withBug, withoutBug) => {
    expect(await judgeWith(withBug, withoutBug).judge.verdictOn(regression)).toMatchObject({ type });
  });

  it('runs no file after the one that catches it, and shares its control with other bugs', async () => {
    const { judge, runs } = judgeWith(['failed', 'failed'], ['passed', 'passed']);
    await judge.verdictOn(regression);
    await judge.verdictOn({ ...regression, name: 'Another bug' });
    expect(runs).toEqual(['first', 'control of first', 'first']);
  });
});

function report(success: boolean, ...statuses: string[]): string {
  const assertionResults = statuses.map((status) => ({ fullName: 'saves', status, failureMessages: [] }));
  return JSON.stringify({ success, testResults: [{ assertionResults }] });
}

it.each([
  ['passed', 'the selected test passes', report(true, 'skipped', 'passed')],
  ['failed', 'a test fails', report(false, 'passed', 'failed', 'skipped')],
  ['broken', 'no test matches', report(true, 'skipped')],
  ['broken', 'a file cannot be loaded', report(false)],
  ['broken', 'a hook fails after the tests', report(false, 'passed')],
  ['broken', 'the build fails', null],
])('a run counts as %s if %s', (type, _case, json) => {
  expect(resultOf(json, '')).toMatchObject({ type });
});
