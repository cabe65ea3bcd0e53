import type { MemberTarget } from '../members/cluster.ts';

/**
 * Everything that users and faults can do to a simulation. An action that is impossible at that moment has no effect.
 *
 * Member numbers are taken modulo the current member count, so a list of actions remains valid when some are removed.
 * In bit masks such as `sides`, bit `i` represents member `i` (modulo 16).
 */
export type Action = Readonly<
  // Clients. A burst is many writes at once.
  | { type: 'client'; member: number; register: number; verb: ClientVerb }
  | { type: 'edit'; member: number }
  | { type: 'burst'; member: number; count: number }

  // Laptops and clocks. A crash happens now, or during the next disk write.
  | { type: 'crash'; member: MemberTarget; point: 'now' | 'before-sync' | 'torn' | 'after-sync'; downMs: number }
  | { type: 'disk-stall'; member: MemberTarget; durationMs: number }
  | { type: 'pause'; member: MemberTarget; clockContinues: boolean; durationMs: number }
  | { type: 'clock-jump'; member: MemberTarget; aheadMs: number }
  | { type: 'clock-drift'; member: MemberTarget; rate: number }
  | CloseLaptop
  /** An older copy of the data directory is restored. */
  | { type: 'restore-directory'; member: MemberTarget; asker: number; delayMs: number }

  // Network. If a cut is noticed, connections close. Otherwise, messages disappear silently.
  | { type: 'partition'; sides: number; isNoticed: boolean; durationMs: number }
  | { type: 'one-way'; from: MemberTarget; to: number; durationMs: number }
  /** A partition in which one member reaches both sides. */
  | { type: 'bridge'; over: MemberTarget; sides: number; durationMs: number }
  | { type: 'isolate'; member: MemberTarget; isNoticed: boolean; durationMs: number }
  | { type: 'disconnect'; member: MemberTarget; other: number }
  /** The leader reaches only the follower `keeps`. Clients write on both sides, so that the logs differ later. */
  | { type: 'cut-off-leader'; keeps: number; durationMs: number }
  /** Redelivers the member's latest message, with one field replaced by one of `impossibleNumbers`. */
  | { type: 'impossible-number'; member: MemberTarget; field: number; number: number }

  // Membership. The user of the member `asker` requests the change.
  | { type: 'change'; asker: MemberTarget; add: number; remove: readonly MemberTarget[]; demotes: boolean }
  /** Adds learners that never vote. */
  | { type: 'add-observers'; asker: MemberTarget; count: number }
  /** A removed member joins again under its old name. */
  | { type: 'rejoin'; member: number; asker: number }
  /** Two or more voters are removed and join again together, and are cut off from the rest while they catch up. */
  | { type: 'readmit'; first: number; count: number; durationMs: number }
  /** A laptop is permanently lost, and a new one replaces it. */
  | { type: 'replace'; member: MemberTarget; asker: number }
  | { type: 'transfer'; asker: MemberTarget; to: number }
  | LoseMajority
>;

export type ClientVerb = 'get' | 'set' | 'compare-and-set';

/** A user closes a laptop. The member first gives up its vote and its leadership, which may take up to `patienceMs`. */
export interface CloseLaptop {
  readonly type: 'close';
  readonly member: MemberTarget;
  readonly then: 'shuts-down' | 'sleeps' | 'stays-open';
  readonly patienceMs: number;
  readonly durationMs: number;
}

/** A majority is lost, and one member continues alone in a new epoch. */
export interface LoseMajority {
  readonly type: 'lose-majority';
  readonly survivor: MemberTarget;
  /** Bit masks of the lost members, and of those that never return. More are lost if necessary to make up a majority. */
  readonly lost: number;
  readonly gone: number;
  /** The delay between the loss and the recovery. */
  readonly recoveryDelayMs: number;
  /** The delay between the recovery and new members joining. */
  readonly joinDelayMs: number;
  /** The delay between the loss and the lost members returning. */
  readonly returnDelayMs: number;
  readonly newcomers: number;
  /** A member of the old epoch is invited with its old data. It must not join. */
  readonly invitesOld: boolean;
  /** All lost members return, continue in the old epoch, and invite the same newcomers. */
  readonly oldEpochContinues: boolean;
}

export interface TimedAction {
  readonly atMs: number;
  readonly action: Action;
}

/** True if a bit mask of an action includes the member. */
export function isInMask(mask: number, { number }: { readonly number: number }): boolean {
  return ((mask >>> (number % 16)) & 1) === 1;
}
