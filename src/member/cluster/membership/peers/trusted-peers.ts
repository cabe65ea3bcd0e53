import type { KnownMember, Removed, MembershipStatus } from '../../../../network/types.ts';
import {
  emptyConfiguration,
  isMember,
  isObserver,
  isVoter,
  membersOf,
  votersOf,
} from '../../../../raft/configuration.ts';
import {
  asLogIndex,
  asTerm,
  type JoinPosition,
  type Configuration,
  type LogIndex,
  type MemberId,
} from '../../../../raft/types.ts';

/** The admission of this laptop. It names the members of that time, because a newcomer has no log to read them from. */
export interface Introduction {
  readonly configurationIndex: number;
  /** The term in which this laptop was admitted. Absent in introductions by other members. */
  readonly term?: number | undefined;
  /** The epoch of that term. Absent: 0, or the epoch of the log that will arrive. */
  readonly epoch?: number | undefined;
  readonly members: readonly KnownMember[];
  /** The `members` that never vote. An admission names no other observers, so it needs no such list. */
  readonly observers?: readonly MemberId[] | undefined;
}

interface IntroducedMember extends KnownMember {
  readonly configurationIndex: number;
  readonly isObserver: boolean;
}

/** The point in the log at which this laptop was admitted. The core ignores everything before it. */
export function joinPositionOf({ configurationIndex, term, epoch }: Introduction): JoinPosition {
  return { epoch: epoch ?? 0, index: asLogIndex(configurationIndex), term: asTerm(term ?? 0) };
}

/** A hostile member could introduce any number of others. */
export const maxIntroduced = 64;

/**
 * Decides which peers are members. Members are in the configuration in force or in the last committed one, because a removal
 * counts only when it is committed.
 *
 * If the log is behind, it does not name members that joined later, and one of them may lead. So members may introduce others,
 * but only while the log is behind.
 */
export class TrustedPeers {
  readonly #self: MemberId;
  readonly #introduction: Introduction | null;
  readonly #removed = new Map<MemberId, Removed>();
  readonly #admittedAt = new Map<MemberId, LogIndex>();
  #configuration = emptyConfiguration;
  #configurationIndex = 0;
  #committed = emptyConfiguration;
  #committedIndex = 0;
  #leader: MemberId | null = null;
  readonly #introduced = new Map<MemberId, IntroducedMember>();
  /** Members that report the removal of this laptop. */
  readonly #removalWitnesses = new Set<MemberId>();

  constructor(self: MemberId, introduction: Introduction | null) {
    this.#self = self;
    this.#introduction = introduction;
    if (introduction !== null) this.introduced(introduction);
  }

  /** The configuration in force changed. */
  configured(configuration: Configuration, index: LogIndex): void {
    this.#configuration = configuration;
    this.#configurationIndex = index;
    this.#forgetIntroductions();
  }

  committed(configuration: Configuration, index: LogIndex): void {
    this.#committed = configuration;
    this.#committedIndex = index;
    this.#forgetIntroductions();
  }

  /** This laptop follows another leader now, or none. Returns true if fewer peers are members because of that. */
  led(leader: MemberId | null): boolean {
    this.#leader = leader;
    return this.#forgetIntroductions();
  }

  /** True if the log does not name this laptop or let its leader lead, or if no leader can bring it up to date. */
  get isBehind(): boolean {
    return this.#leader === null || !this.isFullMember(this.#leader) || !this.isNamed(this.#self);
  }

  /**
   * True if the configuration at `index` may be unknown here. Only committed entries count: a leader that lost its majority
   * may have other entries at the same indexes.
   */
  isAhead(index: number): boolean {
    return index > this.#committedIndex;
  }

  /** A member introduces the members of a configuration. Returns true if some of them were unknown, or are no observers any more. */
  introduced({ members, observers = [], configurationIndex }: Introduction): boolean {
    if (!this.isBehind || !this.isAhead(configurationIndex)) return false;
    const isAdmittedAgain = (member: MemberId): boolean =>
      this.isObserver(member) &&
      !observers.includes(member) &&
      configurationIndex > (this.#introduced.get(member)?.configurationIndex ?? 0);
    const unknown = members.filter(
      ({ member }) => this.membershipOf(member).type !== 'member' || isAdmittedAgain(member),
    );
    for (const known of unknown.slice(0, maxIntroduced - this.#introduced.size)) {
      this.#introduced.set(known.member, {
        ...known,
        configurationIndex,
        isObserver: observers.includes(known.member),
      });
    }
    return unknown.length > 0;
  }

