import { PerformanceObserver } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';

const largeHeapPercent = 50;
/** With 15 MB, a member under load collects its old garbage several times a second, and its commits are a quarter slower. */
const smallestGrowthBytes = 80 * 1024 * 1024;

/** Lets V8 collect old garbage when a large heap has grown by half. By itself, it waits for up to four times the size. */
export function limitHeapGrowth(): void {
  const adjust = (): void =>
    setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent(getHeapStatistics().used_heap_size)}`);
  adjust();
  new PerformanceObserver(adjust).observe({ entryTypes: ['gc'] });
}

/** Examples: a heap of 40 MB may grow by 200 %, and one of 400 MB by 50 %. */
function heapGrowthPercent(usedBytes: number): number {
  return Math.max(largeHeapPercent, Math.round((100 * smallestGrowthBytes) / usedBytes));
}
