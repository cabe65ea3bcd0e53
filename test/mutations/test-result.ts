import { z } from 'zod';

export type TestResult =
  | { readonly type: 'passed' }
  | { readonly type: 'failed'; readonly test: string; readonly message: string }
  /** Says nothing about the code under test: the build or a hook has failed, or no test has run. */
  | { readonly type: 'broken'; readonly message: string };

const testSchema = z.object({
  fullName: z.string(),
  status: z.string(),
  failureMessages: z.array(z.string()).nullish(),
});
const reportSchema = z.object({
  success: z.boolean(),
  testResults: z.array(z.object({ assertionResults: z.array(testSchema) })),
});
const shownOutputLines = 20;

/** Interprets Vitest's JSON report, which is null if the run ended without one. */
export function resultOf(json: string | null, output: string): TestResult {
  const report = json === null ? null : reportSchema.parse(JSON.parse(json));
  const tests = report?.testResults.flatMap(({ assertionResults }) => assertionResults) ?? [];
  const failed = tests.find(({ status }) => status === 'failed');
  if (failed !== undefined) {
    const [firstLine = ''] = failed.failureMessages?.[0]?.split('\n') ?? [];
    return { type: 'failed', test: failed.fullName, message: firstLine.slice(0, 200) };
  }
  if (report?.success !== true)
    return { type: 'broken', message: output.trim().split('\n').slice(-shownOutputLines).join('\n') };
  return tests.some(({ status }) => status === 'passed')
    ? { type: 'passed' }
    : { type: 'broken', message: 'No test has run. Either none has this title, or this machine skips it.' };
}
