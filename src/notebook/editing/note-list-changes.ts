import type { NoteId } from '../../notes/types.ts';
import type { MemberEvents, NoteListChange } from '../../rpc/member-events.ts';
import type { Clock } from '../../system/clock.ts';
import { Emitter, Throttle } from '../../system/emitter.ts';

const intervalMs = 250;
const notesPerChange = 500;

/**
 * Batches changes to the note list and reports them at most four times a second, so that a keystroke costs the same
 * with ten notes as with ten thousand.
 */
export class NoteListChanges {
  /**
   * Emits each batch to this cluster's own components. Unlike the event sent to clients, it does not outlive the
   * cluster.
   */
  readonly reported = new Emitter<NoteListChange>();
  /** Like `reported`, for changes to the bin and erasures. */
  readonly binReported = new Emitter<void>();
  readonly #throttle: Throttle;
  readonly #binThrottle: Throttle;
  readonly #changed = new Set<NoteId>();
  #replaced = false;

  constructor(clock: Clock, { binChanged }: Pick<MemberEvents, 'binChanged'>) {
    this.#throttle = new Throttle(clock, intervalMs, () => this.#report());
    this.#binThrottle = new Throttle(clock, intervalMs, () => {
      this.binReported.emit();
      binChanged.emit();
    });
  }

  changed(note: NoteId): void {
    this.#changed.add(note);
    this.#throttle.ask();
  }

  binChanged(): void {
    this.#binThrottle.ask();
  }

  /** Tells clients to reload the whole list, for example after a snapshot is installed. */
  replaced(): void {
    this.#replaced = true;
    this.#throttle.ask();
    this.binChanged();
  }

  stop(): void {
    this.#throttle.stop();
    this.#binThrottle.stop();
  }

  #report(): void {
    if (this.#replaced) {
      this.#replaced = false;
      this.#changed.clear();
      return this.reported.emit({ type: 'replaced' });
    }
    const notes = [...this.#changed].slice(0, notesPerChange);
    for (const note of notes) this.#changed.delete(note);
    if (this.#changed.size > 0) this.#throttle.ask();
    return this.reported.emit({ type: 'changed', notes });
  }
}
