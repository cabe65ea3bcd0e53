/** Paces a job that changes hundreds of notes, so that it finishes quickly without holding up keystrokes. */
import { nextTurn, type Clock } from './clock.ts';

/** The target time for starting a batch. Each member later applies it in one turn, which takes about as long. */
const batchMs = 10;
/** Caps the batch size, because another member may be much slower than this one. */
const largestBatch = 12;

/** Starts a batch, and resolves with one promise per item. `done` is the number of items finished so far. */
type BatchStarter<Item, Result> = (batch: readonly Item[], done: number) => Promise<readonly Promise<Result>[]>;

/**
 * Returns the results in the order of `items`. The items in a batch share their disk writes and network frames. The
 * next batch starts while those are pending, so at most two are in flight.
 */
export async function inPacedBatches<Item, Result>(
  clock: Clock,
  items: readonly Item[],
  start: BatchStarter<Item, Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  let previous: Promise<Result[]> = Promise.resolve([]);
  let started = 0;
  let size = 1;
  while (started < items.length) {
    await letCallsIn(clock);
    const startMs = clock.awakeMs();
    const batch = items.slice(started, started + size);
    const present = Promise.all(await start(batch, results.length));
    // Any rejection surfaces when this batch is awaited.
    present.catch(() => undefined);
    started += size;
    size = nextBatchSize(size, clock.awakeMs() - startMs);
    results.push(...(await previous));
    previous = present;
  }
  return [...results, ...(await previous)];
}

/**
 * Adapts the batch size to long notes, a busy laptop or cold code. For example, a batch of 8 is followed by one of 4 if
 * it took 20 ms, or 9 if it took 2 ms.
 */
function nextBatchSize(size: number, tookMs: number): number {
  const fitting = Math.round((size * batchMs) / tookMs);
  return Math.max(1, Math.min(fitting, size + 1, largestBatch));
}

/**
 * Yields until pending socket reads have run. That takes two event loop turns, because a batch completes during Node's
 * poll phase and the first turn follows immediately.
 */
async function letCallsIn(clock: Clock): Promise<void> {
  await nextTurn(clock);
  await nextTurn(clock);
}
