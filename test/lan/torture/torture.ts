import { setTimeout as delay } from 'node:timers/promises';
import type { MemberStatus } from '../../../src/api/contract.ts';
import { expectSameNotes } from '../../support/members/notes.ts';
import { throttle } from '../../support/members/throttle.ts';
import { seededRandom } from '../../support/seeded-random.ts';
import { Clients } from '../support/clients.ts';
import { membersOf, type Lan, type Laptop } from '../support/lan.ts';
import { faults, gracefulFaults, Outage, type Fault } from './faults.ts';
import { MinorityPartitions, type MinorityStats } from './minority-partitions.ts';
import { churnTopology, shuffled, type PartialNetworkStats } from './partial-networks.ts';
import { currentVoters, WritePauses, type Pause } from './write-pauses.ts';
import { throwIfCrashed } from '../../support/process-watch.ts';

/**
 * - `one by one`: all laptops but one leave with notice, one after the other, and come back.
 * - `a majority stays`: any faults, but a majority of the current voters is always available.
 * - `anything`: any faults, as long as one laptop is available.
 * - `minorities`: the laptops move between rooms without a majority, and keep writing.
 * - `partial`: all laptops run, but only some reach each other: a star, one link cut, a chain, or random links.
 * - `throttled`: no connection breaks, but some members get a core only now and then.
 */
export type RoundKind = FaultRoundKind | 'minorities' | 'partial' | 'throttled';
type FaultRoundKind = 'one by one' | 'a majority stays' | 'anything';
export const roundKinds: readonly RoundKind[] = [
  'a majority stays',
  'minorities',
  'one by one',
  'anything',
  'partial',
  'throttled',
];

export interface TortureOptions {
  /** Decides the faults and their times. */
  readonly seed: number;
  readonly totalMs: number;
  /** All faults end after each round, and the notes are checked. */
  readonly roundMs: number;
  /** Rounds cycle through these kinds. After each cycle, the cluster switches to the other voting policy. */
  readonly kinds: readonly RoundKind[];
  /** Additional members that never vote. They write and suffer faults like the others. */
  readonly observers: readonly Laptop[];
}

export interface TortureStats {
  readonly counts: Readonly<Record<Fault, number>>;
  readonly rounds: number;
  /** Lines that were acknowledged as committed. */
  readonly committed: number;
  /** Lines that were acknowledged as persisted on the laptop's own disk only. */
  readonly persisted: number;
  readonly longestPauseMs: Readonly<Record<FaultRoundKind, number>>;
  readonly longest: Pause | null;
  readonly longestWithoutLineMs: number;
  readonly minorities: MinorityStats;
  readonly partial: PartialNetworkStats;
  readonly longestThrottledPauseMs: number;
}

const longestGapMs = 1_500;
const shortestGapMs = 50;
const recoveryMs = 60_000;
const patienceFadesMs = 20_000;
const reportedPauseMs = 1_000;

/**
 * Injects random faults while a client writes at each laptop.
 *
 * @throws if a member crashes, if an acknowledged line is lost, duplicated or reordered, if a voter does not vote again after a round, or if
 * an observer has a vote
 */
