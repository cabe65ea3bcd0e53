/**
 * The liveness phase that ends a run, in virtual time and without faults. A majority must elect a leader, which must
 * complete its `LeaderWorkload` and remain leader.
 */
import type { CheckedBreach } from '../../api/checked-run/checked-run.ts';
import { Random } from '../../simulation/shared/random.ts';
import { serverNameOf } from '../protocol/protocol.ts';
import type { ClusterFacts, Transition } from '../rules/cluster-facts.ts';
import { lastTerm } from '../rules/logs.ts';
import { omissions } from '../rules/omissions.ts';
import { workloadFor, type LeaderWorkload } from './leader-workload.ts';
import { pickServers } from './fault-phase.ts';
import type { Trial, TrialMove } from './trial.ts';

const latencyMs = 15;
export const heartbeatMs = 50;
export const electionMs = { min: 180, max: 360 };
const deadlineMs = 10_000;
const maxSteps = 10_000;
const minOmissions = 3;

/** With this seed, all servers are connected and any existing leader keeps its role. */
export const steadySeed = 0;

/** The progress under the leader of one term. */
interface Reign {
  readonly leader: number;
  readonly term: number;
  /** The leader, and the servers that have accepted one of its requests. */
  readonly reached: Set<number>;
  readonly workload: LeaderWorkload | null;
  /** When all the work was finished. The leader must then outlast every election timer. */
  settledAtMs: number | null;
}

export class LivenessPhase {
  readonly #trial: Trial;
  readonly #random: Random;
  readonly #side: readonly number[];
  readonly #lastStep: number;
  /** When each server's timer fires: the heartbeat timer for a leader, otherwise the election timer. */
  readonly #timersMs = new Map<number, number>();
  readonly #flying: { readonly atMs: number; readonly move: TrialMove }[] = [];
  #omissions: CheckedBreach[] = [];
  #nowMs = 0;
  #reign: Reign | null = null;

  constructor(trial: Trial, seed: number) {
    this.#trial = trial;
    this.#random = new Random(seed);
    this.#side = seed === steadySeed ? trial.facts.ids : drawSide(trial.facts, this.#random);
    this.#lastStep = trial.steps.length + maxSteps;
    // Fire the timers simultaneously to force a split vote, which random timeouts rarely produce.
    const splitsVotes = seed !== steadySeed && this.#random.chance(0.25);
    for (const id of this.#side)
      this.#timersMs.set(id, splitsVotes || trial.facts.leads(id) ? 0 : this.#electionTimeoutMs());
    trial.calm = { afterStep: trial.steps.length, servers: [...this.#side], seed };
  }

  async run(): Promise<void> {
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

  /** Returns a failure message if a leader has been deposed after finishing its work. */
  #followReign(): string | null {
    const { facts } = this.#trial;
    const terms = this.#side.map((id) => facts.server(id).state.currentTerm);
    const term = Math.max(...terms);
    const leader = terms.every((each) => each === term) ? this.#side.find((id) => facts.leads(id)) : undefined;
    const reign = this.#reign;
    if (reign !== null && reign.leader === leader && reign.term === term) return null;
    if (reign !== null && reign.settledAtMs !== null)
      return `${serverNameOf(reign.leader)} does not stay leader, although no message is lost.`;
    this.#reign = leader === undefined ? null : this.#newReign(leader, term);
    return null;
  }

  #newReign(leader: number, term: number): Reign {
    const workload = workloadFor(this.#trial, leader, this.#side);
    return { leader, term, reached: new Set([leader]), workload, settledAtMs: null };
  }

  #missedDeadline(): string | null {
    if (this.#trial.steps.length >= this.#lastStep) return 'The servers send more and more messages, and never finish.';
    const reign = this.#reign;
    if (this.#nowMs <= deadlineMs || (reign !== null && reign.settledAtMs !== null)) return null;
    const after = `After ${deadlineMs / 1000} seconds without faults`;
    if (reign === null) return `${after}, the servers have no lasting leader.`;
    const late = this.#unreachedServers(reign).map(serverNameOf).join(', ');
    return reign.workload === null || reign.workload.isDone
      ? `${after}, ${serverNameOf(reign.leader)} leads, but no AppendEntries has succeeded at ${late}.`
      : `${after}, ${reign.workload.lack}.`;
  }

  #unreachedServers({ reached }: Reign): number[] {
    return this.#side.filter((id) => !reached.has(id));
  }

  /** Advances time. Returns null if no timers are running and no messages are in flight. */
  #nextMove(): TrialMove | null {
    const work = this.#reign?.workload?.nextMove(this.#nowMs) ?? null;
    if (work !== null) return work;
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

  #noteProgress(transition: Transition): void {
    const reign = this.#reign;
    if (reign === null) return;
    if (transition.event.event === 'AppendEntries' && transition.reply?.isYes) reign.reached.add(transition.me);
    reign.workload?.note(transition);
    if (this.#unreachedServers(reign).length === 0 && (reign.workload?.isDone ?? true))
      reign.settledAtMs ??= this.#nowMs;
  }

  #noteOmissions(transition: Transition): void {
    const { before, after } = transition;
    // A commit shows that the earlier omissions did not stop Raft from making progress.
    if (after.role === 'leader' && after.commitIndex > before.commitIndex)
      this.#omissions = this.#omissions.filter(({ rule }) => rule === 'client-responses');
    for (const [rule, text] of omissions(transition, this.#trial.facts))
      this.#omissions.push({ rule, step: this.#trial.steps.length, text });
  }

  #fail(text: string): void {
    const trial = this.#trial;
    trial.damage = { kind: 'progress', step: trial.steps.length, text };
    const hasLostOffice = this.#reign !== null && this.#reign.settledAtMs !== null;
    const inLastStep = this.#omissions.find(({ step }) => step === trial.steps.length);
    const omission = (hasLostOffice ? inLastStep : undefined) ?? mostFrequent(this.#omissions);
    if (omission === null) return;
    trial.omission = omission.rule;
    trial.breaches.push(omission);
  }

  #electionTimeoutMs(): number {
    return this.#random.between(electionMs.min, electionMs.max);
  }
}

function drawSide(facts: ClusterFacts, random: Random): number[] {
  const { ids, majority } = facts;
  const included = findRivalCandidates(facts);
  const size = included.length > 0 ? majority : random.pick([majority, ids.length]);
  const candidates = ids.filter((id) => !included.includes(id));
  const others = pickServers(candidates, size - included.length, random);
  return ids.filter((id) => included.includes(id) || others.includes(id));
}

/** Returns the most frequent omission. A rare one explains nothing, because a program is allowed to act later. */
function mostFrequent(all: readonly CheckedBreach[]): CheckedBreach | null {
  const ofRule = largestGroup(all, ({ rule }) => rule);
  return ofRule.length < minOmissions ? null : (largestGroup(ofRule, ({ text }) => text)[0] ?? null);
}

function largestGroup(items: readonly CheckedBreach[], keyOf: (item: CheckedBreach) => string): CheckedBreach[] {
  const groups = Map.groupBy(items, keyOf);
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
}

/**
 * Returns two non-leaders, one with the newer log and one with the longer log, if such a pair exists. This is the
 * hardest election.
 */
export function findRivalCandidates(facts: ClusterFacts): number[] {
  const logs = facts.ids.filter((id) => !facts.leads(id)).map((id) => ({ id, log: facts.server(id).state.log }));
  for (const newer of logs) {
    const longer = logs.find(({ log }) => log.length > newer.log.length && lastTerm(log) < lastTerm(newer.log));
    if (longer !== undefined) return [newer.id, longer.id];
  }
  return [];
}
