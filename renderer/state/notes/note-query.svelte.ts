import type { Events, EventTopic } from '../../../src/api/contract.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { Query } from '../../ui/query.svelte.ts';
import { isBulkChange } from './note-list.ts';

/** Queries wait for a pause in typing, because the member rereads every changed note to answer one. */
const pauseMs = 1_000;
const longestWaitMs = 5_000;

interface Triggers {
  /** A note whose changes do not affect the answer. */
  readonly ignored?: string;
  /** Other events that can affect it. */
  readonly alsoOn?: readonly EventTopic[];
}

/** A query over all notes that refreshes itself until `stop` is called. */
export class NoteQuery<Answer> extends Query<Answer> {
  readonly #listeners: readonly (() => void)[];
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** When the result became stale, or null if it is current. */
  #outdatedAtMs: number | null = null;

  constructor(
    connection: MemberConnection,
    ask: () => Promise<Answer | null>,
    { ignored, alsoOn = [] }: Triggers = {},
  ) {
    super(ask);
    const matters = (event: Events['notes']): boolean =>
      event.type === 'replaced' || event.deleted.length > 0 || event.notes.some(({ note }) => note !== ignored);
    this.#listeners = [
      connection.onConnected(() => void this.load()),
      connection.on('notes', (event) => {
        // Keep postponing the query until an import finishes.
        if (isBulkChange(event)) this.#cancel();
        if (matters(event)) this.#loadSoon();
      }),
      ...alsoOn.map((topic) => connection.on(topic, () => this.#loadSoon())),
    ];
    void this.load();
  }

  override load(): Promise<void> {
    this.#cancel();
    return super.load();
  }

  stop(): void {
    this.#cancel();
    for (const remove of this.#listeners) remove();
  }

  #loadSoon(): void {
    const nowMs = performance.now();
    this.#outdatedAtMs ??= nowMs;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.load(), Math.min(pauseMs, this.#outdatedAtMs + longestWaitMs - nowMs));
  }

  #cancel(): void {
    clearTimeout(this.#timer);
    this.#outdatedAtMs = null;
  }
}
