import type { LabFrame, LabRequest } from './session.ts';

/** A lab in its own thread. */
export class LabWorker {
  readonly #worker: Worker;
  /** Responses arrive in request order. */
  readonly #waiting: ((frame: LabFrame | null) => void)[] = [];

  constructor(worker: Worker, onFrame: (frame: LabFrame) => void) {
    this.#worker = worker;
    this.#worker.addEventListener('message', ({ data }: MessageEvent<LabFrame>) => {
      onFrame(data);
      this.#waiting.shift()?.(data);
    });
    this.#worker.addEventListener('error', () => this.#waiting.shift()?.(null));
  }

  get isBusy(): boolean {
    return this.#waiting.length > 0;
  }

  /** Resolves to null if the simulation throws. */
  request(request: LabRequest): Promise<LabFrame | null> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#worker.postMessage(request);
    });
  }
}
