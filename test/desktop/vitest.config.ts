import { defineConfig } from 'vitest/config';
import { reportCost, sharedOptions } from '../support/shared-options.ts';
import { isThorough } from '../support/thorough.ts';

/** Use `npm run test:desktop`, which provides the display, the network and the app. */
export default defineConfig({
  test: {
    ...sharedOptions,
    env: {
      ...sharedOptions.env,
      // A virtual display renders every animation frame on the CPU, even while a test is just waiting.
      RAFTPAD_REDUCED_MOTION: String(!isThorough),
      RAFTPAD_USUAL_SIZE: 'true',
    },
    // `build/test-desktop.ts` reports the cost instead, because killed apps leave their processes to the namespace.
    setupFiles: sharedOptions.setupFiles.filter((file) => file !== reportCost),
    // Each file has a Vitest process of its own, which would otherwise transform the same helpers again.
    fsModuleCache: true,
    include: ['test/desktop/**/*.test.ts'],
    exclude: ['test/desktop/packaged/**'],
    testTimeout: 240_000,
    hookTimeout: 240_000,
    // Each test already runs several apps.
    fileParallelism: false,
  },
});
