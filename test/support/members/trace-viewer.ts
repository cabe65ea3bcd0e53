import type { Events, TraceLine, TracedEvent, TracedState } from '../../../src/api/contract.ts';
import { ControlClient, idOf, type MemberProcess } from './harness.ts';

const patienceMs = 30_000;

/** Watches the events of all members, like the live view of the lab. */
export class TraceViewer {
  readonly batches: Events['trace'][] = [];
  /** Each member's state according to the events, or null if the connection to it is lost. */
  readonly states = new Map<string, TracedState | null>();
  readonly #client: ControlClient;
  #check: (() => void) | null = null;

  private constructor(client: ControlClient) {
    this.#client = client;
    client.on('trace', (batch) => {
      this.batches.push(batch);
      if (!batch.isPast) for (const line of batch.lines) this.#apply(line);
      this.#check?.();
    });
  }

  /** Resolves when the state of all `members` has arrived. */
  static async open(member: MemberProcess, members: readonly MemberProcess[] = [member]): Promise<TraceViewer> {
    const viewer = new TraceViewer(await ControlClient.connect(member.dataDirectory));
    await viewer.#client.call('subscribe', { topics: ['trace'] });
    await viewer.until('all states', () => members.every((each) => viewer.stateOf(each) !== null));
    return viewer;
  }

  get live(): readonly TraceLine[] {
    return this.batches.flatMap(({ lines, isPast }) => (isPast ? [] : lines));
  }

  get past(): readonly TraceLine[] {
    return this.batches.flatMap(({ lines, isPast }) => (isPast ? lines : []));
  }

  stateOf(member: MemberProcess): TracedState | null {
    return this.states.get(idOf(member)) ?? null;
  }

  /** Resolves when `holds` is true after an event. */
  until(what: string, holds: () => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        const last = this.live.slice(-20).map((line) => JSON.stringify(line));
        reject(new Error(`not seen: ${what}. Last events:\n${last.join('\n')}`));
      }, patienceMs);
      this.#check = () => {
        if (!holds()) return;
        clearTimeout(timer);
        this.#check = null;
        resolve();
      };
      this.#check();
    });
  }

  close(): void {
    this.#client.close();
  }

  #apply({ member, event }: TraceLine): void {
    const state = this.states.get(member) ?? null;
    if (event.type === 'state') this.states.set(member, event);
    else if (event.type === 'lost') this.states.set(member, null);
    else if (state !== null) this.states.set(member, { ...state, ...changeOf(event, state) });
  }
}

function changeOf(event: TracedEvent, state: TracedState): Partial<TracedState> {
  if (event.type === 'role') return { role: event.role, term: event.term, leader: event.leader };
  if (event.type === 'appended') return { lastIndex: event.to };
  if (event.type === 'truncated') return { lastIndex: event.from - 1 };
  if (event.type === 'stored') return { durableIndex: Math.max(state.durableIndex, event.index) };
  if (event.type === 'committed') return { commitIndex: event.index };
  if (event.type !== 'group') return {};
  return { voters: event.voters, votersOutgoing: event.votersOutgoing, learners: event.learners };
}
