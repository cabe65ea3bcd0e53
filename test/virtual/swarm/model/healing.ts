/** Ends a round: all faults stop, people respond to the app's prompts, and the group must settle. */
import type { Method, Params } from '../../../../src/api/contract.ts';
import { quorumOf } from '../../../../src/raft/configuration.ts';
import type { Laptop } from '../../support/laptop.ts';
import { canManage, clusterOf, epochOf, isMember, rejoinOffersFor, partsOf, rejoinStepOf } from './member-state.ts';
import type { Problem, World } from './world.ts';

const limitSeconds = 120;
const patienceSeconds = 40;
const restSeconds = 2;

/** Heals the group. Returns false, and records a problem, if it does not settle. */
export async function heal(world: World): Promise<boolean> {
  world.office.arrange(world.laptops.map(({ name }) => name.charAt(0)).join(''));
  for (let second = 1, rested = 0; rested < restSeconds; second++) {
    for (const end of world.faults.values()) end();
    await world.pass(1_000);
    if (world.hasFailed) return false;
    const unrest = unrestIn(world);
    rested = unrest === null ? rested + 1 : 0;
    if (unrest === null) continue;
    if (second >= limitSeconds) {
      for (const laptop of world.laptops.filter(({ isAwake }) => isAwake)) world.log(describe(laptop));
      world.fail(unrest.kind, unrest.detail);
      return false;
    }
    if (second % 2 === 0 && world.laptops.every(({ isAwake }) => isAwake)) {
      decideRequests(world);
      cancelMisdirectedRequests(world);
      rejoinOneLaptop(world, second >= patienceSeconds);
      if (second % patienceSeconds === 0 && world.ledger.recoveries.length > 0) recoverIfNoQuorumRemains(world);
    }
  }
  return true;
}

function unrestIn(world: World): Problem | null {
  for (const laptop of world.laptops) {
    if (!laptop.isAwake || laptop.hardware.busyMs > 0) return { kind: 'never starts', detail: laptop.name };
    const { type } = laptop.member.lifecycle.phase();
    if (['asking', 'joining', 'rejoining', 'repairing'].includes(type) && !world.ledger.removals.has(laptop))
      return { kind: `stuck ${type}`, detail: `${laptop.name} ${rejoinStepOf(laptop)?.type ?? ''}` };
  }
  const { group, running } = world;
  if (new Set(group.map(epochOf)).size !== 1) return { kind: 'stays split', detail: '' };
  const lastIndex = Math.max(...group.map((laptop) => partsOf(laptop).consensus.status().lastIndex));
  for (const laptop of group) {
    const kind = unrestOn(laptop, lastIndex);
    if (kind !== null) return { kind, detail: laptop.name };
  }
  const [unanswered] = running;
  return unanswered === undefined ? null : { kind: 'call never answered', detail: unanswered.name };
}

function unrestOn(laptop: Laptop, lastIndex: number): string | null {
  const { consensus, documents } = partsOf(laptop);
  const { leader, appliedIndex } = consensus.status();
  if (leader === null) return 'no leader';
  if (appliedIndex !== lastIndex) return 'stays behind';
  if (documents.waitingCount() + documents.waitingNotes().length > 0) return 'stays pending';
  if (!laptop.hasSettledWindows) return 'window stays unsaved';
  return clusterOf(laptop).purge === undefined ? null : 'purge never ends';
}

function decideRequests(world: World): void {
  const unwanted = [...world.ledger.removals.keys()].map((laptop) => world.ids.get(laptop));
  for (const laptop of world.group) {
    const { self, cluster, joinRequests } = laptop.member.status();
    for (const { member } of cluster?.proposedRemovals ?? [])
      if (member !== self.member) click(world, laptop, 'remove', { members: [member] });
    for (const { member } of joinRequests) if (!unwanted.includes(member)) approve(world, laptop, member);
  }
}

function approve(world: World, approver: Laptop, member: string): void {
  const { laptops, settings, ledger, ids } = world;
  const newcomer = laptops.slice(settings.laptops).find((laptop) => ids.get(laptop) === member);
  if (newcomer !== undefined && rejoinStepOf(newcomer) !== null)
    ledger.approvedRejoins.push({ by: newcomer, round: ledger.round });
  click(world, approver, 'approve', { members: [member] });
}

/** Nobody answers a join request on a removed laptop that has stayed in an abandoned epoch, so the newcomer gives up. */
function cancelMisdirectedRequests(world: World): void {
  const epochs = world.group.map(epochOf);
  const leftBehind = world.laptops.filter((laptop) => isMember(laptop) && !epochs.includes(epochOf(laptop)));
  const requests = leftBehind.flatMap((laptop) => laptop.member.status().joinRequests);
  for (const [laptop, id] of world.ids)
    if (requests.some(({ member }) => member === id)) click(world, laptop, 'cancelJoin', {});
}

