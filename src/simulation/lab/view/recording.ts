import { countLeading } from '../../../raft/binary-search.ts';
import type { NarratedEvent } from './narrator.ts';
import type {
  ClientRequest,
  LabEvent,
  LabTimeline,
  LabView,
  LinkView,
  MemberView,
  PastMessage,
  RolePeriod,
} from './view.ts';

/** A time series in which each value holds until the next. */
class Track<Value> {
  readonly #times: number[] = [];
  readonly #values: Value[] = [];

  get last(): Value | undefined {
    return this.#values[this.#values.length - 1];
  }

  /** Times must not decrease. */
  add(atMs: number, value: Value): void {
    this.#times.push(atMs);
    this.#values.push(value);
  }

  removeLast(): void {
    this.#times.pop();
    this.#values.pop();
  }

  at(ms: number): Value | undefined {
    return this.#values[this.#countUntil(ms) - 1];
  }

  /** Returns the values after `fromMs`, up to and including `toMs`. */
  between(fromMs: number, toMs: number): readonly Value[] {
    return this.#values.slice(this.#countUntil(fromMs), this.#countUntil(toMs));
  }

  forEach(visit: (value: Value, atMs: number) => void): void {
    this.#values.forEach((value, position) => visit(value, this.#times[position] ?? 0));
  }

  /** The number of values with this time or an earlier one. */
  #countUntil(ms: number): number {
    return countLeading(this.#times.length, (index) => (this.#times[index] ?? 0) <= ms);
  }
}

/** The states of one message over time. */
export type MessageTrack = Track<PastMessage>;

/** An upper bound on the latency of any message that is not held, even on a slow link. */
const longestFlightMs = 100;
const none = [] as const;

/**
 * The history of everything that the lab shows. Only changes are stored, because a full state for each of 200,000
 * events would take gigabytes.
 */
export class Recording {
  readonly members: Track<MemberView>[] = [];
  readonly links = new Track<readonly LinkView[]>();
  readonly events = new Track<LabEvent>();
  readonly requests = new Track<readonly ClientRequest[]>();
  /** Incremented on every visible change. */
  changes = 0;
  /** Ordered by send time. */
  readonly #messages = new Track<MessageTrack>();
  /** Messages that were held. */
  readonly #delayed = new Set<MessageTrack>();

  /** The latest state of each member. */
  get latest(): MemberView[] {
    return this.members.flatMap(({ last }) => last ?? []);
  }

  tell(atMs: number, told: NarratedEvent): void {
    this.events.add(atMs, { atMs, ...told });
  }

  setRequests(atMs: number, requests: readonly ClientRequest[]): void {
    this.requests.add(atMs, requests);
    this.changes += 1;
  }

  setMember(atMs: number, member: number, view: MemberView): void {
    const track = (this.members[member] ??= new Track());
    if (track.last === view) return;
    track.add(atMs, view);
    this.changes += 1;
  }

  addMessage(message: PastMessage): MessageTrack {
    const track: MessageTrack = new Track();
    track.add(message.sentAtMs, message);
    this.#messages.add(message.sentAtMs, track);
    this.changes += 1;
    return track;
  }

  changeMessage(atMs: number, track: MessageTrack, change: Partial<PastMessage>): void {
    if (track.last === undefined) return;
    track.add(atMs, { ...track.last, ...change });
    if (change.fate === 'held') this.#delayed.add(track);
    this.changes += 1;
  }

  /** Returns the messages that were in flight at any point between `fromMs` and `toMs`, as they were at `toMs`. */
  messagesBetween(fromMs: number, toMs: number): PastMessage[] {
    const earliestMs = fromMs - longestFlightMs;
    const earlier = [...this.#delayed].filter(({ last }) => last !== undefined && last.sentAtMs <= earliestMs);
    return [...earlier, ...this.#messages.between(earliestMs, toMs)]
      .flatMap((track) => track.at(toMs) ?? [])
      .filter(({ end }) => end === null || end.atMs > fromMs);
  }

  at(atMs: number): Omit<LabView, 'broken' | 'harms'> {
    return {
      atMs,
      members: this.members.flatMap((track) => track.at(atMs) ?? []),
      links: this.links.at(atMs) ?? none,
      messages: this.messagesBetween(atMs, atMs),
      requests: this.requests.at(atMs) ?? none,
      event: this.events.at(atMs) ?? null,
    };
  }

  timeline(endMs: number): LabTimeline {
    const commitsMs: number[] = [];
    this.events.forEach(({ type }, atMs) => {
      if (type === 'committed') commitsMs.push(atMs);
    });
    return { endMs, commitsMs, periods: this.members.flatMap((track, member) => periodsOf(track, member, endMs)) };
  }
}

function periodsOf(track: Track<MemberView>, member: number, endMs: number): RolePeriod[] {
  const periods: RolePeriod[] = [];
  let current: Omit<RolePeriod, 'toMs'> | null = null;
  const end = (toMs: number): void => {
    if (current !== null) periods.push({ ...current, toMs });
  };
  track.forEach((view, atMs) => {
    const state = shownState(view);
    if (state === (current?.state ?? null) && (current === null || current.term === view.term)) return;
    end(atMs);
    current = state === null ? null : { member, state, term: view.term, fromMs: atMs };
  });
  end(endMs);
  return periods;
}

function shownState({ power, role }: MemberView): RolePeriod['state'] | null {
  if (power !== 'on') return 'off';
  if (role === 'follower') return null;
  return role === 'leader' ? 'leader' : 'candidate';
}
