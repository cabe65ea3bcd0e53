/** Lets the members of a release store everything that they can. */
import { cp, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { addressOf, everyoneVotes, idOf, joinAt } from '../../member/support/harness.ts';
import type { Laptops, MemberProcess } from '../../member/support/harness.ts';
import { addImage } from '../../member/support/images.ts';
import { appendText, writeNote } from '../../member/support/notes.ts';
import { contentOf, ifSupported, notesOf, registersOf, type Content } from './content.ts';
import type { DirectoryName, Expected } from './fixtures.ts';

export interface Stopped {
  readonly name: DirectoryName;
  readonly directory: string;
  readonly content: Content;
}

const withSnapshots = { snapshotEntries: 20, trailingEntries: 5, digestCommands: 15 };

/** A laptop that has left one group with a waiting edit, and has its own now. Writes a backup and a mirror too. */
export async function useAlone(
  laptops: Laptops,
  bundle: string,
  folder: string,
): Promise<{ stopped: Stopped; backup: Expected['backup'] }> {
  const [dee, first] = await Promise.all([
    laptops.start({ name: 'Dee', bundle }),
    laptops.start({ name: 'Unnamed', bundle }),
  ]);
  await dee.call('create', { clusterName: 'Old team' });
  await joinAt(dee, first);
  await everyoneVotes([dee, first]);
  const note = await writeNote(first, 'Left behind', 'Committed in the old team.');
  await dee.end('SIGKILL');
  await type(first, note, ' Never sent.');
  await first.call('leave', { force: true, timeoutMs: 500 });
  await first.end('SIGTERM');

  let eli = await laptops.startIn(first.dataDirectory, { name: 'Unnamed', bundle, ...withSnapshots });
  await eli.call('create', { clusterName: 'Eli 的笔记', name: 'Eli' });
  await useEverything(eli, 'before');
  await takeSnapshot([eli]);
  eli = await withoutSnapshots(laptops, eli);
  await useEverything(eli, 'after');

  if (await ifSupported(eli, 'mirror.check', {})) {
    const mirror = join(await laptops.folder(), 'mirror');
    await mkdir(mirror);
    await eli.call('mirror.start', { path: mirror });
    await eli.call('mirror.check', {});
    // A running mirror would make the tests write to a path of the recording machine.
    await eli.call('mirror.stop', {});
    await cp(mirror, join(folder, 'mirror'), { recursive: true });
  }
  const path = join(folder, 'backup.raftpad');
  await eli.call('backup.save', { path });
  const description = await eli.call('backup.inspect', { path });
  const backup = { description, notes: await notesOf(eli), registers: await registersOf(eli) };
  return { stopped: await crash('alone', eli), backup };
}

/**
 * A group of three whose laptops stop one after the other. Ana misses the last changes, and she and Chen have waiting
 * edits.
 *
 * @param watch runs while all three are there
 */
export async function useTogether(
  laptops: Laptops,
  bundle: string,
  watch: (member: MemberProcess) => Promise<void>,
): Promise<Stopped[]> {
  const [a, b, c] = await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, bundle, ...withSnapshots })));
  if (a === undefined || b === undefined || c === undefined) throw new Error('the group has three members');
  await useEverything(b, 'before');
  const typo = await writeNote(a, 'Typo', 'Take teh umbrella.');
  const [plan, news, untouched] = [
    await writeNote(a, 'Plan', 'Monday'),
    await writeNote(b, 'News', 'Old news.'),
    await writeNote(c, 'Untouched', 'The same everywhere.'),
  ];
  await watch(a);

  // Chen corrects a typo that Ana has corrected before the snapshot. Releases merge this differently.
  const correction = { note: typo, splices: [{ from: 5, to: 8, insert: 'the' }] };
  await c.call('notes.read', { note: untouched, linearizable: true });
  await crash('chen', c);
  await a.call('notes.edit', { ...correction, committed: true });
  await takeSnapshot([a, b]);
  await Promise.all([a.end('SIGKILL'), b.end('SIGKILL')]);
  const chen = await withoutSnapshots(laptops, c);
  await chen.call('notes.edit', correction);
  const [ana, bo] = await Promise.all([withoutSnapshots(laptops, a), withoutSnapshots(laptops, b)]);
  await everyoneVotes([ana, bo, chen]);
  await chen.until('the correction is committed', ({ waitingEdits }) => waitingEdits === 0);
  await appendText(ana, plan, ', Tuesday');
  await ana.call('handOver', { to: idOf(bo) }).catch(() => undefined); // Bo may lead already

  await crash('ana', ana);
  await appendText(bo, news, ' Newer news.');
  await writeNote(bo, 'Latest', 'Ana has never seen this note.');
  const stoppedBo = await crash('bo', bo);
  await type(chen, plan, ', Chen’s Friday');
  await type(chen, plan, ' and Saturday');
  const stoppedChen = await crash('chen', chen);
  const anaAgain = await withoutSnapshots(laptops, ana);
  await type(anaAgain, untouched, ' Ana waits.');
  await ifSupported(anaAgain, 'notes.pin', { note: untouched, pinned: true });
  return [await crash('ana', anaAgain), stoppedBo, stoppedChen];
}

