import type { RecordedEvent } from './recorded-event.ts';

type SampledEvent = RecordedEvent['event'];
type LogEvent = Extract<SampledEvent, { type: 'appended' | 'stored' | 'committed' }>;

const sampledEvery = 10;
/**
 * How long the log must be idle to count as paused. Deliberately not a multiple of the heartbeat interval, so that all
 * members detect the pause at the same heartbeat.
 */
const pauseMs = 400;

/**
 * Samples the commands that a large cluster traces, because each one causes seven events per member. It picks every
 * tenth command, and the first after a pause. The choice depends on the log index, so all members agree without
 * coordinating.
 */
export class CommandSampler {
  /** The latest index in each series of events. */
  readonly #indexes = new Map<string, number>();
  /** Log events held back since the last traced ones, in the order that an entry goes through them. */
  #held: Record<LogEvent['type'], LogEvent | null> = { appended: null, stored: null, committed: null };
  #grownAtMs = -Infinity;
  #indexAfterPause = 0;

  /**
   * Call this before each step's events. Returns the held events if the log has gone quiet.
   *
   * @param newIndex the first entry that the step appends
   */
  step(newIndex: number | null, nowMs: number): SampledEvent[] {
    const hasPaused = nowMs - this.#grownAtMs >= pauseMs;
    if (newIndex !== null) this.#grownAtMs = nowMs;
    if (newIndex !== null && hasPaused) this.#indexAfterPause = newIndex;
    return hasPaused ? this.release() : [];
  }

  /** Advances a series, such as the messages to one peer, to `index`. Returns whether it passed a sampled command. */
  reaches(series: string, index: number): boolean {
    const before = this.#indexes.get(series) ?? 0;
    this.#indexes.set(series, index);
    if (before < this.#indexAfterPause && this.#indexAfterPause <= index) return true;
    return Math.floor(before / sampledEvery) !== Math.floor(index / sampledEvery);
  }

  /** Returns the events to trace instead of this one. */
  filter(event: SampledEvent): SampledEvent[] {
    if (event.type === 'sent' || event.type === 'received' || event.type === 'heartbeat') return [event];
    if (event.type === 'stored' || event.type === 'committed') return this.#sample(event, event.index);
    if (event.type !== 'appended' || event.kind !== 'command') return [...this.release(), event];
    const held = this.#held.appended;
    if (held?.type !== 'appended') return this.#sample(event, event.to);
    if (held.term === event.term) return this.#sample({ ...event, from: held.from }, event.to);
    return [...this.release(), ...this.#sample(event, event.to)];
  }

  /** Returns and clears the held events. */
  release(): SampledEvent[] {
    const events = Object.values(this.#held).filter((event) => event !== null);
    this.#held = { appended: null, stored: null, committed: null };
    return events;
  }

  #sample(event: LogEvent, index: number): SampledEvent[] {
    const isChosen = this.reaches(event.type, index);
    this.#held[event.type] = isChosen ? null : event;
    if (!isChosen) return [];
    // An entry is never stored or committed before it is in the log.
    const { appended } = this.#held;
    if (appended?.type !== 'appended' || index < appended.from) return [event];
    this.#held.appended = index < appended.to ? { ...appended, from: index + 1 } : null;
    return [{ ...appended, to: Math.min(index, appended.to) }, event];
  }
}
