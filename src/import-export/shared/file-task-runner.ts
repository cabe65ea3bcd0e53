import type { BackupWork } from '../../api/contract.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { SerialQueue } from '../../system/serial-queue.ts';

/** Runs one backup, export or import at a time, and shows its progress in the status. */
export class FileTaskRunner {
  readonly #events: MemberEvents;
  /** Serialises jobs, since concurrent ones could write to the same path or import the same notes twice. */
  readonly #queue = new SerialQueue();
  #current: BackupWork | null = null;

  constructor(events: MemberEvents) {
    this.#events = events;
  }

  get current(): BackupWork | null {
    return this.#current;
  }

  run<T>(type: BackupWork['type'], run: () => Promise<T>): Promise<T> {
    return this.#queue.run(async () => {
      this.#show({ type, done: 0, total: 0 });
      try {
        return await run();
      } finally {
        this.#show(null);
      }
    });
  }

  /** Returns a function that reports the progress of one step. */
  progress(type: BackupWork['type']): (done: number, total: number) => void {
    return (done, total) => this.#show({ type, done, total });
  }

  #show(work: BackupWork | null): void {
    this.#current = work;
    this.#events.setBusy(this, work?.type === 'importing');
  }
}
