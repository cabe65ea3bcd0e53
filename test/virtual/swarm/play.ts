import { format, inspect } from 'node:util';
import type { Method, Notice } from '../../../src/api/contract.ts';
import { useVirtualTimers } from '../classroom/node-timers.ts';
import { forbiddenNotices } from '../support/office.ts';
import { faults } from './actions/faults.ts';
import { actions } from './actions/features.ts';
import { loadLazyModules } from './actions/files.ts';
import { Turn } from './actions/turn.ts';
import { checkFreshMembers, endRound } from './checks/rounds.ts';
import type { Situation } from './model/situations.ts';
import { World, type Problem } from './model/world.ts';
import type { Plan, Step } from './plan.ts';

export interface RunResult {
  readonly problems: readonly Problem[];
  readonly trace: readonly string[];
  /** A checksum of every network frame and its timing. */
  readonly checksum: number;
  readonly succeededMethods: ReadonlySet<Method>;
  readonly situations: ReadonlySet<Situation>;
}

/** Plays a plan up to its first problem. */
export async function play({ settings, steps }: Plan): Promise<RunResult> {
  await loadLazyModules();
  const world = await World.open(settings);
  const onException = (error: unknown): void => world.fail('exception', inspect(error));
  const { error: logError } = console;
  console.error = (...parts: unknown[]) => world.log(`  ${format(...parts)}`);
  process.on('unhandledRejection', onException);
  // The app's windows use Node's timers to retry, so those must run in virtual time too.
  const restoreTimers = useVirtualTimers(world.time);
  for (const step of steps) if (!world.hasFailed) await take(step, world).catch(onException);
  checkAlarms(world);
  await world.office.close();
  restoreTimers();
  process.off('unhandledRejection', onException);
  console.error = logError;

  const { problems, succeededMethods, situations, ledger, office } = world;
  const recoveries = ledger.recoveries.filter(({ isAcknowledged }) => isAcknowledged).length;
  if (recoveries > 0) situations.add('a recovery');
  if (recoveries > 1) situations.add('several recoveries');
  return {
    problems,
    trace: office.trace.lines.filter((line) => !line.includes(' stream')),
    checksum: office.trace.checksum,
    succeededMethods,
    situations,
  };
}

async function take(step: Step, world: World): Promise<void> {
  const { id, action, who, thenMs } = step;
  if (action === 'heal') return await endRound(world);
  if (action === 'checkFreshMembers') return await checkFreshMembers(world);
  const laptop = world.laptops[who]!;
  if (action in faults || (laptop.isAwake && !world.occupied.has(laptop)))
    world.begin(`step ${id}`, actions[action](new Turn(world, step, laptop)));
  await world.pass(thenMs);
}

function checkAlarms(world: World): void {
  for (const laptop of world.laptops) {
    const { name, halts, notices } = laptop;
    const fullDisks = world.ledger.fullDisks.filter((each) => each === laptop);
    const expected = notices.filter(isRefusalForSpace).slice(0, fullDisks.length);
    for (const halt of halts) world.fail('halt', `${name}: ${inspect(halt)}`);
    for (const notice of notices.filter((each) => forbiddenNotices.has(each.type) && !expected.includes(each)))
      world.fail(notice.type, `${name}: ${JSON.stringify(notice)}`);
  }
}

/** A rejoin reports a full disk as a notice if it has already answered its caller. */
function isRefusalForSpace(notice: Notice): boolean {
  return notice.type === 'storage-failed' && /not enough disk space.*Nothing was changed/.test(notice.detail);
}
