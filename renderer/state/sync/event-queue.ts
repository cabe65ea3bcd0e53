import type { Events } from '../../../src/api/contract.ts';

type UpdatesEvent = Extract<Events['document'], { type: 'updates' }>;
export type QueuedUpdate = UpdatesEvent['updates'][number] & Pick<UpdatesEvent, 'by'>;

/** Like an event of the member, but its updates may have different authors. */
export type QueuedEvent =
  | Exclude<Events['document'], UpdatesEvent>
  | (Omit<UpdatesEvent, 'updates' | 'by'> & { readonly updates: readonly QueuedUpdate[] });

/** The events of a note that an editor has not applied yet. Consecutive updates become one event, with the last pending ranges. */
export class EventQueue {
  #events: QueuedEvent[] = [];

  get first(): QueuedEvent | undefined {
    return this.#events[0];
  }

  add(event: Events['document']): void {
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

  removeFirst(): void {
    this.#events.shift();
  }

  clear(): void {
    this.#events = [];
  }
}

function endsAt(
  event: QueuedEvent | undefined,
  epoch: string,
  version: number,
): event is Extract<QueuedEvent, { type: 'updates' }> {
  return event?.type === 'updates' && event.epoch === epoch && event.fromVersion + event.updates.length === version;
}
