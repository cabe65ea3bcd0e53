/** The end of a run, in virtual time and without faults. A majority must elect a leader, apply a command, and keep the leader. */
import type { CheckedRule } from '../../api/checked-run/rules.ts';
import { Random } from '../../simulation/shared/random.ts';
import { nameOf } from '../protocol/protocol.ts';
import type { ClusterFacts, Transition } from '../rules/cluster-facts.ts';
import { lastTerm } from '../rules/logs.ts';
import { omissions } from '../rules/omissions.ts';
import { someOf } from './storm.ts';
import type { Trial, TrialMove } from './trial.ts';

const latencyMs = 15;
const heartbeatMs = 50;
const electionMs = { min: 180, max: 360 };
/** A leader may refuse commands for a while, for example until its no-op is committed. */
const retryMs = 500;
const deadlineMs = 10_000;
const maxSteps = 10_000;
const minOmissions = 3;

/** The progress under the leader of one term. */
interface Reign {
  readonly leader: number;
  readonly term: number;
  /** The leader, and the servers that have accepted one of its requests. */
  readonly reached: Set<number>;
  command: { readonly text: string; readonly atMs: number; readonly appliers: Set<number> } | null;
  /** The time at which all work was done. The leader must then outlast every election timer. */
  settledAtMs: number | null;
}

export class Calm {
  readonly #trial: Trial;
  readonly #random: Random;
  readonly #side: readonly number[];
  readonly #lastStep: number;
  /** By server: the end of the heartbeat timer of a leader, or of the election timer of any other server. */
  readonly #timersMs = new Map<number, number>();
  readonly #flying: { readonly atMs: number; readonly move: TrialMove }[] = [];
  readonly #omissions = new Map<CheckedRule, { step: number; text: string; count: number }>();
  #nowMs = 0;
  #reign: Reign | null = null;

