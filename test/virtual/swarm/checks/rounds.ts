import { Random } from '../../../../src/simulation/shared/random.ts';
import type { Laptop } from '../../support/laptop.ts';
import { heal } from '../model/healing.ts';
import { canManage } from '../model/member-state.ts';
import type { World } from '../model/world.ts';
import { checkAccess } from './access.ts';
import { checkDeletions } from './deletions.ts';
import { checkErasures } from './erasures.ts';
import { checkNotes } from './notes.ts';
import { readOutcome } from './outcome.ts';
import { checkReviews } from './review.ts';
import { checkText } from './text.ts';
import { checkConvergence, compare, compareMembers, ignoreOrder, readerOf, viewsOn } from './views.ts';

/** Heals the group, and compares it with the ledger. */
export async function endRound(world: World): Promise<void> {
  if (await heal(world)) await world.time.finish(checkGroup(world));
  world.ledger.round += 1;
}

/** Checks that a power cut changes nothing in a healed group, and that a new laptop shows the same as the others. */
export async function checkFreshMembers(world: World): Promise<void> {
  const { time } = world;
  if (!(await heal(world))) return;
  const host = new Random(world.settings.seed).pick(world.group.filter(canManage));
  const before = await time.finish(viewsWithInbox(host));
  host.cutPower();
  await time.finish(world.start(host));
  const newcomer = await world.addLaptop();
  if (!(await heal(world))) return;
  compare(world, 'restart changes', host, before, await time.finish(viewsWithInbox(host)));

  const { link } = await time.finish(host.call('createInvite', {}));
  await time.finish(newcomer.call('joinByInvite', { link }));
  if (!(await heal(world))) return;
  const [ofHost, ofNewcomer] = await time.finish(Promise.all([viewsOn(host), viewsOn(newcomer)]));
  compareMembers(world, 'newcomer differs', [host, ofHost], [newcomer, ofNewcomer]);
}

async function checkGroup(world: World): Promise<void> {
  const views = await viewsOn(readerOf(world));
  const outcome = await readOutcome(world, views);
  await checkConvergence(world, views);
  await checkDeletions(world, outcome);
  checkText(world, outcome);
  await checkReviews(world, outcome);
  await checkAccess(world, outcome);
  await checkErasures(world, outcome);
  await checkNotes(world, outcome);
}

async function viewsWithInbox(laptop: Laptop) {
  const { mentions, tasks, deletions } = await laptop.call('inbox.list', {});
  return { ...(await viewsOn(laptop)), inbox: ignoreOrder([...mentions.lines, ...tasks.lines, ...deletions.lines]) };
}