/** Uses each kind of command. Called before and after a snapshot, so that snapshot and log both contain each kind. */
async function useEverything(member: MemberProcess, when: string): Promise<void> {
  const note = await writeNote(member, 'Draft', 'second line 雨伞 🌂\n', '# First line\n');
  await member.call('notes.edit', {
    note,
    splices: [
      { from: 2, to: 7, insert: 'Top' },
      { from: 13, to: 20, insert: '' },
    ],
    committed: true,
  });
  await member.call('notes.rename', { note, title: `会议 ${when}` });
  // The first block of this text ends inside of a surrogate pair.
  if (when === 'before') await writeNote(member, 'Long', `${'x'.repeat(16_383)}🌂 and the rest`);
  await writeNote(member, `Empty ${when}`);
  const deleted = await writeNote(member, `Deleted ${when}`, 'For the bin.');
  await member.call('notes.delete', { note: deleted });
  await member.call('registers.set', { name: '空', value: '' });
  const { value: expected } = await member.call('registers.get', { name: 'counter' });
  await member.call('registers.compareAndSet', { name: 'counter', expected, value: btoa(when) });
  await member.call('registers.compareAndSet', { name: 'counter', expected: null, value: btoa('rejected') });
  await member.call('revokeInvite', { invite: (await member.call('createInvite', {})).invite });
  await member.call('createInvite', { expiresInMs: 7 * 24 * 3_600_000 });

  if ((await ifSupported(member, 'bin.list', {})) === undefined) return;
  await member.call('bin.restore', { note: deleted });
  await member.call('notes.delete', { note: await writeNote(member, `Purged ${when}`) });
  if (when === 'after') await member.call('bin.empty', {});
  await member.call('notes.delete', { note: await writeNote(member, `In the bin ${when}`, 'Still here.') });
  await member.call('notes.pin', { note, pinned: true });
  await appendText(member, note, (await addImage(member)).markdown);
  const { versions } = await member.call('history.list', { note: deleted });
  await member.call('history.restore', { note: deleted, index: versions.at(-1)?.index ?? 0 });
  const { epoch, version: local, text } = await member.call('notes.open', { note });
  const updates = [{ clientId: 'window', changes: [text.length, [0, '!']], continues: true }];
  await member.client.request('notes.push', { note, epoch, version: local, updates });
  await member.call('notes.close', { note });
  await member.until('the edit is committed', ({ waitingEdits }) => waitingEdits === 0);
}

async function takeSnapshot(members: readonly MemberProcess[]): Promise<void> {
  const [writer] = members;
  const { index } = (await writer?.call('registers.set', { name: 'filler', value: '' })) ?? { index: 0 };
  for (const member of members) {
    while (((await member.now()).cluster?.snapshotIndex ?? 0) < index) {
      await member.call('registers.set', { name: 'filler', value: '' });
    }
  }
}

/** Restarts a member, so that all later changes stay in its log. */
async function withoutSnapshots(laptops: Laptops, member: MemberProcess): Promise<MemberProcess> {
  await member.end('SIGKILL');
  const { name, bundle = '' } = member.options;
  return await laptops.startIn(member.dataDirectory, {
    name,
    bundle,
    listen: addressOf(member).replace(/\/p2p\/.*/, ''),
  });
}

/** Appends a text without waiting for a majority. */
async function type(member: MemberProcess, note: string, insert: string): Promise<void> {
  const { length } = (await member.call('notes.read', { note, local: true })).text;
  await member.call('notes.edit', { note, splices: [{ from: length, to: length, insert }] });
}

async function crash(name: DirectoryName, member: MemberProcess): Promise<Stopped> {
  // A member writes its commit index, its seal and the base of waiting edits late, and reports none of these writes.
  await delay(2_500);
  const content = await contentOf(member);
  await member.end('SIGKILL');
  return { name, directory: member.dataDirectory, content };
}
