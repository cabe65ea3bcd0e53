import { isTooLarge, type DiagramRequest, type Drawing } from './drawing.ts';

/** The layout of a small but tangled diagram can take minutes. */
const maxDrawingMs = 15_000;
/** An unused worker ends, to free its memory. */
const idleMs = 60_000;
const keptDrawings = 50;

export interface DrawingThread {
  /** Never rejects. */
  draw(request: DiagramRequest): Promise<Drawing>;
  stop(): void;
}

/** Draws one diagram after the other in a worker, which starts with the first diagram. Remembers the last results. */
export class DiagramPainter {
  readonly #startWorker: () => DrawingThread;
  readonly #drawings = new Map<string, Drawing>();
  #worker: DrawingThread | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(startWorker: () => DrawingThread) {
    this.#startWorker = startWorker;
  }

  /** Returns the result if it needs no work. */
  known(request: DiagramRequest): Drawing | null {
    return isTooLarge(request.source) ? { type: 'too-large' } : (this.#drawings.get(keyOf(request)) ?? null);
  }

  /** Resolves to null if `signal` aborts before the diagram has its turn. Never rejects. */
  draw(request: DiagramRequest, signal?: AbortSignal): Promise<Drawing | null> {
    const drawing = this.#queue.then(() =>
      signal?.aborted === true ? null : (this.known(request) ?? this.#drawInWorker(request)),
    );
    this.#queue = drawing;
    return drawing;
  }

  async #drawInWorker(request: DiagramRequest): Promise<Drawing> {
    clearTimeout(this.#idleTimer);
    const worker = (this.#worker ??= this.#startWorker());
    let deadline: ReturnType<typeof setTimeout> | undefined;
    const drawing = await new Promise<Drawing>((resolve) => {
      deadline = setTimeout(() => {
        this.#stopWorker();
        resolve({ type: 'too-large' });
      }, maxDrawingMs);
      void worker.draw(request).then(resolve);
    });
    clearTimeout(deadline);
    this.#idleTimer = setTimeout(() => this.#stopWorker(), idleMs);
    // Another attempt with a new worker may succeed.
    if (drawing.type === 'failed') this.#stopWorker();
    else this.#drawings.set(keyOf(request), drawing);
    for (const oldest of this.#drawings.keys()) if (this.#drawings.size > keptDrawings) this.#drawings.delete(oldest);
    return drawing;
  }

  #stopWorker(): void {
    this.#worker?.stop();
    this.#worker = null;
  }
}

const keyOf = ({ source, scheme }: DiagramRequest): string => `${scheme} ${source}`;
