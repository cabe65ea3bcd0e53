import { Emitter } from '../../system/emitter.ts';
import type { RaftError } from '../api/errors.ts';

/** Tells a node's parts about each other's changes. */
export class NodeEvents {
  /** Emitted when the status may have changed. */
  readonly changed = new Emitter<void>();
  /** Emitted when entries or a snapshot have been applied. */
  readonly applied = new Emitter<void>();
  /** Emitted once, with the reason why the node stops. */
  readonly stopped = new Emitter<RaftError>();
  #stopReason: RaftError | null = null;

  /** Null while the node runs. */
  get stopReason(): RaftError | null {
    return this.#stopReason;
  }

  stop(reason: RaftError): void {
    if (this.#stopReason !== null) return;
    this.#stopReason = reason;
    this.stopped.emit(reason);
  }
}
