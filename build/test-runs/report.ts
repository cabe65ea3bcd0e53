/** Collects what the processes of a test run have to say, so that the run can end with one summary. */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export type ReportEntry =
  | { readonly type: 'skipped' | 'failed'; readonly line: string }
  | { readonly type: 'file'; readonly file: string; readonly seconds: number };

/** The environment variable with the path of the report, which has one entry of JSON on each line. */
const reportVariable = 'RAFTPAD_REPORT';

/** Makes this process and all that it starts write to an empty report. */
export function beginReport(file: string): void {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '');
  process.env[reportVariable] = file;
}

/** Does nothing outside of the runs of `build/test.ts`. */
export function addToReport(entry: ReportEntry): void {
  const file = process.env[reportVariable];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify(entry)}\n`);
}

export function readReport(file: string): ReportEntry[] {
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line) as ReportEntry);
}
