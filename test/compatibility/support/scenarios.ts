/** Scenarios that make a release's members store every kind of data they can. */
import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { addressOf, everyoneVotes, idOf, joinAt } from '../../support/members/harness.ts';
import type { Laptops, MemberProcess } from '../../support/members/harness.ts';
import { addImage } from '../../support/members/images.ts';
import { appendText, writeNote } from '../../support/members/notes.ts';
import { contentOf, ifSupported, notesOf, registersOf, type Content } from './content.ts';
import type { DirectoryName, ExpectedResponses } from './fixtures.ts';

export interface StoppedMember {
  readonly name: DirectoryName;
  readonly directory: string;
  readonly content: Content;
}

const withSnapshots = { snapshotEntries: 20, trailingEntries: 5, digestCommands: 15 };

const meetingText = [
  'Ana will be there at nine, and we leave on Monday.',
  'We go north.',
  'Bring a tent, a map and a rope.',
  'Buy gas.',
  'The end.',
].join('\n');

/** A laptop that left one group with an edit pending, and now has its own. Also writes a backup and a mirror. */
export async function runSoloScenario(
  laptops: Laptops,
  bundle: string,
  folder: string,
): Promise<{ stopped: StoppedMember; backup: ExpectedResponses['backup'] }> {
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
 * A group of three whose laptops stop one after another. Ana misses the last changes, and she and Chen have pending
 * edits.
 *
 * @param watch runs while all three are online
 */
export async function runGroupScenario(
  laptops: Laptops,
  bundle: string,
  watch: (member: MemberProcess) => Promise<void>,
): Promise<StoppedMember[]> {
  const [a, b, c] = await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, bundle, ...withSnapshots })));
  if (a === undefined || b === undefined || c === undefined) throw new Error('the group has three members');
  await useEverything(b, 'before');
  const typo = await writeNote(a, 'Typo', 'Take teh umbrella.');
  const plan = await writeNote(a, 'Plan', 'Monday');
  const news = await writeNote(b, 'News', 'Old news.');
  const untouched = await writeNote(c, 'Untouched', 'The same everywhere.');
  const meeting = (await hasDrafts(a)) ? await writeNote(a, 'Meeting', meetingText) : null;
  const hut = (await hasWarnings(a)) ? await writeNote(a, 'Hut', 'The hut costs 80.') : null;
  await watch(a);

  // Chen corrects a typo that Ana has corrected before the snapshot. Releases merge this differently.
  const correction = { note: typo, splices: [{ from: 5, to: 8, insert: 'the' }] };
  await c.call('notes.read', { note: untouched, linearizable: true });
  await crash('chen', c);
  await a.call('notes.edit', { ...correction, committed: true });
  await replace(a, meeting, { Ana: 'Ana and Bo', north: 'south' });
  await replace(a, hut, { hut: 'inn' });
  await untilCommitted(a);
  await takeSnapshot([a, b]);
  await Promise.all([a.end('SIGKILL'), b.end('SIGKILL')]);
  const chen = await withoutSnapshots(laptops, c);
  await chen.call('notes.edit', correction);
  // One line merges word by word, and the other conflicts.
  await replace(chen, meeting, { Monday: 'Friday', north: 'west' });
  await untilDraft(chen, meeting);
  // Two changes to one sentence leave a merge warning.
  await replace(chen, hut, { '80': '95' });
  await untilDraft(chen, hut);
  const [ana, bo] = await Promise.all([withoutSnapshots(laptops, a), withoutSnapshots(laptops, b)]);
  await everyoneVotes([ana, bo, chen]);
  await untilCommitted(chen);
  await appendText(ana, plan, ', Tuesday');
  await ana.call('handOver', { to: idOf(bo) }).catch(() => undefined); // Bo may lead already

  await crash('ana', ana);
  await appendText(bo, news, ' Newer news.');
  await writeNote(bo, 'Latest', 'Ana has never seen this note.');
  await replace(bo, meeting, { tent: 'big tent' });
  await untilCommitted(bo);
  const stoppedBo = await crash('bo', bo);
  await type(chen, plan, ', Chen’s Friday');
  await type(chen, plan, ' and Saturday');
  await replace(chen, meeting, { rope: 'long rope', 'Buy gas.\n': '' });
  if (meeting !== null)
    await type(chen, (await chen.call('notes.create', { title: 'On the train' })).note, 'Only a draft.');
  await untilDraft(chen, meeting);
  const stoppedChen = await crash('chen', chen);
  const anaAgain = await withoutSnapshots(laptops, ana);
  await type(anaAgain, untouched, ' Ana waits.');
  await replace(anaAgain, meeting, { 'The end.': 'Ana was here.\nThe end.' });
  await untilDraft(anaAgain, meeting);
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
  // This text's first block ends in the middle of a surrogate pair.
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
  await untilCommitted(member);

  if (!(await hasDrafts(member))) return;
  const comment = '{==nine==}{>>Ana · 2026-03-14T09:30:00Z · k3f9x2: Too early?<<}';
  const linked = await writeNote(member, `Offer ${when}`, `At ${comment}. ${await attachFile(member, when)}`);
  await writeNote(member, `Links ${when}`, `See [[Offer ${when}]].`);
  await member.call('notes.rename', { note: linked, title: `Price ${when}` });

  if (await hasWarnings(member)) await useLevel4(member, when);
}

