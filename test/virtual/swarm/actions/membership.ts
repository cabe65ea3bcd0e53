/** Actions that change who is in the group. */
import type { Laptop } from '../../support/laptop.ts';
import { canManage, clusterOf, epochOf, isMember, rejoinOffersFor } from '../model/member-state.ts';
import { Skip, snapshotEveryBytes } from '../model/world.ts';
import { faults } from './faults.ts';
import { leftovers } from './files.ts';
import { growLog } from './log-growth.ts';
import { writing } from './text.ts';
import type { Actions, Turn } from './turn.ts';

const maxRecoveriesPerRound = 2;
const draftSharedMs = 9_000;
const draftCommittedMs = 4_000;
/** Enough for two snapshots, because a member also keeps the one before its latest. */
const compactingBytes = 2.5 * snapshotEveryBytes;

export const joining = {
  async invite(turn) {
    const newcomer = chooseNewcomer(turn);
    const kind = turn.random.pick([{}, {}, { room: true }, { room: true, guestsVote: false }]);
    turn.say(`${newcomer.name} ${JSON.stringify(kind)}`);
    const { link } = await turn.call('createInvite', { ...kind, sharePast: true });
    turn.ledger.removals.delete(newcomer);
    if ('room' in kind) turn.ledger.guests.add(newcomer);
    await turn.call('joinByInvite', { link }, newcomer);
  },
  async askToJoin(turn) {
    const newcomer = chooseNewcomer(turn);
    const member = newcomer.member.self;
    const clusterId = turn.laptop.member.recordedCluster!.id;
    const answer = turn.random.pick(['approve', 'approve', 'refuse', 'cancel'] as const);
    turn.say(`${newcomer.name}, then ${answer}`);
    turn.ledger.removals.delete(newcomer);
    await turn.call('dismiss', {}, newcomer);
    await turn.call('requestJoin', { clusterId }, newcomer);
    await turn.world.time.delay(500);
    if (answer === 'approve') await turn.call('approve', { members: [member] });
    else if (answer === 'refuse') await turn.call('refuse', { member });
    else await turn.call('cancelJoin', {}, newcomer);
  },
} satisfies Actions;

export const administration = {
  async openInvite(turn) {
    turn.passTo(canManage);
    turn.say();
    await turn.call('createInvite', { expiresInMs: 86_400_000 });
  },
  async revokeInvite(turn) {
    turn.passTo(canManage);
    const open = turn.laptop.member.status().invites.filter(({ state }) => state === 'open');
    const { invite } = turn.choose(open, (line) => line.invite);
    turn.say(invite);
    const revoked = turn.call('revokeInvite', { invite });
    turn.ledger.revokedInvites.set(invite, turn.attempt(revoked));
  },
  async changeSetting(turn) {
    const setting = turn.random.pick(['keep', 'shrink', 'name'] as const);
    if (setting === 'name' && hasTakenName(turn.laptop)) throw new Skip();
    turn.say(setting);
    if (setting === 'name') await turn.call('setLabel', { label: `Desk ${turn.step.id}` });
    if (setting === 'name') await turn.call('setName', { name: `${turn.laptop.name}${turn.step.id}` });
    else await turn.call('setVotes', { votes: setting });
  },
  /** Takes another laptop's name, and then answers whether it is one's own, or leaves the question open. */
  async claimLaptop(turn) {
    turn.passTo(isMember);
    const { world, ledger, laptop } = turn;
    const others = clusterOf(laptop).members.filter(({ self }) => !self);
    const { member, name } = turn.choose(others, (line) => line.name);
    const answer = turn.random.pick(['yes', 'yes', 'no', 'none'] as const);
    turn.say(`${name}, ${answer}`);
    if (!hasTakenName(laptop)) await turn.call('setName', { name });
    if (answer === 'none') return;
    for (const [other, id] of world.ids)
      if (id === member && answer === 'yes') ledger.claims.push({ by: laptop, laptop: other });
    await turn.call('setOwnLaptop', { member, isMine: answer === 'yes' });
  },
} satisfies Actions;

/** A laptop keeps a name that it has taken, because a mention of a name that two laptops have given up means both. */
const hasTakenName = ({ member, name }: Laptop): boolean => !member.status().self.name.startsWith(name);

