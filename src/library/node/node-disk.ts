import type { DiskState } from '../../network/types.ts';
import type { SpaceState } from '../../storage/types.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { Emitter } from '../../system/emitter.ts';

const repeatMs = 1_000;

/** Tracks whether the log has room to grow. */
export class NodeDisk implements Disposable {
  /** Repeated while the disk is full, because the node may be elected, or fail to hand over. */
  readonly changed = new Emitter<void>();
  readonly #clock: Clock;
  #space: SpaceState = 'ok';
  #timer: Timer | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** False as soon as the log lives off its reserve, which is enough for the votes of a leadership transfer. */
  get hasRoom(): boolean {
    return this.#space === 'ok';
  }

  status(): { readonly state: DiskState } {
    return { state: this.hasRoom ? 'ok' : 'full' };
  }

  report(space: SpaceState): void {
    this.#space = space;
    this.#timer?.cancel();
    if (!this.hasRoom) this.#timer = this.#clock.after(repeatMs, () => this.report(this.#space)).unref();
    this.changed.emit();
  }

  [Symbol.dispose](): void {
    this.#timer?.cancel();
  }
}
