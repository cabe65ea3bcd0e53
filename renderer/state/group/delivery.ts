/**
 * Counts the laptops that have a note. Keystrokes replicate within milliseconds, so an exact count would flicker. A
 * laptop that is keeping up therefore counts even while a change is in flight. Any other laptop only counts once it has
 * the text. While this laptop's own change is in flight, the status shows no count at all (`isInFlight`).
 */
import type { ClusterStatus, MemberLine, NoteLine } from '../../../src/api/contract.ts';
import { requiredIndex } from '../../../src/api/notes/holders.ts';

/** How long a change may be in flight before it counts as late. */
export const deliveryMs = 2_000;

/** How long the status keeps saying that it is saving. Longer than the gaps in typing, and than the member's status reports take. */
export const savingLingerMs = 1_000;

export interface Delivery {
  /** The members that are reachable, and get each change within `deliveryMs`. */
  readonly keepingUp: ReadonlySet<string>;
  /** Whether local changes are stuck waiting for a majority, rather than just in flight. */
  readonly isHeldUp: boolean;
}

export const noDelivery: Delivery = { keepingUp: new Set(), isHeldUp: false };

type Replica = Pick<MemberLine, 'member' | 'self' | 'connected' | 'matchIndex'>;

export interface Replicas extends Pick<ClusterStatus, 'commitIndex' | 'lastIndex' | 'lostMajority'> {
  readonly members: readonly Replica[];
}

/** Returns the number of laptops that have the last change of a note, including this one. */
export function countHolders(
  members: readonly Replica[],
  change: Pick<NoteLine, 'changedIndex' | 'touchedIndex' | 'waiting'>,
  { keepingUp }: Delivery,
): number {
  return members.filter(
    ({ member, self, matchIndex }) =>
      self || keepingUp.has(member) || (!change.waiting && (matchIndex ?? 0) >= requiredIndex(change)),
  ).length;
}

/** Whether a change from this laptop is on its way to a laptop that `countHolders` already counts. */
export function isInFlight(
  members: readonly Replica[],
  line: Pick<NoteLine, 'changedIndex' | 'touchedIndex' | 'changedByMember' | 'waiting' | 'draftHolders'>,
  delivery: Delivery,
): boolean {
  if (line.draftHolders !== null) return false;
  if (line.waiting) return !delivery.isHeldUp;
  const isOwn = members.some(({ member, self }) => self && member === line.changedByMember);
  return isOwn && countHolders(members, line, delivery) > countHolders(members, line, noDelivery);
}

/** Returns how many laptops have or should receive a note's last change. Offline observers aren't waited for. */
export function countExpected(
  members: readonly (Replica & Pick<MemberLine, 'observer'>)[],
  change: Pick<NoteLine, 'changedIndex' | 'touchedIndex' | 'waiting'>,
  delivery: Delivery,
): number {
  const gone = members.filter(({ observer, connected }) => observer && !connected);
  return members.length - gone.length + countHolders(gone, change, delivery);
}

/**
 * Counts the laptops that have a note's draft. A reachable laptop that had it still counts while an update is in
 * flight.
 */