/**
 * People agree on one epoch to keep, and move there one at a time.
 *
 * @param isImpatient they no longer wait for a laptop that was admitted to an epoch without a leader
 */
function rejoinOneLaptop(world: World, isImpatient: boolean): void {
  const wanted = world.laptops.filter((laptop) => !world.ledger.removals.has(laptop));
  const inStep = (...types: string[]) => wanted.filter((laptop) => types.includes(rejoinStepOf(laptop)?.type ?? ''));
  const [turnedAway] = inStep('unanswered', 'refused');
  if (turnedAway !== undefined) return click(world, turnedAway, 'cancelRejoin', {});
  const moving = inStep('looking', 'asking', 'catching-up').filter(
    (laptop) => !(isImpatient && isAdmittedWithoutLeader(laptop)),
  );
  if (!moving.every(awaitsConfirmation)) return;

  const hosts = world.group.filter(canManage);
  // The person who must confirm a removal may be in another epoch, and then has to follow.
  const host = moving[0] ?? hosts.find((laptop) => rejoinOffersFor(laptop).length === 0) ?? hosts[0];
  if (host === undefined) return;
  const epoch = epochOf(host);
  const traveller = wanted.findLast((laptop) => rejoinOffersFor(laptop).some((offer) => offer.epoch === epoch));
  if (traveller === undefined) return;
  world.countRejoin(traveller, epoch);
  click(world, traveller, 'rejoin', { epoch });
}

function isAdmittedWithoutLeader(laptop: Laptop): boolean {
  const leader = laptop.member.lifecycle.cluster?.parts.consensus.status().leader;
  return rejoinStepOf(laptop)?.type === 'catching-up' && leader === null;
}

function awaitsConfirmation({ member }: Laptop): boolean {
  return (member.status().cluster?.proposedRemovals ?? []).length > 0;
}

/**
 * A laptop that rejoins remains a voter in the epoch that it abandons, so rejoins in different directions can leave every
 * epoch without a quorum. Only then may people have to recover again.
 */
function recoverIfNoQuorumRemains(world: World): void {
  const { group, ledger } = world;
  if (group.some((laptop) => canReachQuorum(world, laptop))) return;
  const voter = group.find((laptop) => hasReachedJoinEntry(laptop) && !ledger.departures.has(laptop));
  if (voter !== undefined) click(world, voter, 'recover', { clusterName: 'Office', lost: [] });
}

/**
 * Counts every voter that still has this epoch's log, or could get its log back by cancelling a rejoin. A voter with a
 * longer log does not count, because this laptop's configuration may be out of date.
 */
function canReachQuorum(world: World, laptop: Laptop): boolean {
  const { epoch, configuration, lastIndex } = partsOf(laptop).consensus.status();
  const hasLog = (other: Laptop): boolean =>
    other.member.lifecycle.cluster === null
      ? canCancelRejoin(other) && world.epochs.get(other) === epoch
      : epochOf(other) === epoch && hasReachedJoinEntry(other) && clusterOf(other).lastIndex <= lastIndex;
  const present = world.laptops.filter(hasLog).map((other) => world.ids.get(other));
  return hasReachedJoinEntry(laptop) && quorumOf(configuration).outcome((voter) => present.includes(voter)) === 'won';
}

function canCancelRejoin(laptop: Laptop): boolean {
  const phase = laptop.member.lifecycle.phase();
  return phase.type === 'rejoining' && phase.copy === undefined;
}

function hasReachedJoinEntry(laptop: Laptop): boolean {
  const { lastIndex, admittedIndex = 0 } = clusterOf(laptop);
  return lastIndex >= admittedIndex;
}

function click<M extends Method>(world: World, laptop: Laptop, method: M, params: Params<M>): void {
  world.log(`${laptop.name}: ${method} ${JSON.stringify(params)}`);
  world.begin(`${laptop.name}'s ${method}`, laptop.call(method, params));
}

function describe(laptop: Laptop): string {
  const { phase, cluster } = laptop.member.status();
  const { epoch, role, term, commitIndex, lastIndex } = laptop.member.lifecycle.cluster?.parts.consensus.status() ?? {};
  const members = cluster?.members.map(({ name, vote }) => (vote ? name : `(${name})`));
  const offers = rejoinOffersFor(laptop).map((offer) => offer.epoch);
  return `= ${laptop.name} ${JSON.stringify({ phase, epoch, role, term, commitIndex, lastIndex, members, offers })}`;
}
