import { defineConfig } from 'vitest/config';
import { sharedOptions } from '../support/shared-options.ts';

/** Use `npm run test:lan`, which provides an isolated network. */
export default defineConfig({
  test: {
    ...sharedOptions,
    include: ['test/lan/**/*.test.ts'],
    testTimeout: 300_000,
    hookTimeout: 120_000,
    // Each file creates its own LANs and waits for timers most of the time.
    maxWorkers: 3,
  },
});