export class DraftDelivery {
  readonly #report: (holders: number) => void;
  /** The time until which each member counts. */
  readonly #dueMs = new Map<string, number>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(report: (holders: number) => void) {
    this.#report = report;
  }

  update(members: readonly Pick<Replica, 'member' | 'connected'>[], holders: readonly string[]): void {
    this.stop();
    const nowMs = performance.now();
    const dues = members.map(({ member, connected }) => {
      const untilMs = connected ? Math.min(this.#dueMs.get(member) ?? 0, nowMs + deliveryMs) : 0;
      const dueMs = holders.includes(member) ? Infinity : untilMs;
      this.#dueMs.set(member, dueMs);
      return dueMs;
    });
    const counted = dues.filter((dueMs) => dueMs > nowMs);
    this.#report(counted.length);
    const nextMs = Math.min(...counted);
    if (nextMs < Infinity) this.#timer = setTimeout(() => this.update(members, holders), nextMs - nowMs);
  }

  stop(): void {
    clearTimeout(this.#timer);
  }
}

/** Derives `Delivery` from successive cluster statuses. */
export class DeliveryTracker {
  readonly #report: (delivery: Delivery) => void;
  #paces = new Map<string, Pace>();
  /** The commit index at which local changes are pending, and the deadline for it to advance. */
  #waiting: Deadline | null = null;
  #isHeldUp = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(report: (delivery: Delivery) => void) {
    this.#report = report;
  }

  update(cluster: Replicas | null, waitingEdits: number): void {
    clearTimeout(this.#timer);
    const nowMs = performance.now();
    this.#watchOwnChanges(waitingEdits > 0 ? cluster : null, nowMs);
    const paces = new Map<string, Pace>();
    if (cluster !== null && cluster.lostMajority === null && !this.#isHeldUp) {
      for (const line of cluster.members)
        paces.set(line.member, nextPace(this.#paces.get(line.member) ?? unknownPace, line, cluster, nowMs));
    }
    this.#paces = paces;
    const keepingUp = new Set([...paces].filter(([, { keepsUp }]) => keepsUp).map(([member]) => member));
    this.#report({ keepingUp, isHeldUp: this.#isHeldUp });

    // An unresponsive laptop triggers no status event, so recheck at the next deadline.
    const deadlines = [this.#waiting, ...[...paces.values()].map(({ owed }) => owed)];
    const dueMs = Math.min(...deadlines.map((each) => (each !== null && each.dueMs > nowMs ? each.dueMs : Infinity)));
    if (dueMs < Infinity) this.#timer = setTimeout(() => this.update(cluster, waitingEdits), dueMs - nowMs);
  }

  /** Some edit is always pending during typing, so edits only count as held up if the commit index stalls. */
  #watchOwnChanges(cluster: Replicas | null, nowMs: number): void {
    if (cluster === null) {
      this.#waiting = null;
      this.#isHeldUp = false;
      return;
    }
    const { commitIndex: index, lostMajority } = cluster;
    if (this.#waiting?.index !== index) this.#waiting = { index, dueMs: nowMs + deliveryMs };
    this.#isHeldUp ||= lostMajority !== null || nowMs >= this.#waiting.dueMs;
  }
}

interface Deadline {
  readonly index: number;
  readonly dueMs: number;
}

interface Pace {
  readonly keepsUp: boolean;
  /** The log index that the member must reach to count as keeping up, and by when. */
  readonly owed: Deadline | null;
  /**
   * The last log index when our connection to the member dropped. If it receives later entries, it can still reach the
   * leader.
   */
  readonly leftAtIndex: number | null;
}

const unknownPace: Pace = { keepsUp: false, owed: null, leftAtIndex: null };

function nextPace(pace: Pace, line: Replica, { commitIndex, lastIndex }: Replicas, nowMs: number): Pace {
  const matchIndex = line.matchIndex ?? 0;
  if (!line.connected && line.matchIndex === null) return unknownPace;
  const leftAtIndex = line.connected ? null : (pace.leftAtIndex ?? Math.max(lastIndex, matchIndex));
  if (leftAtIndex !== null && matchIndex <= leftAtIndex) return { ...unknownPace, leftAtIndex };
  if (matchIndex >= commitIndex) return { keepsUp: true, owed: null, leftAtIndex };
  const { owed } = pace;
  const isInTime = owed === null || nowMs < owed.dueMs;
  if (owed !== null && matchIndex < owed.index) return { keepsUp: pace.keepsUp && isInTime, owed, leftAtIndex };
  const keepsUp = owed === null ? pace.keepsUp : isInTime;
  return { keepsUp, owed: { index: commitIndex, dueMs: nowMs + deliveryMs }, leftAtIndex };
}
