import type { LocalWrite } from '../../sync/routing/host.ts';
import type { LocalNotes } from '../../sync/routing/local-notes.ts';
import { appliedKey, encodeJson } from '../../sync/session/outbox-records.ts';
import type { AppliedFile } from '../../storage/applied-file.ts';
import type { EditOutbox } from '../../storage/types.ts';
import type { Clock } from '../../system/clock.ts';
import { diskAdvice, type Disk } from '../../replica/disk/disk.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import type { ClusterEvents } from '../../rpc/cluster-events.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { RejectedTexts } from './rejected-texts.ts';

export interface WriteLoopOptions {
  readonly clock: Clock;
  readonly outbox: EditOutbox;
  readonly appliedFile: Pick<AppliedFile, 'write'>;
  readonly rejectedTexts: Pick<RejectedTexts, 'keep'>;
  readonly consensus: Pick<NotesConsensus, 'syncApplied' | 'persistCommitIndex'>;
  readonly disk: Pick<Disk, 'path'>;
  readonly events: Pick<ClusterEvents, 'halt' | 'refusal'>;
}

/** A committed edit is safe on the other members' disks, so a stalled disk must not hold up its caller for long. */
const markLimitMs = 1_000;

type Writes = Pick<LocalNotes, 'takeWrite' | 'written'>;

/**
 * Persists all notes' pending changes and drafts, one write at a time. Changes made during a write are batched into the
 * next.
 */
export class WriteLoop {
  readonly #options: WriteLoopOptions;
  readonly #writes: Writes;
  /** The callers to reject in `diskFull`. */
  readonly #impatient = new Set<(reason: Error) => void>();
  #last: Promise<void> = Promise.resolve();
  /** The write that has not begun yet. */
  #next: Promise<void> | null = null;
  #lastMark: Promise<void> = Promise.resolve();
  /** The write of the applied mark that has not begun yet. */
  #nextMark: Promise<void> | null = null;
  #keeping: Promise<unknown> = Promise.resolve();

  constructor(options: WriteLoopOptions, writes: Writes) {
    this.#options = options;
    this.#writes = writes;
  }

  /** Resolves when all changes so far are on disk. Waits while the disk is full. */
  persist(): Promise<void> {
    if (this.#next !== null) return this.#next;
    this.#next = this.#last = this.#last.then(() => this.#write());
    this.#next.catch((error: unknown) => {
      // A disk failure has already halted the member. Any other error is a bug, and must crash the process.
      if (!(error instanceof ApiError)) throw error;
    });
    return this.#next;
  }

  /** Like `persist`, but rejects as soon as the disk is full. The write continues when the disk has space again. */
  persistUnlessFull(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#impatient.add(reject);
      this.persist()
        .then(resolve, reject)
        .finally(() => this.#impatient.delete(reject));
    });
  }

  /**
   * Resolves once everything applied so far would be replayed after a crash of this process, or if the disk has stalled.
   * See applied-mark.ts.
   */
  markApplied(): Promise<void> {
    this.#nextMark ??= new Promise((resolve) => {
      const timer = this.#options.clock.after(markLimitMs, resolve);
      this.#lastMark = this.#lastMark.then(async () => {
        await this.#mark();
        timer.cancel();
        resolve();
      });
    });
    return this.#nextMark;
  }

  diskFull(reason: ApiError): void {
    for (const reject of [...this.#impatient]) reject(reason);
  }

  /** Resolves once the rejected texts have been written to `found/`, or writing has failed. */
  async rejectedKept(): Promise<void> {
    await Promise.allSettled([this.#keeping]);
  }

  async #mark(): Promise<void> {
    this.#nextMark = null;
    const applied = await this.#options.consensus.syncApplied();
    if (applied !== null) await this.#options.appliedFile.write(applied);
  }

  async #write(): Promise<void> {
    this.#next = null;
    const write = this.#writes.takeWrite();
    if (write === null) return;
    try {
      await this.#store(write);
    } catch (error) {
      const { disk, events } = this.#options;
      // A stopping cluster closes the outbox under this write, which is not the disk's fault.
      if (events.refusal !== null) throw events.refusal;
      const reason = `An edit could not be saved on this disk: ${messageOf(error)}. Check the disk, then start Raftpad again.`;
      events.halt(new ApiError('storage-failed', diskAdvice(error, disk.path) ?? reason));
      throw new ApiError('storage-failed', 'The change could not be saved on this disk.');
    }
    this.#writes.written();
    void this.persist();
  }

  async #store({ found, records, cached }: LocalWrite): Promise<void> {
    const { outbox, consensus, rejectedTexts } = this.#options;
    // A rejected text must not leave the outbox before it is in `found/`.
    for (const text of found) await (this.#keeping = rejectedTexts.keep(text));
    // After a crash, the log must not be behind the versions that the records refer to: see applied-mark.ts.
    const applied = await consensus.syncApplied();
    await Promise.all([
      applied && outbox.put(appliedKey, encodeJson(applied)),
      ...records.map(([key, value]) => (value === null ? outbox.delete(key) : outbox.put(key, value))),
      outbox.cached().then(cached),
      // Persist the commit index too, because archived copies and recovered text are read from the log without the
      // applied mark.
      consensus.persistCommitIndex(),
    ]);
  }
}
