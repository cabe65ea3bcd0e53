import { fill } from '../support/members/filled-log.ts';
import { everyoneVotes, joinAt, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { idOf, noteCount, generateNoteCommands } from './notes.ts';
import { sleep, time } from './usage.ts';

const changedCount = 100;
const timeoutMs = 180_000;

/**
 * Measures how long a reconnected laptop takes to fetch the 100 notes (out of 5,000) that changed while it was offline.
 * Its only neighbour has them, and there is no majority.
 */
export async function catchUpMs(): Promise<number> {
  const laptops = new Laptops();
  try {
    const [ana, bo, chen] = await groupWithNotes(laptops);
    await chen.end('SIGTERM');
    await ana.until('two vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
    const changed = Array.from({ length: changedCount }, (_, i) => idOf((i * noteCount) / changedCount));
    const splices = [{ from: 0, to: 0, insert: 'New\n' }];
    await Promise.all(changed.map((note) => ana.call('notes.edit', { note, splices, committed: true, timeoutMs })));
    await bo.end('SIGKILL');
    await ana.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);

    // Delay the connection until Chen has finished starting.
    ana.child.kill('SIGSTOP');
    const back = await laptops.restart(chen);
    ana.child.kill('SIGCONT');
    await back.until('Ana is connected', ({ cluster }) => cluster?.reachable === 2);
    const deadlineMs = performance.now() + timeoutMs;
    return await time(async () => {
      for (const note of changed) {
        while (!(await back.call('notes.read', { note, local: true })).text.startsWith('New')) {
          if (performance.now() > deadlineMs) throw new Error('the changed notes have not arrived');
          await sleep(0.01);
        }
      }
    });
  } finally {
    await laptops.close();
  }
}

async function groupWithNotes(laptops: Laptops): Promise<[MemberProcess, MemberProcess, MemberProcess]> {
  const founder = await laptops.start({ name: 'Ana' });
  await founder.call('create', { clusterName: 'Field team' });
  await founder.until('it has drafts', ({ cluster }) => (cluster?.featureLevel.current ?? 0) >= 2);
  await founder.end('SIGTERM');
  await fill(founder, generateNoteCommands());
  const all = await Promise.all([
    laptops.restart(founder),
    laptops.start({ name: 'Bo' }),
    laptops.start({ name: 'Chen' }),
  ]);
  await joinAt(...all);
  await everyoneVotes(all, all.length, timeoutMs);
  for (const laptop of all) await laptop.call('notes.read', { note: idOf(0), linearizable: true, timeoutMs });
  return all;
}
