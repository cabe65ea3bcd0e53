import { cp, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { asMemberId, type MemberId } from '../../../src/raft/types.ts';
import { openLogStore } from '../../../src/storage/log/log-store.ts';
import { everyoneVotes, idOf, joinAt, Laptops } from '../../support/members/harness.ts';
import { GeneratedLog } from './generated-log.ts';
import { names } from './prose-generator.ts';
import { Team } from './team.ts';

export type Person = (typeof names)[number];

export const timeoutMs = 300_000;
/** Just short of the length at which a member takes a snapshot even without a pause. */
const tailEntries = 49_000;

/** Fixed, because the log records the members' addresses. */
export const addressOf = (name: Person): string => `127.0.0.1:${47_101 + names.indexOf(name)}`;

/**
 * Writes the data directories of Ana and Chen after two years. Chen has missed the last working day. The member in `bundle` creates
 * the group, and so decides its feature level.
 */
export async function buildNotebook(folder: string, noteCount: number, bundle: string): Promise<void> {
  const unfinished = `${folder}.partial`;
  await rm(unfinished, { recursive: true, force: true });
  const members = await createGroup(unfinished, bundle);
  const { store, restored } = await openLogStore(join(unfinished, 'Ana/log'));
  await store.close();
  const log = new GeneratedLog(restored, members);
  const team = new Team(log);

  team.writeTwoYears(noteCount);
  await log.writeSnapshot(join(unfinished, 'Ana/snapshots'));
  await cp(join(unfinished, 'Ana/snapshots'), join(unfinished, 'Chen/snapshots'), { recursive: true });
  while (log.tail.length < tailEntries) team.revisitNote();
  await log.writeTail(join(unfinished, 'Ana/log'), tailEntries);
  await log.writeTail(join(unfinished, 'Chen/log'), Math.max(0, tailEntries - team.keystrokesPerWorkingDay));
  await rename(unfinished, folder);
}

async function createGroup(folder: string, bundle: string): Promise<MemberId[]> {
  const laptops = new Laptops();
  try {
    // A member that remembered its original log would mistake the generated one for a restored backup.
    const stateHome = await laptops.folder();
    const start = (name: Person) =>
      laptops.startIn(join(folder, name), { name, listen: addressOf(name), bundle, stateHome });
    const all = await Promise.all([start('Ana'), start('Bo'), start('Chen')]);
    const [ana] = all;
    await ana.call('create', { clusterName: 'Field team', votes: 'keep' });
    await joinAt(...all);
    await everyoneVotes(all, all.length, timeoutMs);
    // The generated commands continue each member's client session.
    for (const member of all) await member.call('registers.set', { name: 'any', value: '', timeoutMs });
    await ana.until(
      'the level is raised',
      ({ cluster }) => cluster?.featureLevel.current === cluster?.featureLevel.supported,
      timeoutMs,
    );
    await ana.call('notes.list', { linearizable: true, timeoutMs });
    // A clean shutdown would add entries to the other logs.
    await Promise.all(all.map((member) => member.end('SIGKILL')));
    for (const name of names)
      for (const file of ['control.sock', 'lock']) await rm(join(folder, name, file), { recursive: true, force: true });
    return all.map((member) => asMemberId(idOf(member)));
  } finally {
    await laptops.close();
  }
}
