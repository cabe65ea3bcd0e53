/** Shortcuts to the state of a running member. */
import { rejoinOffers } from '../../../../src/api/cluster/left-behind.ts';
import type { ClusterStatus, RecoveredElsewhere, RepairStep } from '../../../../src/api/contract.ts';
import type { ClusterParts } from '../../../../src/cluster/cluster-parts.ts';
import type { Laptop } from '../../support/laptop.ts';

export function isMember(laptop: Laptop): boolean {
  return laptop.isAwake && laptop.member.lifecycle.phase().type === 'member';
}

export function partsOf(laptop: Laptop): ClusterParts {
  return laptop.member.lifecycle.requireCluster().parts;
}

export function clusterOf(laptop: Laptop): ClusterStatus {
  return laptop.member.lifecycle.clusterStatus()!;
}

/** Unlike `partsOf`, this also works while a rejoining laptop catches up. */
export function epochOf(laptop: Laptop): number {
  return laptop.member.lifecycle.cluster!.parts.recovery.epoch;
}

/** True if the member has a majority, and may invite or remove others. */
export function canManage(laptop: Laptop): boolean {
  return clusterOf(laptop).writable && !laptop.member.lifecycle.requireCluster().isObserver();
}

export function rejoinStepOf(laptop: Laptop): RepairStep | null {
  const phase = laptop.member.lifecycle.phase();
  return phase.type === 'rejoining' || phase.type === 'repairing' ? phase.step : null;
}

/** Returns the epochs that the app offers to rejoin. */
export function rejoinOffersFor(laptop: Laptop): readonly RecoveredElsewhere[] {
  const step = rejoinStepOf(laptop);
  if (step === null) return rejoinOffers(laptop.member.lifecycle.clusterStatus());
  return step.type === 'recovered' ? step.elsewhere : [];
}
