/** The fault phase of a run. It needs no clock: any timer may fire and any message may arrive at any moment. */
import type { Random } from '../../simulation/shared/random.ts';
import type { Transition } from '../rules/cluster-facts.ts';
import { containsAfter } from '../rules/logs.ts';
import type { InFlightMessage, Trial, TrialMove } from './trial.ts';

/** Longer logs would only slow down the program's responses. */
const maxCommands = 16;
const clients = [1, 2, 3];

/**
 * Only one side of a partition is active. The partition changes at random, especially just after an election or a
 * commit.
 */
export class FaultPhase {
  readonly #trial: Trial;
  readonly #random: Random;
  /**
   * Each run picks its own probabilities, because enabling every fault at once hides the bugs that need some progress
   * first.
   */
  readonly #chances: Readonly<Record<'crash' | 'lateLetter' | 'timeout' | 'heartbeat' | 'command' | 'aim', number>>;
  /** The probability of a snapshot after a server has applied something. */
  readonly #compaction: number;
  #side: readonly number[] = [];
  /** Messages with lower IDs are lost, unless they are picked for late delivery. */
  #firstFreshLetter = 0;

  constructor(trial: Trial, random: Random) {
    this.#trial = trial;
    this.#random = random;
    this.#chances = {
      crash: trial.facts.hasCrashes ? random.pick([0, 0.03, 0.1]) : 0,
      lateLetter: random.pick([0, 0.05, 0.2]),
      timeout: random.pick([0, 0.03, 0.15]),
      heartbeat: random.pick([0, 0, 0.1]),
      command: random.pick(trial.hasClients ? [0.05, 0.15, 0.25] : [0, 0.05, 0.15]),
      aim: random.pick([0.2, 0.6, 0.6]),
    };
    this.#compaction = trial.facts.hasSnapshots ? random.pick([0.1, 0.4, 0.9]) : 0;
    this.#partition();
  }

  async run(moves: number, isOver: () => boolean): Promise<void> {
    for (let count = 0; count < moves && !isOver(); count += 1) {
      if (this.#random.chance(0.04)) this.#partition();
      const transition = await this.#trial.perform(this.#nextMove());
      if (transition === null) continue;
      for (const move of this.#aimedMoves(transition)) if (!isOver()) await this.#trial.perform(move);
    }
  }

  #partition(): void {
    const { ids, majority } = this.#trial.facts;
    this.#side = pickServers(ids, this.#random.chance(0.8) ? majority : ids.length, this.#random);
    this.#firstFreshLetter = this.#random.chance(0.7) ? this.#trial.letters.length : 0;
  }

  #nextMove(): TrialMove {
    const random = this.#random;
    const { facts, letters, steps } = this.#trial;
    const leaders = this.#side.filter((id) => facts.leads(id));

    if (random.chance(this.#chances.crash)) {
      const latest = steps.at(-1)?.event.me ?? 0;
      return { type: 'start', me: random.chance(0.5) ? latest : random.pick(facts.ids) };
    }
    if (letters.length > 0 && random.chance(this.#chances.lateLetter))
      return { type: 'deliver', letter: random.pick(letters.slice(-random.pick([6, 20, 80]))) };
    if (random.chance(this.#chances.timeout)) return { type: 'electionTimeout', me: random.pick(facts.ids) };
    if (leaders.length > 0 && this.#takesCommands() && random.chance(this.#chances.command))
      return this.#workFor(random.pick(leaders));
    // Clients also send requests to followers and to partitioned leaders.
    if (this.#trial.hasClients && this.#takesCommands() && random.chance(0.05))
      return this.#workFor(random.pick(facts.ids));

    if (leaders.length > 0 && random.chance(this.#chances.heartbeat))
      return { type: 'heartbeatTimeout', me: random.pick(leaders) };

    const fresh = this.#freshLetters();
    if (fresh.length > 0) return { type: 'deliver', letter: random.pick(fresh) };
    if (leaders.length > 0 && random.chance(0.7)) return { type: 'heartbeatTimeout', me: random.pick(leaders) };
    return { type: 'electionTimeout', me: random.pick(this.#side) };
  }

  #workFor(me: number): TrialMove {
    if (!this.#trial.hasClients) return { type: 'command', me };
    const random = this.#random;
    const { calls } = this.#trial.facts;
    const client = random.pick(clients);
    const latest = calls.of(client).slice(random.chance(0.8) ? -1 : -3);
    if (latest.length > 0 && (calls.isWaiting(client) || random.chance(0.25)))
      return { type: 'request', me, request: random.pick(latest).request };
    const op = random.pick(['get', 'get', 'append', 'append', 'put'] as const);
    return { type: 'request', me, request: calls.next(client, op, random.chance(0.8) ? 'x' : 'y') };
  }

  #freshLetters(): InFlightMessage[] {
    const isInside = ({ from, to }: InFlightMessage) => this.#side.includes(from) && this.#side.includes(to);
    const recent = this.#trial.letters.slice(this.#firstFreshLetter);
    return recent.filter((letter) => !letter.isDelivered && isInside(letter)).slice(-8);
  }

  /** Random faults almost never hit the moments where Raft is subtle, so these faults target them deliberately. */
  *#aimedMoves({ me, event, before, after, applied }: Transition): Generator<TrialMove> {
    const isElected = after.role === 'leader' && before.role !== 'leader';
    const hasCommitted = after.role === 'leader' && after.commitIndex > before.commitIndex;
    if (this.#compaction > 0 && applied.length > 0 && this.#random.chance(this.#compaction))
      yield { type: 'compact', me, index: this.#trial.facts.server(me).lastApplied - this.#random.pick([0, 0, 1]) };
    if (event.event === 'electionTimeout') yield* this.#oldReply(me, 'RequestVoteReply', this.#chances.lateLetter);
    if (isElected) yield* this.#oldReply(me, 'AppendEntriesReply', 2 * this.#chances.lateLetter);

    // Figure 8: a leader is cut off with an entry that nobody else has, or with a commit that nobody else knows of.
    if (isElected && this.#random.chance(this.#chances.aim)) {
      if (this.#takesCommands()) yield this.#workFor(me);
      this.#cutOff(me);
    } else if (hasCommitted) {
      if (this.#random.chance(1.5 * this.#chances.aim)) this.#cutOff(me);
      else yield* this.#meetStaleLog(me);
    }
  }

  /** Connects a leader that has just committed to a server with conflicting entries. */
  *#meetStaleLog(leader: number): Generator<TrialMove> {
    const { facts, letters } = this.#trial;
    const logOf = (id: number) => facts.server(id).state.log;
    const stale = facts.ids.filter((id) => !containsAfter(logOf(leader), 0, logOf(id)));
    if (stale.length === 0) return;
    this.#side = [leader, this.#random.pick(stale)];
    this.#firstFreshLetter = letters.length;
    yield { type: 'heartbeatTimeout', me: leader };
  }

  /** Hands a server a reply from one of its earlier terms. */
  *#oldReply(me: number, kind: InFlightMessage['message']['event'], chance: number): Generator<TrialMove> {
    if (!this.#random.chance(chance)) return;
    const replies = this.#trial.letters.filter(({ to, message }) => to === me && message.event === kind);
    if (replies.length > 0) yield { type: 'deliver', letter: this.#random.pick(replies) };
  }

  #cutOff(leader: number): void {
    const { ids, majority } = this.#trial.facts;
    const others = ids.filter((id) => id !== leader);
    this.#side = pickServers(others, majority, this.#random);
    this.#firstFreshLetter = this.#trial.letters.length;
  }

  #takesCommands(): boolean {
    const { commands, calls } = this.#trial.facts;
    return this.#trial.hasCommands && Math.max(commands.size, calls.all.length) < maxCommands;
  }
}

export function pickServers(servers: readonly number[], count: number, random: Random): number[] {
  const chosen = [...servers];
  while (chosen.length > count) chosen.splice(random.below(chosen.length), 1);
  return chosen;
}
