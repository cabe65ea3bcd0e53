import type { Events, Notice } from '../api/contract.ts';
import type { NoteId } from '../notes/types.ts';
import type { Clock } from '../system/clock.ts';
import { Emitter, Throttle } from '../system/emitter.ts';
import { ApiError, messageOf, PostponedError } from './errors.ts';

export type NoteListChange =
  | { readonly type: 'changed'; readonly notes: readonly NoteId[] }
  | { readonly type: 'replaced' };

const statusIntervalMs = 20;
const busyStatusIntervalMs = 400;
const maxPendingNotices = 100;

/** How a member's components report to its clients and to the process. */
export class MemberEvents {
  /** Emitted at most every 20 ms. */
  readonly statusChanged = new Emitter<void>();
  readonly noticed = new Emitter<Notice>();
  readonly noteListChanged = new Emitter<NoteListChange>();
  readonly binChanged = new Emitter<void>();
  /** A rejoin, or a move to this laptop, no longer needs its archive. */
  readonly archiveMerged = new Emitter<void>();
  readonly logChanged = new Emitter<void>();
  readonly documentChanged = new Emitter<Events['document']>();
  readonly imagesChanged = new Emitter<Events['images']>();
  readonly filesChanged = new Emitter<Events['files']>();
  readonly presenceChanged = new Emitter<void>();
  /** Emitted when the local user's cursor moves. Only visitors need this, since the window knows its own selection. */
  readonly ownCursorMoved = new Emitter<void>();
  /**
   * Emitted when the group's visitor links or sharing decisions change, and when a member connects or disconnects.
   * Lists the notes that visitors may have gained or lost access to.
   */
  readonly sharingChanged = new Emitter<readonly NoteId[]>();
  readonly shareLinksChanged = new Emitter<Events['visits']>();
  /** Emitted if this member cannot continue. The process must then exit. */
  readonly halted = new Emitter<ApiError>();

  readonly #busyJobs = new Set<object>();
  readonly #busyStatus: Throttle;
  readonly #status: Throttle;
  readonly #noticeReaders = new Set<object>();
  /** Queues notices while nobody is subscribed, for example while the window is closed. */
  readonly #pendingNotices: Notice[] = [];

  constructor(clock: Clock) {
    this.#busyStatus = new Throttle(clock, busyStatusIntervalMs, () => this.statusChanged.emit());
    this.#status = new Throttle(clock, statusIntervalMs, () => this.statusChanged.emit());
  }

  /** Call this whenever the status changes. */
  updateStatus(): void {
    (this.#busyJobs.size > 0 ? this.#busyStatus : this.#status).ask();
  }

  /**
   * Throttles status updates further during a job such as an import, whose many commits would keep the window
   * redrawing.
   */
  setBusy(job: object, isBusy: boolean): void {
    if (isBusy) this.#busyJobs.add(job);
    else this.#busyJobs.delete(job);
    this.updateStatus();
  }

  notice(notice: Notice): void {
    if (this.#noticeReaders.size > 0) this.noticed.emit(notice);
    // An `edit-lost` notice is never dropped, because it holds the only copy of the text.
    else if (this.#pendingNotices.length < maxPendingNotices || notice.type === 'edit-lost')
      this.#pendingNotices.push(notice);
  }

  halt(error: unknown): void {
    if (error instanceof PostponedError) return;
    if (error instanceof ApiError) return this.halted.emit(error);
    const failure = new ApiError('storage-failed', messageOf(error));
    failure.cause = error;
    this.halted.emit(failure);
  }

  /** Returns the notices that nobody has read. `noticed` emits the later ones. */
  addNoticeReader(reader: object): readonly Notice[] {
    this.#noticeReaders.add(reader);
    return this.#pendingNotices.splice(0);
  }

  removeNoticeReader(reader: object): void {
    this.#noticeReaders.delete(reader);
  }

  stop(): void {
    this.#status.stop();
    this.#busyStatus.stop();
  }
}
