import type { DiskRetry } from '../replica/disk/disk-retry.ts';
import { ApiError } from '../rpc/errors.ts';
import type { MemberEvents } from '../rpc/member-events.ts';
import { SerialQueue } from '../system/serial-queue.ts';

/** Serialises entering and leaving clusters. */
export class TransitionQueue extends SerialQueue {
  readonly #diskWait: DiskRetry;
  readonly #events: Pick<MemberEvents, 'halt'>;

  constructor(diskWait: DiskRetry, events: Pick<MemberEvents, 'halt'>) {
    super();
    this.#diskWait = diskWait;
    this.#events = events;
  }

  /** Rejects with `PostponedError` as soon as the task waits for the disk. The task then continues in the background. */
  override run<Result>(task: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const finished = super.run(async () => {
        const stopListening = this.#diskWait.postponed.listen((postponed) => {
          reject(postponed);
          finished.catch((error: unknown) => {
            if (!(error instanceof ApiError)) this.#events.halt(error);
          });
        });
        try {
          return await task();
        } finally {
          stopListening();
        }
      });
      finished.then(resolve, reject);
    });
  }
}
