/**
 * The key-value store from section 8 of the Raft paper, built on a `ModelServer`. It has switches for valid
 * implementation styles and for one planted mistake.
 */
import type { CheckedRequest, CheckedResponse } from '../../../src/api/checked-run/checked-run.ts';
import type { ProgramEvent } from '../../../src/check/protocol/protocol.ts';
import { ModelReads } from './model-reads.ts';
import type { ModelServer } from './model-server.ts';
import type { Mistake, Style } from './variations.ts';

type RaftAnswer = ReturnType<ModelServer['answer']>;

export class ModelStore {
  readonly #server: ModelServer;
  readonly #reads: ModelReads;
  readonly #switches: ReadonlySet<Style | Mistake>;
  #values: Record<string, string> = {};
  #lastCalls: Record<number, { number: number; value: string }> = {};
  #lastApplied = 0;
  #isLeader = false;
  /** Keyed by log index. */
  readonly #waiting = new Map<number, CheckedRequest>();
  #responses: CheckedResponse[] = [];

  constructor(server: ModelServer, size: number, switches: ReadonlySet<Style | Mistake>) {
    this.#server = server;
    this.#reads = new ModelReads(size, switches);
    this.#switches = switches;
  }

  answer(event: ProgramEvent): object {
    this.#responses = [];
    const forRaft = this.#translate(event);
    const answer = this.#server.answer(forRaft);
    const { role, log, snapshot } = answer.state;
    this.#isLeader = role === 'leader';
    if (event.event === 'request' && log?.at(-1)?.command === JSON.stringify(event.request) && forRaft !== event)
      this.#waiting.set((snapshot?.lastIncludedIndex ?? 0) + log.length, event.request);
    for (const { index, command, data } of answer.apply) {
      if (data !== undefined) this.#restore(data);
      else if (command) this.#apply(index, JSON.parse(command));
      this.#lastApplied = index;
    }
    this.#serveReads(event, answer);
    const send = answer.send?.map((each) => ({ ...each, args: { ...each.args, round: this.#reads.round } }));
    const state = { ...answer.state, store: this.#values, clients: this.#lastCalls };
    return { ...answer, state, send, respond: this.#responses };
  }

  /** The underlying server ignores `request` events. */
  #translate(event: ProgramEvent): ProgramEvent {
    if (event.event === 'compact') return { ...event, data: this.#snapshot() };
    if (event.event !== 'request' || !this.#needsEntry(event.request)) return event;
    return { me: event.me, event: 'command', command: JSON.stringify(event.request) };
  }

  #needsEntry(request: CheckedRequest): boolean {
    const last = this.#lastCalls[request.client];
    const readsAtOnce = this.#has('reads at any server') || (this.#isLeader && this.#has('reads at once as a leader'));
    if (this.#has('answers retries at once') && request.number <= (last?.number ?? 0))
      this.#respond({ ...request, number: last!.number }, last!.value);
    else if (request.op === 'get' && readsAtOnce) this.#respond(request, this.#valueAfter(request));
    else if (request.op === 'get' && this.#isLeader && this.#has('reads without the log'))
      this.#reads.add(request, this.#valueAfter(request));
    else {
      if (this.#isLeader && request.op === 'put' && this.#has('responds before it commits')) this.#respond(request, '');
      return this.#isLeader;
    }
    return false;
  }

  #apply(index: number, request: CheckedRequest): void {
    const client = this.#has('keeps one number for all clients') ? 0 : request.client;
    let last = this.#lastCalls[client] ?? { number: 0, value: '' };
    if (!this.#isRetry(request.number, last.number)) {
      last = { number: request.number, value: this.#valueAfter(request) };
      this.#values[request.key] = last.value;
      if (this.#isLeader || !this.#has('notes calls only as a leader')) this.#lastCalls[client] = last;
    } else if (this.#has('does not respond to a retry')) return;

    const value = this.#has('answers a retry with the newest value') ? (this.#values[request.key] ?? '') : last.value;
    const waiting = this.#waiting.get(index);
    const isOwn = waiting?.client === request.client && waiting.number === request.number;
    if (!this.#has('responds only to waiting clients') || isOwn) this.#respond(request, value);
    else if (waiting && this.#has('responds by the index alone')) this.#respond(waiting, value);
  }

  #isRetry(number: number, lastNumber: number): boolean {
    if (this.#has('carries out each retry') || this.#has('looks for retries only at the request')) return false;
    return this.#has('knows only the retry of the last call') ? number === lastNumber : number <= lastNumber;
  }

  #valueAfter({ op, key, value }: CheckedRequest): string {
    return op === 'put' ? value : (this.#values[key] ?? '') + value;
  }

  #serveReads(event: ProgramEvent, { state }: RaftAnswer): void {
    const commandsAfter = (index: number) =>
      (state.log ?? []).slice(index - (state.snapshot?.lastIncludedIndex ?? 0)).flatMap(({ command }) => command ?? []);
    const unapplied = commandsAfter(this.#lastApplied);
    const ready = this.#reads.takeReady(event, {
      isLeader: this.#isLeader,
      term: state.currentTerm,
      commitIndex: state.commitIndex,
      hasCommittedInOwnTerm: this.#server.hasCommittedInOwnTerm,
      hasAppliedAll: unapplied.length === commandsAfter(state.commitIndex).length,
    });
    for (const { request, valueAtArrival } of ready) {
      const value = this.#has('reads the value when the request arrives') ? valueAtArrival : this.#valueAfter(request);
      const pending = this.#has('reads uncommitted writes') ? unapplied.map((each) => JSON.parse(each).value) : [];
      this.#respond(request, value + pending.join(''));
    }
  }

  #snapshot(): string {
    const values = this.#has('leaves its values out of the snapshot') ? {} : this.#values;
    return JSON.stringify([values, this.#has('leaves its clients out of the snapshot') ? {} : this.#lastCalls]);
  }

  #restore(data: string): void {
    const [values, lastCalls] = JSON.parse(data);
    this.#values = values;
    this.#lastCalls = { ...lastCalls, ...(this.#has('keeps its own clients at a restore') && this.#lastCalls) };
  }

  #respond({ client, number }: CheckedRequest, value: string): void {
    this.#responses.push({ client, number, value });
  }

  #has(name: Style | Mistake): boolean {
    return this.#switches.has(name);
  }
}