export async function torture(
  lan: Lan,
  voters: readonly Laptop[],
  { seed, totalMs, roundMs, kinds, observers }: TortureOptions,
  log: (line: string) => void,
): Promise<TortureStats> {
  const laptops = [...voters, ...observers];
  await allRecovered(laptops, observers);
  const random = seededRandom(seed);
  const counts = Object.fromEntries(faults.map((fault) => [fault, 0])) as Record<Fault, number>;
  const longestPauseMs: Record<FaultRoundKind, number> = { 'one by one': 0, 'a majority stays': 0, anything: 0 };
  const endMs = performance.now() + totalMs;
  let rounds = 0;
  let committed = 0;
  let persisted = 0;
  let longestWithoutLineMs = 0;
  let longestThrottledPauseMs = 0;
  let longest: Pause | null = null;
  let minorities: MinorityStats = { splits: 0, lines: 0, repeatedLines: 0, longestAgreementMs: 0 };
  let partial: PartialNetworkStats = { shapes: 0, longestWaitMs: 0 };
  while (performance.now() < endMs) {
    const kind = kinds[rounds % kinds.length] ?? 'anything';
    const votes = Math.floor(rounds / kinds.length) % 2 === 0 ? 'shrink' : 'keep';
    await laptops[0]!.member.call('setVotes', { votes, timeoutMs: recoveryMs });
    rounds += 1;
    if (kind === 'minorities') {
      const found = await new MinorityPartitions(lan, laptops, random).run(
        Math.min(endMs, performance.now() + roundMs),
      );
      await allRecovered(laptops, observers);
      await expectNoDivergence(laptops);
      minorities = sumOf(minorities, found);
      log(`round ${rounds}, ${kind}, ${votes}: ${JSON.stringify(found)}`);
      continue;
    }
    const clients = await Clients.start(laptops, seed + rounds);
    await clients.commitMore(1);
    const roundEndMs = Math.min(endMs, performance.now() + roundMs);
    const checkLines = async (): Promise<void> => {
      const violations = await clients.stop(laptops);
      if (violations.length > 0)
        throw new Error(`seed ${seed}, round ${rounds}: ${JSON.stringify(violations.slice(0, 20))}`);
      committed += clients.committed;
      persisted += clients.persisted;
      await expectNoDivergence(laptops);
    };
    if (kind === 'partial') {
      const { shapes, longestWaitMs } = await churnTopology(laptops, random, roundEndMs, log);
      const wholeAtMs = performance.now();
      await allRecovered(laptops, observers);
      const direct = `all direct after ${Math.round(performance.now() - wholeAtMs)} ms`;
      await checkLines();
      partial = { shapes: partial.shapes + shapes, longestWaitMs: Math.max(partial.longestWaitMs, longestWaitMs) };
      log(`round ${rounds}, ${kind}, ${votes}: ${clients.committed} lines committed, ${direct}`);
      continue;
    }
    if (kind === 'throttled') {
      const watched = new WritePauses(laptops, clients, () => true);
      const slow = shuffled(laptops, random).slice(Math.floor(random() * laptops.length));
      await Promise.all(slow.map(({ member }) => throttle(member, 300 + 1_500 * random(), roundEndMs)));
      const pauseMs = watched.stop().ofWrites?.durationMs ?? 0;
      await allRecovered(laptops, observers);
      await checkLines();
      longestThrottledPauseMs = Math.max(longestThrottledPauseMs, pauseMs);
      log(
        `round ${rounds}, ${slow.length} ${kind}, ${votes}: ${clients.committed} lines committed, longest pause ${pauseMs} ms`,
      );
      // Let the adaptive election timeouts return to normal before the next round.
      await delay(patienceFadesMs);
      continue;
    }
    const round = new Round(lan, laptops, random, counts);
    const pauses = new WritePauses(laptops, clients, (laptop) => round.isAvailable(laptop));
    if (kind === 'one by one') await round.oneByOne(roundEndMs, voters);
    else await round.atRandom(roundEndMs, kind === 'a majority stays');
    const { ofWrites: pause, ofLinesMs } = pauses.stop();
    await round.end();
    await allRecovered(laptops, observers);
    await checkLines();
    const pauseMs = pause?.durationMs ?? 0;
    if (pauseMs > (longest?.durationMs ?? 0)) longest = pause;
    longestPauseMs[kind] = Math.max(longestPauseMs[kind], pauseMs);
    longestWithoutLineMs = Math.max(longestWithoutLineMs, ofLinesMs);
    const paused = `longest pause ${pauseMs} ms, of the lines ${ofLinesMs} ms`;
    log(`round ${rounds}, ${kind}, ${votes}: ${clients.committed} lines committed, ${paused}`);
    if (pause !== null && pauseMs > reportedPauseMs)
      log(`  ${JSON.stringify(pause)}, after ${round.eventsBefore(pause)}`);
  }
  return {
    counts,
    rounds,
    committed,
    persisted,
    longestPauseMs,
    longest,
    longestWithoutLineMs,
    minorities,
    partial,
    longestThrottledPauseMs,
  };
}

function sumOf(a: MinorityStats, b: MinorityStats): MinorityStats {
  return {
    splits: a.splits + b.splits,
    lines: a.lines + b.lines,
    repeatedLines: a.repeatedLines + b.repeatedLines,
    longestAgreementMs: Math.max(a.longestAgreementMs, b.longestAgreementMs),
  };
}

/** The faults of one round. */
class Round {
  readonly #lan: Lan;
  readonly #laptops: readonly Laptop[];
  readonly #random: () => number;
  readonly #counts: Record<Fault, number>;
  readonly #outages = new Set<Outage>();
  readonly #events: { readonly atMs: number; readonly what: string }[] = [];

  constructor(lan: Lan, laptops: readonly Laptop[], random: () => number, counts: Record<Fault, number>) {
    this.#lan = lan;
    this.#laptops = laptops;
    this.#random = random;
    this.#counts = counts;
  }

  isAvailable(laptop: Laptop): boolean {
    return this.#outageOf(laptop) === undefined;
  }

