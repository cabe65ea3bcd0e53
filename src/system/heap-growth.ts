import { constants, PerformanceObserver, type PerformanceEntry } from 'node:perf_hooks';
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

const megabyte = 1024 * 1024;
const largeHeapPercent = 50;
/**
 * The most that a small heap may grow. If it could only grow by half, a member under load would collect its old garbage several times
 * a second, and its commits would be a fifth slower.
 */
const smallHeapGrowthBytes = 50 * megabyte;
/** V8's own limit. */
const maxPercent = 300;
/** A requested collection stops the process, for 1 to 2 ms per surviving megabyte. Heartbeats wait for that. */
const maxSurvivingBytes = 100 * megabyte;
/** Moving the survivors together gives the room between them back to the system, and takes twice as long. */
const maxMovedBytes = maxSurvivingBytes / 2;

/** Lets V8 collect old garbage when a large heap has grown by half. By itself, it waits for up to four times the size. */
export function limitHeapGrowth(): void {
  const adjust = (): void => setFlagsFromString(`--heap-growing-percent=${heapGrowthPercent(oldGenerationBytes())}`);
  adjust();
  new PerformanceObserver(adjust).observe({ entryTypes: ['gc'] });
}

/**
 * Lets all objects begin in the young generation. V8 otherwise takes the objects of waiting calls for long-lived ones, and only a
 * collection of the whole heap frees those. Saves 16 % of the CPU time of an edit (`bench soak`).
 */
export function allocateAllObjectsYoung(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
}

/**
 * Examples: a heap of 25 MB may grow by 200 %, and one of 400 MB by 50 %. V8 applies the percentage to what survives the next
 * collection, so a heap with much garbage grows by less.
 */
export function heapGrowthPercent(usedBytes: number): number {
  const percent = Math.round((100 * smallHeapGrowthBytes) / usedBytes);
  return Math.min(maxPercent, Math.max(largeHeapPercent, percent));
}

/**
 * Frees the garbage of a small heap once the process rests. V8 does that only if it has collected during the work. Work that stays
 * within the allowed growth would otherwise leave its garbage for good.
 */
export function collectGarbageAtRest(checkEveryMs = 20_000): void {
  let survivedBytes = bytesWithBuffers();
  let earlierBytes = survivedBytes;
  new PerformanceObserver((list) => {
    // Buffers are freed a little after the collection, so a later measurement can be lower.
    const maxBytes = list.getEntries().some(isOfWholeHeap) ? Infinity : survivedBytes;
    survivedBytes = Math.min(maxBytes, bytesWithBuffers());
  }).observe({ entryTypes: ['gc'] });
  setInterval(() => {
    const usedBytes = bytesWithBuffers();
    if (isTimeToCollect({ survivedBytes, earlierBytes, usedBytes }))
      collectGarbage({ movesSurvivors: survivedBytes <= maxMovedBytes });
    earlierBytes = usedBytes;
  }, checkEveryMs).unref();
}

/** The size of the old generation with its buffers: after the last collection, at the previous check, and now. */
interface HeapSizes {
  readonly survivedBytes: number;
  readonly earlierBytes: number;
  readonly usedBytes: number;
}

/** Example: 30 MB survived the last collection, and the heap has stayed at 60 MB since the previous check. */
export function isTimeToCollect({ survivedBytes, earlierBytes, usedBytes }: HeapSizes): boolean {
  const isResting = Math.abs(usedBytes - earlierBytes) < megabyte;
  const hasGrownByHalf = usedBytes > 1.5 * survivedBytes;
  return isResting && hasGrownByHalf && survivedBytes <= maxSurvivingBytes;
}

function isOfWholeHeap({ detail }: PerformanceEntry & { readonly detail?: { readonly kind?: number } }): boolean {
  return detail?.kind === constants.NODE_PERFORMANCE_GC_MAJOR;
}

/** The flag gives the function `gc` only to new contexts. */
function collectGarbage({ movesSurvivors }: { readonly movesSurvivors: boolean }): void {
  setFlagsFromString('--expose-gc');
  if (movesSurvivors) setFlagsFromString('--compact-on-every-full-gc');
  runInNewContext('gc()');
  setFlagsFromString('--no-compact-on-every-full-gc');
}

function bytesWithBuffers(): number {
  return oldGenerationBytes() + getHeapStatistics().external_memory;
}

function oldGenerationBytes(): number {
  const oldSpaces = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('new_'));
  return oldSpaces.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
}
