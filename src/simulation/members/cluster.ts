import { asLogIndex, asTerm } from '../../raft/types.ts';
import { VirtualDisk } from '../hardware/disk.ts';
import { Connections } from './connections.ts';
import { Environment } from './environment.ts';
import { memberName, SimulatedMember } from './member.ts';
import type { MemberId, VoteRule } from '../../raft/types.ts';

/** The maximum number of members in one run, including those that have left. It is raised for large initial clusters. */
const maxMembers = 20;
const minNewcomers = 11;

/** A member by number, modulo the number of members, or the current leader. */
export type MemberTarget = number | 'leader';

/**
 * A deterministic simulation of a cluster, used by the randomised tests and the practice lab.
 *
 * Each member runs the real Raft core and notes state machine on a virtual clock, disk and network (`../hardware`). All
 * events go through one queue and all randomness comes from one seed, so every run is reproducible. `../invariants`
 * checks Raft's guarantees after each step, and `../clients` checks that the results are linearizable. `../mutations`
 * holds deliberate bugs that test the checks themselves.
 */
export class SimulatedCluster extends Environment {
  readonly connections: Connections;
  readonly #members = new Map<MemberId, SimulatedMember>();
  #lastValue = 0;

  constructor(...options: ConstructorParameters<typeof Environment>) {
    super(...options);
    this.connections = new Connections(this, this.#members);
  }

  /** Starts the founders, first giving `prepare` a chance to write to each one's disk. */
  start(prepare?: (disk: VirtualDisk, number: number) => void): void {
    const ids = Array.from({ length: this.settings.members }, (_, number) => memberName(number));
    // The copies share the same entry object, because the invariants compare entries by identity.
    const disk = foundersDisk(ids, this.settings.votes ?? 'shrink');
    const founders = ids.map((_, number) => {
      const copy = disk.copy();
      prepare?.(copy, number);
      return this.#add(copy);
    });
    for (const founder of founders) founder.start();
  }

  /** All members that ever existed. */
  get all(): SimulatedMember[] {
    return [...this.#members.values()];
  }

  member(id: MemberId): SimulatedMember {
    const member = this.#members.get(id);
    if (member === undefined) throw new Error(`There is no member ${id}.`);
    return member;
  }

  numbered(number: number): SimulatedMember {
    const { all } = this;
    const member = all[number % all.length];
    if (member === undefined) throw new Error('The cluster has no members.');
    return member;
  }

  target(target: MemberTarget): SimulatedMember {
    return target === 'leader' ? (this.leader() ?? this.numbered(0)) : this.numbered(target);
  }

  /** Returns the leader with the highest term in the newest epoch. */
  leader(): SimulatedMember | null {
    let leader: SimulatedMember | null = null;
    let highestTerm = -1;
    const { newestEpoch } = this.invariants;
    for (const member of this.#members.values()) {
      const { status } = member;
      if (status?.role !== 'leader' || status.epoch !== newestEpoch || status.term <= highestTerm) continue;
      leader = member;
      highestTerm = status.term;
    }
    return leader;
  }

  get isFull(): boolean {
    return this.#members.size >= Math.max(maxMembers, this.settings.members + minNewcomers);
  }

  /** Starts a laptop that was never part of the cluster. */
  addNewcomer(): SimulatedMember {
    const newcomer = this.#add();
    newcomer.start();
    return newcomer;
  }

  /** Returns a register value that nobody has used yet. */
  newValue(): string {
    this.#lastValue += 1;
    return `v${this.#lastValue}`;
  }

  /**
   * Ends all faults: the network becomes reliable, partitions heal and clocks stop drifting.
   *
   * @param reconnectsAll whether to close and reopen every connection, which drops the messages in flight
   */
  endFaults(reconnectsAll: boolean): void {
    this.trace('all faults end');
    this.faultPeriod += 1;
    const { all, network } = this;
    const pairs = all.flatMap((a) => all.filter((b) => a.number < b.number).map((b) => [a, b] as const));
    const toOpen = pairs.filter(([a, b]) => reconnectsAll || !network.isConnected(a.number, b.number));
    network.makeReliable();
    network.correctAll();
    this.settings = { ...this.settings, diskMs: [0.2, 5] };
    for (const member of all) {
      member.plannedCrash = null;
      member.diskStalledUntilMs = 0;
      member.clock.setRate(this.nowMs, 1);
      member.wake();
      member.setResting(false);
      member.rearmTimer();
    }
    for (const [a, b] of toOpen) {
      if (reconnectsAll) this.connections.close(a, b);
      this.connections.open(a, b);
    }
  }

  #add(disk?: VirtualDisk): SimulatedMember {
    const member = new SimulatedMember(this, this.connections, this.#members.size, disk);
    this.#members.set(member.id, member);
    return member;
  }
}

/** The disk of a founder: one committed configuration with all founders. */
function foundersDisk(voters: readonly MemberId[], votes: VoteRule): VirtualDisk {
  const [founder = memberName(0)] = voters;
  const index = asLogIndex(1);
  const term = asTerm(1);
  return new VirtualDisk({ epoch: 0, term, votedFor: founder, commitIndex: index }, [
    {
      kind: 'configuration',
      index,
      term,
      configuration: {
        voters,
        learners: [],
        votersOutgoing: [],
        demoted: [],
        votes,
      },
      changes: [{ type: 'create', member: founder }],
      requestedBy: founder,
    },
  ]);
}
