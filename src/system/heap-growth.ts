import { PerformanceObserver } from 'node:perf_hooks';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';

const largeHeapPercent = 50;
/**
 * The most that a small heap may grow. If it could only grow by half, a member under load would collect its old garbage several times
 * a second, and its commits would be a quarter slower.
 */
const smallHeapGrowthBytes = 200 * 1024 * 1024;
/** V8's own limit. */
const mostPercent = 300;

/** Lets V8 collect old garbage when a large heap has grown by half. By itself, it waits for up to four times the size. */
export function limitHeapGrowth(): void {
  const adjust = (): void => setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent(oldGenerationBytes())}`);
  adjust();
  new PerformanceObserver(adjust).observe({ entryTypes: ['gc'] });
}

/**
 * Examples: a heap of 100 MB may grow by 200 %, and one of 400 MB by 50 %. V8 applies the percentage to what survives the next
 * collection, so a heap with much garbage grows by less.
 */
export function heapGrowthPercent(usedBytes: number): number {
  const percent = Math.round((100 * smallHeapGrowthBytes) / usedBytes);
  return Math.min(mostPercent, Math.max(largeHeapPercent, percent));
}

function oldGenerationBytes(): number {
  const oldSpaces = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('new_'));
  return oldSpaces.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
}
