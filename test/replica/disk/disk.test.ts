import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Disk } from '../../../src/replica/disk/disk.ts';
import { systemClock } from '../../../src/system/clock.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('a full disk is polled only between start and stop', async () => {
  const freeSpace = vi.fn(() => Promise.resolve({ freeBytes: 0, totalBytes: 1024 ** 3 }));
  const disk = new Disk(systemClock, { freeSpace }, '/data');
  const pollsInThreeSeconds = async (): Promise<number> => {
    freeSpace.mockClear();
    await vi.advanceTimersByTimeAsync(3_000);
    return freeSpace.mock.calls.length;
  };

  disk.logSpace('full');
  expect(await pollsInThreeSeconds()).toBe(0);
  expect(disk.hasRoom).toBe(false);

  disk.start();
  expect(await pollsInThreeSeconds()).toBe(3);

  disk.stop();
  expect(await pollsInThreeSeconds()).toBe(0);
});