  removed(member: MemberId, removal: Removed): void {
    this.#removed.set(member, removal);
    this.#admittedAt.delete(member);
    this.#introduced.delete(member);
  }

  admitted(member: MemberId, index: LogIndex): void {
    this.#removed.delete(member);
    this.#admittedAt.set(member, index);
  }

  /** The log index of the last admission of `member`. Undefined: the admission was before this start. */
  admittedAt(member: MemberId): LogIndex | undefined {
    return this.#admittedAt.get(member);
  }

  /** The removal of a former member. Unknown fields are empty. */
  removalOf(member: MemberId): Removed {
    const unknown: Removed = { type: 'removed', by: '', atMs: 0, index: asLogIndex(this.#configurationIndex) };
    return this.#removed.get(member) ?? unknown;
  }

  /** Returns whether a removal of this laptop at `index` is newer than its admission. */
  isNewRemoval(index: number): boolean {
    return index > (this.#introduction?.configurationIndex ?? 0);
  }

  /**
   * `witness` says that this laptop was removed at `index`. Returns true once a majority of the other voters in the last
   * committed configuration says so: a single member must not be able to throw anybody out.
   */
  isRemovedAccordingTo(witness: MemberId, index: number): boolean {
    if (!this.isNewRemoval(index)) return false;
    // A newcomer without a log only knows the members that its approval named.
    const isNewcomer = !isMember(this.#committed, this.#self);
    const admittedBy = this.#introduction?.members.map(({ member }) => member) ?? [];
    const known = isNewcomer ? admittedBy : votersOf(this.#committed);
    const others = known.filter((member) => member !== this.#self);
    this.#removalWitnesses.add(witness);
    return others.filter((member) => this.#removalWitnesses.has(member)).length > others.length / 2;
  }

  /** True if the configuration in force names `member`. */
  isConfigured(member: MemberId): boolean {
    return isMember(this.#configuration, member);
  }

  /**
   * True if `member` was admitted before its present request. A learner of the configuration in force that no committed one
   * names is being admitted at this moment.
   */
  isIn(member: MemberId): boolean {
    return isVoter(this.#configuration, member) || isMember(this.#committed, member);
  }

  /** True if the log names `member`, in the configuration in force or in the last committed one. */
  isNamed(member: MemberId): boolean {
    return isMember(this.#configuration, member) || isMember(this.#committed, member);
  }

  /** True if the log names `member`, and not as an observer. */
  isFullMember(member: MemberId): boolean {
    return this.isNamed(member) && !this.#isNamedObserver(member);
  }

  /** True for a member that never votes. Such a member vouches for nobody, and cannot lead. */
  isObserver(member: MemberId): boolean {
    return this.#introduced.get(member)?.isObserver ?? this.#isNamedObserver(member);
  }

  #isNamedObserver(member: MemberId): boolean {
    return isObserver(this.isConfigured(member) ? this.#configuration : this.#committed, member);
  }

  /** The members that the log names. */
  named(): readonly MemberId[] {
    return [...new Set([...membersOf(this.#committed), ...membersOf(this.#configuration)])];
  }

  /** All members except this laptop, with the addresses from introductions. */
  peers(): Map<MemberId, readonly string[]> {
    const peers = new Map<MemberId, readonly string[]>(this.named().map((member) => [member, []]));
    for (const { member, addresses } of this.#introduced.values()) peers.set(member, addresses);
    peers.delete(this.#self);
    return peers;
  }

  introducedName(member: string): string | null {
    return [...this.#introduced.values()].find((known) => known.member === member)?.name ?? null;
  }

  membershipOf(peer: MemberId): MembershipStatus {
    if (this.isNamed(peer) || this.#introduced.has(peer)) return { type: 'member' };
    return this.#removed.get(peer) ?? { type: 'stranger' };
  }

  #forgetIntroductions(): boolean {
    const before = this.#introduced.size;
    for (const [member, { configurationIndex }] of this.#introduced) {
      if (!this.isBehind || !this.isAhead(configurationIndex)) this.#introduced.delete(member);
    }
    return this.#introduced.size < before;
  }
}
