import type { Events } from '../../../src/api/contract.ts';

type UpdatesEvent = Extract<Events['document'], { type: 'updates' }>;
type Update = UpdatesEvent['updates'][number] & Pick<UpdatesEvent, 'by'>;

/** Like an event of the member, but its updates may have different authors. */
export type QueuedEvent =
  | Exclude<Events['document'], UpdatesEvent>
  | (Omit<UpdatesEvent, 'updates' | 'by'> & { readonly updates: readonly Update[] });

/** The events of a note that an editor has not applied yet. Consecutive updates become one event. */
export class EventQueue {
  #events: QueuedEvent[] = [];

  get first(): QueuedEvent | undefined {
    return this.#events[0];
  }

  add(event: Events['document']): void {
    if (event.type !== 'updates') return void this.#events.push(event);
    const { epoch, fromVersion, pending, by } = event;
    const updates = event.updates.map((update) => ({ ...update, by }));
    const last = this.#events.at(-1);
    if (last?.type === 'updates' && last.epoch === epoch && last.fromVersion + last.updates.length === fromVersion)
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
