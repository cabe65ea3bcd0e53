/** The work that a leader must complete during the liveness phase. */
import type { CheckedEntry, CheckedRequest } from '../../api/checked-run/checked-run.ts';
import { serverNameOf } from '../protocol/protocol.ts';
import type { ClusterFacts, Transition } from '../rules/cluster-facts.ts';
import { describeCommand } from '../rules/logs.ts';
import type { Trial, TrialMove } from './trial.ts';

/** A leader may refuse commands for a while, for example until its no-op is committed. */
const retryMs = 500;

export interface LeaderWorkload {
  readonly isDone: boolean;
  /** A clause describing the unfinished work, for the failure message. */
  readonly lack: string;
  /** Returns the command or request that is due, if any. */
  nextMove(nowMs: number): TrialMove | null;
  note(step: Transition): void;
}

/** Returns null in a stage without commands. */
export function workloadFor(trial: Trial, leader: number, side: readonly number[]): LeaderWorkload | null {
  if (trial.hasClients) return new ClientWorkload(trial.facts, leader);
  return trial.hasCommands ? new CommandWorkload(trial.facts, leader, side) : null;
}

/**
 * The leader must commit its term's existing commands without being given another. Then all connected servers must
 * apply a new command.
 */
class CommandWorkload implements LeaderWorkload {
  readonly #facts: ClusterFacts;
  readonly #leader: number;
  readonly #lateServers: Set<number>;
  #command: string | null = null;
  #givenAtMs = -Infinity;

  constructor(facts: ClusterFacts, leader: number, side: readonly number[]) {
    this.#facts = facts;
    this.#leader = leader;
    this.#lateServers = new Set(side);
  }

  get isDone(): boolean {
    return this.#lateServers.size === 0;
  }

  get lack(): string {
    if (this.#command !== null)
      return `"${this.#command}" is not applied at ${[...this.#lateServers].map(serverNameOf).join(', ')}`;
    const command = describeCommand(this.#uncommittedEntry()?.command ?? null);
    return `${serverNameOf(this.#leader)} still leads, but does not commit ${command} without a further command`;
  }

  nextMove(nowMs: number): TrialMove | null {
    if (nowMs <= this.#givenAtMs + retryMs) return null;
    const { log } = this.#facts.server(this.#leader).state;
    const isBusy =
      this.#command === null ? this.#uncommittedEntry() : log.find(({ command }) => command === this.#command);
    if (isBusy) return null;
    this.#givenAtMs = nowMs;
    return { type: 'command', me: this.#leader };
  }

  note({ me, event, applied }: Transition): void {
    if (event.event === 'command') this.#command = event.command;
    if (this.#command !== null && applied.some(({ command }) => command === this.#command))
      this.#lateServers.delete(me);
  }

  #uncommittedEntry(): CheckedEntry | undefined {
    const { log, commitIndex, currentTerm } = this.#facts.server(this.#leader).state;
    return log
      .slice(commitIndex)
      .find(({ term, command }) => term === currentTerm && this.#facts.commands.has(command));
  }
}

/** Each client retries its last call, as if the response was lost. Then one client writes, and reads both keys. */
class ClientWorkload implements LeaderWorkload {
  readonly #facts: ClusterFacts;
  readonly #leader: number;
  readonly #retries: CheckedRequest[];
  readonly #newCalls: Pick<CheckedRequest, 'op' | 'key'>[] = [
    { op: 'append', key: 'x' },
    { op: 'get', key: 'x' },
    { op: 'get', key: 'y' },
  ];
  #waiting: CheckedRequest | null = null;
  #sentAtMs = 0;

  constructor(facts: ClusterFacts, leader: number) {
    this.#facts = facts;
    this.#leader = leader;
    const { calls } = facts;
    this.#retries = calls.all
      .filter((call) => calls.of(call.request.client).at(-1) === call)
      .map(({ request }) => request);
  }

  get isDone(): boolean {
    return this.#waiting === null && this.#newCalls.length === 0;
  }

  get lack(): string {
    if (this.#waiting === null) return `${serverNameOf(this.#leader)} has not served all clients`;
    return `client ${this.#waiting.client} still retries call ${this.#waiting.number} at ${serverNameOf(this.#leader)}`;
  }

  nextMove(nowMs: number): TrialMove | null {
    if (this.#waiting !== null && nowMs <= this.#sentAtMs + retryMs) return null;
    this.#waiting ??= this.#retries.shift() ?? this.#newCall();
    this.#sentAtMs = nowMs;
    return this.#waiting && { type: 'request', me: this.#leader, request: this.#waiting };
  }

  note({ responses }: Transition): void {
    if (responses.some(({ call }) => call.request.client === this.#waiting?.client)) this.#waiting = null;
  }

  #newCall(): CheckedRequest | null {
    const call = this.#newCalls.shift();
    return call === undefined ? null : this.#facts.calls.next(1, call.op, call.key);
  }
}
