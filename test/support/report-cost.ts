/** Reports a test file's CPU time to the run summary. That includes its imports, and the processes that it starts. */
import { afterAll } from 'vitest';
import { totalCpuSeconds } from '../../build/test-runs/cpu-time.ts';
import { addToReport } from '../../build/test-runs/report.ts';

const secondsBefore = totalCpuSeconds();

// Vitest requires a pattern as the first parameter.
// oxlint-disable-next-line no-empty-pattern
afterAll(({}, { name }) => {
  const seconds = totalCpuSeconds();
  if (seconds !== null && secondsBefore !== null)
    addToReport({ type: 'file', file: name, cpuSeconds: seconds - secondsBefore });
});