  async oneByOne(endMs: number, voters: readonly Laptop[]): Promise<void> {
    while (performance.now() < endMs) {
      const last = this.#any(voters);
      for (const laptop of shuffled(this.#laptops, this.#random).filter((each) => each !== last)) {
        await this.#pause();
        await this.#begin(this.#any(gracefulFaults), [laptop]);
      }
      for (const outage of shuffled([...this.#outages], this.#random)) {
        await this.#pause();
        await this.#end(outage);
      }
    }
  }

  async atRandom(endMs: number, majorityStays: boolean): Promise<void> {
    while (performance.now() < endMs) {
      await this.#pause();
      const laptop = this.#any(this.#laptops);
      const outage = this.#outageOf(laptop);
      if (outage !== undefined) {
        if (outage.mayEnd) await this.#end(outage);
        continue;
      }
      const fault = this.#any(faults);
      const isAlone = fault !== 'partitioned' || this.#random() < 0.5;
      const other = isAlone ? laptop : this.#any(this.#laptops);
      const affected = other === laptop || !this.isAvailable(other) ? [laptop] : [laptop, other];
      if (this.#mayFail(affected, majorityStays)) await this.#begin(fault, affected);
    }
  }

  async end(): Promise<void> {
    for (const outage of this.#outages) await this.#end(outage);
  }

  /** Describes the events from 3 s before the pause until its end. */
  eventsBefore({ endedAtMs, durationMs }: Pause): string {
    const since = endedAtMs - durationMs - 3_000;
    const recent = this.#events.filter(({ atMs }) => atMs > since && atMs <= endedAtMs);
    return recent.map(({ atMs, what }) => `${what} ${Math.round(endedAtMs - atMs)} ms ago`).join(', ');
  }

  #mayFail(affected: readonly Laptop[], majorityStays: boolean): boolean {
    const available = this.#laptops.filter((laptop) => this.isAvailable(laptop) && !affected.includes(laptop));
    if (!majorityStays) return available.length > 0;
    const voters = currentVoters(this.#laptops);
    return 2 * available.filter(({ id }) => voters.has(id)).length > voters.size;
  }

  async #begin(fault: Fault, laptops: readonly Laptop[]): Promise<void> {
    const outage = new Outage(fault, laptops);
    // The laptops count as unavailable before the fault takes effect.
    this.#outages.add(outage);
    this.#counts[fault] += 1;
    this.#record(outage, `begins (${fault})`);
    await outage.begin(this.#lan);
    this.#record(outage, `is complete (${fault})`);
  }

  async #end(outage: Outage): Promise<void> {
    this.#record(outage, 'is being repaired');
    await outage.end();
    this.#outages.delete(outage);
    this.#record(outage, 'is over');
  }

  #record({ laptops }: Outage, what: string): void {
    const names = laptops.map(({ name }) => name).join(' and ');
    this.#events.push({ atMs: performance.now(), what: `outage of ${names} ${what}` });
  }

  #outageOf(laptop: Laptop): Outage | undefined {
    return [...this.#outages].find(({ laptops }) => laptops.includes(laptop));
  }

  async #pause(): Promise<void> {
    await delay(shortestGapMs + this.#random() * this.#random() * (longestGapMs - shortestGapMs));
    throwIfCrashed();
  }

  #any<T>(items: readonly T[]): T {
    const item = items[Math.floor(this.#random() * items.length)];
    if (item === undefined) throw new Error('nothing to choose from');
    return item;
  }
}

async function allRecovered(laptops: readonly Laptop[], observers: readonly Laptop[]): Promise<void> {
  throwIfCrashed();
  const late = setTimeout(() => console.log('some laptops do not vote yet'), recoveryMs / 2);
  const isVoter = (member: string): boolean => observers.every(({ id }) => id !== member);
  const hasRecovered = ({ cluster }: MemberStatus): boolean =>
    cluster?.members.length === laptops.length &&
    cluster.members.every(
      ({ member, vote, connected, through }) => connected && through === undefined && vote === isVoter(member),
    );
  const what = 'all are connected directly, and all but the observers vote';
  await Promise.all(laptops.map(({ member }) => member.until(what, hasRecovered, recoveryMs)));
  clearTimeout(late);
}

/** Throws if members have different notes, or if their own comparison has found a difference. */
async function expectNoDivergence(laptops: readonly Laptop[]): Promise<void> {
  await expectSameNotes(membersOf(laptops));
  for (const { member } of laptops) {
    const differing = member.status.cluster?.members.find(({ differs }) => differs);
    if (differing !== undefined) throw new Error(`the notes of ${differing.name} differ`);
  }
}
