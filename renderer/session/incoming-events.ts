import type { Events } from '../../src/api/contract.ts';

type UpdatesEvent = Extract<Events['document'], { type: 'updates' }>;
export type QueuedUpdate = UpdatesEvent['updates'][number] & Pick<UpdatesEvent, 'by'>;

/** Like the member's event, except that its updates may have different authors. */
export type QueuedUpdates = Omit<UpdatesEvent, 'updates' | 'by'> & { readonly updates: readonly QueuedUpdate[] };
export type QueuedEvent = Exclude<Events['document'], UpdatesEvent> | QueuedUpdates;

/** Tells the queue when an editor is ready for events. */
export interface EventPacer {
  /** See `Editor.isReadingInput`. */
  readonly isReadingInput: boolean;
  /** See `SessionView.whenIdle`. Returns false if the view never defers updates. */
  whenIdle(callback: () => void): boolean;
}

const frameMs = 16;

/**
 * Queues an open note's events for its editor. Consecutive updates are coalesced into one event, with the latest
 * pending ranges.
 */
export class IncomingEvents {
  readonly #pace: EventPacer;
  readonly #apply: (event: QueuedEvent) => void;
  #events: QueuedEvent[] = [];
  /**
   * While `drawing`, remote edits are batched. Rendering them one by one would make a busy window fall ever further
   * behind.
   */
  #window: 'idle' | 'drawing' = 'idle';
  #afterInput: ReturnType<typeof setTimeout> | undefined;

  constructor(pace: EventPacer, apply: (event: QueuedEvent) => void) {
    this.#pace = pace;
    this.#apply = apply;
  }

  /** An urgent event doesn't wait for the window to be idle. */
  add(event: Events['document'], isUrgent: boolean): void {
    this.#queue(event);
    if (isUrgent) this.catchUp();
    else if (this.#window === 'idle') this.#draw();
  }

  /** Applies all queued events now, or as soon as the editor has finished reading input. */
  catchUp(): void {
    clearTimeout(this.#afterInput);
    if (this.#pace.isReadingInput) this.#afterInput = setTimeout(() => this.catchUp(), frameMs);
    else for (let event = this.#events.shift(); event !== undefined; event = this.#events.shift()) this.#apply(event);
  }

  discard(): void {
    clearTimeout(this.#afterInput);
    this.#events = [];
  }

  #draw(): void {
    const waits = this.#pace.whenIdle(() => {
      this.#window = 'idle';
      if (this.#events.length > 0) this.#draw();
    });
    if (waits) this.#window = 'drawing';
    this.catchUp();
  }

  #queue(event: Events['document']): void {
    const last = this.#events.at(-1);
    if (event.type === 'pending' && endsAt(last, event.epoch, event.version))
      return void this.#events.splice(-1, 1, { ...last, pending: event.pending });
    if (event.type !== 'updates') return void this.#events.push(event);
    const { epoch, fromVersion, pending, by } = event;
    const updates = event.updates.map((update) => ({ ...update, by }));
    if (endsAt(last, epoch, fromVersion))
      this.#events.splice(-1, 1, { ...last, pending, updates: [...last.updates, ...updates] });
    else this.#events.push({ ...event, updates });
  }
}

function endsAt(event: QueuedEvent | undefined, epoch: string, version: number): event is QueuedUpdates {
  return event?.type === 'updates' && event.epoch === epoch && event.fromVersion + event.updates.length === version;
}
