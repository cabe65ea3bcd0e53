/** Collects results from all processes of a test run, so that it can end with one summary. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export type ReportEntry =
  | { readonly type: 'skipped' | 'failed'; readonly line: string }
  | { readonly type: 'file'; readonly file: string; readonly cpuSeconds: number };

/** The environment variable that holds the path of the report, a JSON Lines file. */
const reportVariable = 'RAFTPAD_REPORT';

/** Starts an empty report for this process and its descendants. */
export function beginReport(file: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '');
  process.env[reportVariable] = file;
}

/** Does nothing unless the run was started by `build/test.ts`. */
export function addToReport(entry: ReportEntry): void {
  const file = process.env[reportVariable];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify(entry)}\n`);
}

export function readReport(file: string): ReportEntry[] {
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as ReportEntry);
}
