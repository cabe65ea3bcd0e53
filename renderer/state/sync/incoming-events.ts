import type { Events } from '../../../src/api/contract.ts';

type UpdatesEvent = Extract<Events['document'], { type: 'updates' }>;
export type QueuedUpdate = UpdatesEvent['updates'][number] & Pick<UpdatesEvent, 'by'>;

/** Like an event of the member, but its updates may have different authors. */
export type QueuedUpdates = Omit<UpdatesEvent, 'updates' | 'by'> & { readonly updates: readonly QueuedUpdate[] };
export type QueuedEvent = Exclude<Events['document'], UpdatesEvent> | QueuedUpdates;

/** Says when an editor can take events. */
export interface EventPace {
  /** See `Editor.isReadingInput`. */
  readonly isReadingInput: boolean;
  /** See `SessionView.whenIdle`. Returns false if the window always has time. */
  whenIdle(callback: () => void): boolean;
}

/** The browser draws a frame in this time. */
const frameMs = 16;

/** The events of an open note on their way into its editor. Consecutive updates become one event, with the last pending ranges. */
export class IncomingEvents {
  readonly #pace: EventPace;
  readonly #apply: (event: QueuedEvent) => void;
  #events: QueuedEvent[] = [];
  /** `drawing`: the edits of others wait and are drawn together. One by one, a busy window would fall further and further behind. */
  #window: 'idle' | 'drawing' = 'idle';
  #afterInput: ReturnType<typeof setTimeout> | undefined;

  constructor(pace: EventPace, apply: (event: QueuedEvent) => void) {
    this.#pace = pace;
    this.#apply = apply;
  }

  /** `isUrgent`: the event does not wait for an idle window. */
  add(event: Events['document'], isUrgent: boolean): void {
    this.#queue(event);
    if (isUrgent) this.catchUp();
    else if (this.#window === 'idle') this.#draw();
  }

  /** Applies all events, at the latest when the editor has read its input. */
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