  constructor(trial: Trial, seed: number) {
    const { ids, majority } = trial.facts;
    this.#trial = trial;
    this.#random = new Random(seed);
    const included = rivals(trial.facts);
    const size = included.length > 0 ? majority : this.#random.pick([majority, ids.length]);
    const others = someOf(
      ids.filter((id) => !included.includes(id)),
      size - included.length,
      this.#random,
    );
    this.#side = ids.filter((id) => included.includes(id) || others.includes(id));
    this.#lastStep = trial.steps.length + maxSteps;
    // Timers that end together split the votes, which random timers rarely do.
    const splitsVotes = this.#random.chance(0.25);
    for (const id of this.#side)
      this.#timersMs.set(id, splitsVotes || trial.facts.leads(id) ? 0 : this.#electionTimeoutMs());
    trial.calm = { afterStep: trial.steps.length, servers: [...this.#side], seed };
  }

  async pass(): Promise<void> {
    while (this.#trial.damage === null) {
      const problem = this.#followReign() ?? this.#missedDeadline();
      if (problem !== null) return this.#fail(problem);
      if (this.#nowMs > (this.#reign?.settledAtMs ?? Infinity) + electionMs.max + heartbeatMs) return;
      const move = this.#nextMove();
      const transition = move === null ? null : await this.#trial.perform(move);
      if (transition === null) continue;
      this.#schedule(transition);
      this.#noteProgress(transition);
      this.#noteOmissions(transition);
    }
  }

  /** Returns a sentence if a settled leader has lost its office. */
  #followReign(): string | null {
    const { facts } = this.#trial;
    const terms = this.#side.map((id) => facts.server(id).state.currentTerm);
    const term = Math.max(...terms);
    const leader = terms.every((each) => each === term) ? this.#side.find((id) => facts.leads(id)) : undefined;
    const reign = this.#reign;
    if (reign !== null && reign.leader === leader && reign.term === term) return null;
    if (reign !== null && reign.settledAtMs !== null)
      return `${nameOf(reign.leader)} does not stay leader, although no message is lost.`;
    this.#reign =
      leader === undefined ? null : { leader, term, reached: new Set([leader]), command: null, settledAtMs: null };
    return null;
  }

  #missedDeadline(): string | null {
    if (this.#trial.steps.length >= this.#lastStep) return 'The servers send more and more messages, and never finish.';
    const reign = this.#reign;
    if (this.#nowMs <= deadlineMs || (reign !== null && reign.settledAtMs !== null)) return null;
    const after = `After ${deadlineMs / 1000} seconds without faults`;
    if (reign === null) return `${after}, the servers have no lasting leader.`;
    const late = this.#lateServers(reign).map(nameOf).join(', ');
    return reign.command === null
      ? `${after}, ${nameOf(reign.leader)} leads, but no AppendEntries has succeeded at ${late}.`
      : `${after}, "${reign.command.text}" is not applied at ${late}.`;
  }

  #lateServers({ reached, command }: Reign): number[] {
    return this.#side.filter((id) => !reached.has(id) || (this.#trial.hasCommands && !command?.appliers.has(id)));
  }

  /** Advances the time. Returns null if no timer runs and no message flies. */
  #nextMove(): TrialMove | null {
    if (this.#reign !== null && this.#needsCommand(this.#reign)) return { type: 'command', me: this.#reign.leader };
    const [me, timerMs] = [...this.#timersMs].reduce((first, other) => (other[1] < first[1] ? other : first));
    const [arrival] = this.#flying;
    if (arrival !== undefined && arrival.atMs <= timerMs) {
      this.#flying.shift();
      this.#nowMs = arrival.atMs;
      return arrival.move;
    }
    this.#nowMs = timerMs;
    if (timerMs === Infinity) return null;
    return { type: this.#trial.facts.leads(me) ? 'heartbeatTimeout' : 'electionTimeout', me };
  }

  #needsCommand({ leader, command }: Reign): boolean {
    if (command === null) return this.#trial.hasCommands;
    const { log } = this.#trial.facts.server(leader).state;
    return this.#nowMs > command.atMs + retryMs && !log.some((entry) => entry.command === command.text);
  }

  #schedule({ me, event, before, after, resetsTimer }: Transition): void {
    for (const letter of this.#trial.steps.at(-1)?.letters ?? [])
      if (this.#side.includes(letter.to))
        this.#flying.push({ atMs: this.#nowMs + latencyMs, move: { type: 'deliver', letter } });

    if (after.role === 'leader') {
      if (before.role !== 'leader' || event.event === 'heartbeatTimeout')
        this.#timersMs.set(me, this.#nowMs + heartbeatMs);
    } else if (resetsTimer || before.role === 'leader') this.#timersMs.set(me, this.#nowMs + this.#electionTimeoutMs());
    else if (event.event === 'electionTimeout') this.#timersMs.set(me, Infinity);
  }

  #noteProgress({ me, event, reply, applied }: Transition): void {
    const reign = this.#reign;
    if (reign === null) return;
    if (event.event === 'command') reign.command = { text: event.command, atMs: this.#nowMs, appliers: new Set() };
    if (event.event === 'AppendEntries' && reply?.isYes) reign.reached.add(me);
    if (applied.some(({ command }) => command === reign.command?.text)) reign.command?.appliers.add(me);
    if (this.#lateServers(reign).length === 0) reign.settledAtMs ??= this.#nowMs;
  }

  #noteOmissions(transition: Transition): void {
    for (const [rule, text] of omissions(transition, this.#trial.facts)) {
      const first = this.#omissions.get(rule) ?? { step: this.#trial.steps.length, text, count: 0 };
      this.#omissions.set(rule, { ...first, count: first.count + 1 });
    }
  }

  /** Blames the duty that was left undone most often. A rare omission explains nothing, because a program may act later. */
  #fail(text: string): void {
    this.#trial.damage = { kind: 'progress', step: this.#trial.steps.length, text };
    const [mostFrequent] = [...this.#omissions].sort(([, a], [, b]) => b.count - a.count);
    if (mostFrequent === undefined || mostFrequent[1].count < minOmissions) return;
    const [rule, first] = mostFrequent;
    this.#trial.breach ??= { rule, step: first.step, text: first.text };
  }

  #electionTimeoutMs(): number {
    return this.#random.between(electionMs.min, electionMs.max);
  }
}

/** Returns two servers without office, one with the newer log and one with the longer log, or none. Their election is the hardest. */
export function rivals(facts: ClusterFacts): number[] {
  const logs = facts.ids.filter((id) => !facts.leads(id)).map((id) => ({ id, log: facts.server(id).state.log }));
  for (const newer of logs) {
    const longer = logs.find(({ log }) => log.length > newer.log.length && lastTerm(log) < lastTerm(newer.log));
    if (longer !== undefined) return [newer.id, longer.id];
  }
  return [];
}