/** Creates a moved note, a renamed tag, a former name, a mention marked as done, and an unsent title. */
async function useLevel4(member: MemberProcess, when: string): Promise<void> {
  const { self, cluster } = await member.now();
  await member.call('notes.delete', { note: await writeNote(member, `Moved ${when}`, 'Elsewhere.'), moved: true });
  await member.call('setName', { name: `Kim${when}` });
  const title = `Chores ${when}`;
  const note = await writeNote(member, title, `#home\nAsk @Kim${when} for gas.`);
  await member.call('setName', { name: self.name });
  await member.call('tags.rename', { tag: 'home', to: 'house' });
  await untilCommitted(member);
  const { mentions } = await member.call('inbox.list', {});
  await member.call('inbox.setDone', { note, mention: mentions.lines[0]!.mention });
  const notes = [{ note, knownTitle: title, typedTitle: 'Chores for', comments: [] }];
  await member.call('unsent.write', { clusterId: cluster!.id, notes });
}

async function hasWarnings(member: MemberProcess): Promise<boolean> {
  return (await ifSupported(member, 'doubts.list', {})) !== undefined;
}

/** Drafts shipped in the same release as comments, file attachments and link updates. */
async function hasDrafts(member: MemberProcess): Promise<boolean> {
  return (await ifSupported(member, 'files.list', {})) !== undefined;
}

/** Returns the Markdown of a new file. */
async function attachFile(member: MemberProcess, content: string): Promise<string> {
  const path = join(member.dataDirectory, 'Offer.pdf');
  await writeFile(path, `%PDF-1.7\n% ${content}\n`);
  const { name } = await member.call('files.add', { path });
  await rm(path);
  return attachmentMarkdown(name, 'Offer.pdf');
}

/** Replaces words in the local text, without waiting for a majority. `note` is null if the release does not need it. */
async function replace(member: MemberProcess, note: string | null, words: Record<string, string>): Promise<void> {
  if (note === null) return;
  for (const [word, insert] of Object.entries(words)) {
    const from = (await member.call('notes.read', { note, local: true })).text.indexOf(word);
    await member.call('notes.edit', { note, splices: [{ from, to: from + word.length, insert }] });
  }
}

async function untilCommitted(member: MemberProcess): Promise<void> {
  await member.until('the edits are committed', ({ waitingEdits }) => waitingEdits === 0);
}

/** Pending edits become a draft only once the laptop has given up on finding a leader. */
async function untilDraft(member: MemberProcess, note: string | null): Promise<void> {
  const isDraft = async (): Promise<boolean> =>
    (await member.call('notes.list', {})).notes.some((line) => line.note === note && line.draftHolders !== null);
  while (note !== null && !(await isDraft())) await delay(100);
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

async function crash(name: DirectoryName, member: MemberProcess): Promise<StoppedMember> {
  // A member lazily writes its commit index, its seal and the base of pending edits, and signals none of these writes.
  await delay(2_500);
  const content = await contentOf(member);
  await member.end('SIGKILL');
  return { name, directory: member.dataDirectory, content };
}
