/** Restores global state after each test file, since later files run in the same process. */
import { afterAll, vi } from 'vitest';
import { limits } from '../../src/raft/raft.ts';

const usualLimits = { ...limits };

afterAll(() => {
  vi.useRealTimers();
  // Simulations modify the core's limits.
  Object.assign(limits, usualLimits);
});
