import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { sharedOptions } from './test/support/shared-options.ts';

export default defineConfig({
  test: {
    ...sharedOptions,
    globalSetup: ['test/support/build-member.ts'],
    setupFiles: [...sharedOptions.setupFiles, 'test/support/restore-process.ts', 'test/support/seed-properties.ts'],
    include: ['test/**/*.test.ts'],
    exclude: ['test/desktop/**', 'test/lan/**', 'test/packaging/**'],
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // Reuse workers, because starting one takes longer than most test files.
    isolate: false,
    // The tests wait most of the time, so three workers are useful even on two cores.
    maxWorkers: Math.max(3, availableParallelism() - 1),
    // `npm run coverage` measures the unit tests of `src/raft`, without the simulator.
    coverage: {
      provider: 'v8',
      include: ['src/raft/**'],
      reporter: ['text'],
      reportsDirectory: 'test-results/coverage',
      thresholds: { lines: 97 },
    },
  },
});
