/** Paces a job that changes hundreds of notes, so that it is fast and keystrokes still come in between. */
import { nextTurn, type LaptopClock } from '../../system/clock.ts';

/** Each member later applies a batch in one turn, which takes about as long as its start. */
const batchMs = 10;
/** Another member may be much slower than this one. */
const largestBatch = 12;

/** Starts the items of a batch, and resolves with one promise for each. `done` items are finished. */
type BatchStarter<Item, Result> = (batch: readonly Item[], done: number) => Promise<readonly Promise<Result>[]>;

/**
 * Returns the results in the order of `items`. The items of a batch share their writes and frames. The next batch starts while they
 * wait for these, so at most two are under way.
 */
export async function inPacedBatches<Item, Result>(
  clock: LaptopClock,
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
    // A failure is thrown when this batch is awaited.
    present.catch(() => undefined);
    started += size;
    size = nextBatchSize(size, clock.awakeMs() - startMs);
    results.push(...(await previous));
    previous = present;
  }
  return [...results, ...(await previous)];
}

/**
 * Long notes, a busy laptop and code that V8 has yet to compile all get small batches. Examples: 8 notes in 20 ms are followed by 4,
 * and 8 notes in 2 ms by 9.
 */
function nextBatchSize(size: number, tookMs: number): number {
  const fitting = Math.round((size * batchMs) / tookMs);
  return Math.max(1, Math.min(fitting, size + 1, largestBatch));
}

/** A batch ends while Node reads the sockets. One turn would follow at once, so it takes two until Node has read them again. */
async function letCallsIn(clock: LaptopClock): Promise<void> {
  await nextTurn(clock);
  await nextTurn(clock);
}
