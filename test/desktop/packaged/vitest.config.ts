import { defineConfig } from 'vitest/config';
import { sharedOptions } from '../../support/shared-options.ts';

/** Tests of the packaged app. Use `npm run test:desktop -- --packaged`. */
export default defineConfig({
  test: {
    ...sharedOptions,
    include: ['test/desktop/packaged/**/*.test.ts'],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    fileParallelism: false,
  },
});
