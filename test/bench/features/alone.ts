/** The features for a laptop that has worked without a majority. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { everyoneVotes, type Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { pidOf } from '../usage.ts';
import type { GeneratedNote } from './inputs.ts';
import { folderOf, probed, settle, timeoutMs, type Feature } from './trial.ts';

export const aloneFeatures = {
  async 'import-alone'(laptops, inputs) {
    const [ana] = await startAlone(laptops, ['Bo']);
    const notes = inputs.shortNotes();
    const path = await folderOf(laptops, notes);
    const run = async (): Promise<void> => {
      assert.equal((await ana.call('notes.import', { path })).waiting, notes.length);
      assert.equal((await ana.call('notes.list', {})).notes.filter(({ waiting }) => waiting).length, notes.length);
    };
    return { members: [ana], run };
  },

  async 'import-apart'(laptops, inputs) {
    const [ana, [stopped]] = await startAlone(laptops, ['Bo']);
    const notes = inputs.shortNotes();
    await importNotes(laptops, ana, notes);
    await settle([ana]);
    process.kill(pidOf(ana), 'SIGSTOP');
    const bo = await laptops.restart(stopped!);
    await importNotes(laptops, bo, notes);
    const run = async (): Promise<void> => {
      for (const member of [ana, bo]) await member.until('all is sent', (now) => now.waitingEdits === 0, timeoutMs);
      assert.equal((await bo.call('notes.list', { linearizable: true, timeoutMs })).notes.length, notes.length);
    };
    return { members: [ana, bo], frozen: ana, run };
  },

  /** Ana's laptop is lost with a tenth of a notebook that only its backup has. */
  async 'backup-unsent'(laptops, inputs) {
    const [ana, stopped] = await startAlone(laptops, ['Bo', 'Chen']);
    const notes = inputs.shortNotes().filter((_, number) => number % 10 === 0);
    await importNotes(laptops, ana, notes);
    const { path } = await ana.call('backup.save', { path: join(await laptops.folder(), 'Ana.raftpad') });
    await ana.end('SIGKILL');
    const members = await Promise.all(stopped.map((each) => laptops.restart(each)));
    await members[0]!.call('notes.list', { linearizable: true, timeoutMs });
    const run = async (): Promise<void> =>
      assert.equal((await members[0]!.call('backup.recover', { path, timeoutMs })).merged, notes.length);
    return { members, run };
  },
} satisfies Record<string, Feature>;

/** Returns Ana's member, and those of the others, which have stopped. */
async function startAlone(laptops: Laptops, others: readonly string[]): Promise<[MemberProcess, MemberProcess[]]> {
  const members = await laptops.clusterOf(['Ana', ...others].map(probed));
  const [ana, ...rest] = members as [MemberProcess, ...MemberProcess[]];
  await everyoneVotes(members);
  for (const member of rest) await member.end('SIGKILL');
  await ana.until('there is no leader', ({ cluster }) => cluster?.leader === null, timeoutMs);
  return [ana, rest];
}

async function importNotes(laptops: Laptops, member: MemberProcess, notes: readonly GeneratedNote[]): Promise<void> {
  await member.call('notes.import', { path: await folderOf(laptops, notes) });
}
