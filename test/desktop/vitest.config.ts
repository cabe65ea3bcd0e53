import { defineConfig } from 'vitest/config';
import { sharedOptions } from '../shared-options.ts';

/** Use `npm run test:desktop`, which provides the display, the network and the app. */
export default defineConfig({
  test: {
    ...sharedOptions,
    include: ['test/desktop/**/*.test.ts'],
    exclude: ['test/desktop/packaged/**'],
    testTimeout: 240_000,
    hookTimeout: 240_000,
    // Each test already runs several apps.
    fileParallelism: false,
  },
});
