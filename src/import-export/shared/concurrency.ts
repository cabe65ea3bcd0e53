/**
 * How many of the user's files to sync at once. Node has four threads for file access, and a slow drive must leave one for
 * the log.
 */
export const maxConcurrentSyncs = 3;

/** Starts the steps in order. After a failure, starts no more, and rejects once the running ones have ended. */
export async function forEachConcurrently<Item>(
  items: readonly Item[],
  concurrency: number,
  step: (item: Item) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  const failures: unknown[] = [];
  const work = async (): Promise<void> => {
    for (const item of queue)
      if (failures.length === 0) await step(item).catch((error: unknown) => failures.push(error));
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  if (failures.length > 0) throw failures[0];
}
