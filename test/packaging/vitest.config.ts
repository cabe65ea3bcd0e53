import { defineConfig } from 'vitest/config';
import { sharedOptions } from '../support/shared-options.ts';

/** Use `npm run test:release`, which provides the packages and an isolated network. */
export default defineConfig({
  test: {
    ...sharedOptions,
    // The apps run in containers, where Node's compile cache folder does not exist.
    env: {},
    include: ['test/packaging/**/*.test.ts'],
    testTimeout: 240_000,
    hookTimeout: 240_000,
    maxWorkers: 2,
  },
});