export const leaving = {
  async leaveOrRemove(turn) {
    const { world, ledger } = turn;
    const founders = world.laptops.slice(0, world.settings.laptops).filter((laptop) => !ledger.departures.has(laptop));
    // Two sides of a recovery that exclude each other cannot rejoin, so at most one laptop leaves per round.
    if ([...ledger.departures.values()].includes(ledger.round)) throw new Skip();
    turn.passTo((laptop) => founders.includes(laptop) && canManage(laptop));
    const hasRecovered = (laptop: Laptop): boolean =>
      ledger.recoveries.some(({ by, round }) => by === laptop && round === ledger.round);
    const leaver = turn.chooseLaptop(
      (laptop) =>
        (founders.length > 2 || !founders.includes(laptop)) && !ledger.departures.has(laptop) && !hasRecovered(laptop),
    );
    turn.say(leaver.name);
    ledger.departs(leaver);
    if (leaver === turn.laptop) return await turn.occupiedWith(turn.call('leave', {}));
    const canSpareTwo = world.group.length >= 5 && world.group.includes(leaver);
    await (canSpareTwo && turn.random.chance(0.5) ? removeUnnoticed : remove)(turn, leaver);
  },
  async removeGuests(turn) {
    turn.passTo(canManage);
    const { world, ledger, laptop } = turn;
    const rooms = laptop.member
      .status()
      .invites.filter(({ guests, inviter }) => guests !== null && inviter === laptop.member.self);
    const { invite } = turn.choose(rooms, (line) => line.invite);
    turn.say(invite);
    for (const spare of world.laptops.slice(world.settings.laptops)) ledger.departs(spare);
    const removal = turn.call('removeGuests', { invite });
    const { removed } = await removal;
    for (const [guest, id] of world.ids) if (removed.includes(id)) ledger.removals.set(guest, turn.attempt(removal));
  },
  ...leftovers,
} satisfies Actions;

export const recovery = {
  async recover(turn) {
    const { ledger } = turn;
    if (ledger.recoveries.filter(({ round }) => round === ledger.round).length >= maxRecoveriesPerRound)
      throw new Skip();
    turn.passTo(
      (laptop) =>
        Boolean(clusterOf(laptop).lostMajority) &&
        rejoinOffersFor(laptop).length === 0 &&
        !ledger.departures.has(laptop),
    );
    turn.say();
    ledger.recoveries.push(turn.attempt(turn.occupiedWith(turn.call('recover', { clusterName: 'Office', lost: [] }))));
  },
  async rejoin(turn) {
    turn.passTo((laptop) => rejoinOffersFor(laptop).length > 0);
    const { epoch, type, by } = turn.choose(rejoinOffersFor(turn.laptop), (offer) => offer.by);
    turn.say(`epoch ${epoch} (${type}, by ${by})`);
    turn.world.countRejoin(turn.laptop, epoch);
    await turn.call('rejoin', { epoch });
    if (turn.random.chance(0.15)) {
      turn.say('is cancelled');
      await turn.call('cancelRejoin', {});
    }
    while (turn.random.chance(0.4)) {
      await turn.world.time.delay(turn.random.below(1_000));
      await faults.powerCut(turn);
    }
  },
  /** Makes each side that has a majority drop the log around the fork, so that a rejoin depends on the merge base. */
  async compactLogs(turn) {
    const { group } = turn.world;
    if (new Set(group.map(epochOf)).size < 2) throw new Skip();
    const writers = new Map(group.filter(canManage).map((laptop) => [epochOf(laptop), laptop]));
    turn.say([...writers.values()].map(({ name }) => name).join());
    await Promise.all([...writers.values()].map((laptop) => growLog(turn, laptop, compactingBytes)));
  },
} satisfies Actions;

async function remove(turn: Turn, leaver: Laptop): Promise<void> {
  const removed = turn.call('remove', { members: [turn.world.ids.get(leaver)!], keepInvites: true });
  await removed;
  turn.ledger.removals.set(leaver, turn.attempt(removed));
}

/** The removed laptop keeps drafting with a neighbour, so its lines become recovered text. Chance alone rarely gets there. */
async function removeUnnoticed(turn: Turn, leaver: Laptop): Promise<void> {
  const { office, laptops, time, occupied } = turn.world;
  const roomOf = (room: readonly Laptop[]): string => room.map(({ name }) => name.charAt(0)).join('');
  const pair = [leaver, turn.chooseLaptop((laptop) => isMember(laptop) && ![leaver, turn.laptop].includes(laptop))];
  office.arrange(roomOf(pair), roomOf(laptops.filter((laptop) => !pair.includes(laptop))));
  await remove(turn, leaver);
  turn.laptop = leaver;
  if (leaver.isAwake && !occupied.has(leaver)) await writing.addLine(turn);
  await time.delay(draftSharedMs);
  office.arrange(roomOf(laptops));
  await time.delay(draftCommittedMs);
  await leftovers.decideRecoveredText(turn);
}

/** Picks a laptop outside the group, and hands the step to a member that can admit it. */
function chooseNewcomer(turn: Turn): Laptop {
  turn.passTo(canManage);
  return turn.chooseLaptop(
    (laptop) => laptop.isAwake && !turn.world.occupied.has(laptop) && laptop.member.recordedCluster === null,
  );
}
