import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { copyNotes, moveNotes, type CopySource, type CopyTarget } from '../../../../renderer/state/group/copy-notes.ts';
import { preparePrivateNotes } from '../../../../renderer/state/group/private-notes.ts';
import { attachmentAddress, fileMarkdown } from '../../../../src/api/attachments/attachments.ts';
import type { Change } from '../../../../src/api/contract.ts';
import { everyoneVotes, joinAt, Laptops, type MemberProcess } from '../../../support/members/harness.ts';
import { addImage, png } from '../../../support/members/images.ts';
import { notesOf, writeNote } from '../../../support/members/notes.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

const sourceOf = (member: MemberProcess): CopySource => ({
  member,
  pathOf: (name) => Promise.resolve(join(member.dataDirectory, attachmentAddress(name))),
});

async function privateNotes(): Promise<MemberProcess> {
  const member = await laptops.start({ name: 'Ana', listen: 'none' });
  await preparePrivateNotes(member, 'Private');
  return member;
}

it('copied notes keep their titles, comments and attachments, but not their deleted text', async () => {
  const [source, target] = await Promise.all([privateNotes(), laptops.start({ name: 'Ana', listen: 'none' })]);
  const path = join(await laptops.folder(), 'offer.pdf');
  await writeFile(path, '%PDF-1.7');
  const file = await source.call('files.add', { path });
  const image = await addImage(source);
  const text = `{==Tents==}{>>Ana: two?<<} [[Empty]] ${image.markdown} ${fileMarkdown(file.name, 'offer.pdf')}`;
  const note = await writeNote(source, 'Plan: week 3/4?', `A secret. ${text}`);
  await source.call('notes.edit', { note, splices: [{ from: 0, to: 10, insert: '' }] });
  const empty = await writeNote(source, 'Empty');

  await preparePrivateNotes(target, 'Private');
  const [copy = ''] = await copyNotes([note, empty], sourceOf(source), target);
  await expect
    .poll(async () => Object.fromEntries(await notesOf(target)))
    .toEqual({ 'Plan: week 3/4?': text, Empty: '' });
  for (const { name } of [file, image]) expect(await target.call('files.check', { name })).toEqual({ intact: true });
  for (const { index } of (await target.call('history.list', { note: copy })).versions)
    expect((await target.call('history.read', { note: copy, index })).text).not.toContain('secret');
});

it('copying a note works without a majority, but fails while an attachment is missing', async () => {
  const [source, target, away] = await Promise.all([
    privateNotes(),
    laptops.start({ name: 'Ana' }),
    laptops.start({ name: 'Bo' }),
  ]);
  await target.call('create', { clusterName: 'Team', votes: 'keep' });
  await joinAt(target, away);
  await everyoneVotes([target, away]);
  await away.end('SIGKILL');
  const plain = await writeNote(source, 'Plain', 'Words');
  const broken = await writeNote(source, 'Broken', png().markdown);

  await expect(copyNotes([plain, broken], sourceOf(source), target)).rejects.toMatchObject({
    code: 'attachment-missing',
  });
  expect((await target.call('notes.list', {})).notes).toEqual([]);
  const [note = ''] = await copyNotes([plain], sourceOf(source), target);
  await target.end('SIGKILL');
  const restarted = await laptops.restart(target);
  expect(await restarted.call('notes.read', { note, local: true })).toMatchObject({ title: 'Plain', text: 'Words' });
});

it('a move deletes an original only if its copy is complete', async () => {
  const [member, target] = await Promise.all([privateNotes(), privateNotes()]);
  const note = await writeNote(member, 'Plan', 'Tents');
  const source = { ...sourceOf(member), remove: (original: string) => member.call('notes.delete', { note: original }) };
  /** Wraps the target so that `happening` runs before each text arrives. */
  const after = (happening: () => Promise<unknown>): CopyTarget => ({
    async call(method, params) {
      if (method === 'notes.edit') await happening();
      return await target.call(method, params);
    },
  });
  const fail = (): Promise<never> => Promise.reject(new Error('The disk is full.'));
  const write = (): Promise<unknown> => member.call('notes.append', { note, text: 'Pegs', committed: true });

  await expect(moveNotes([note], source, after(fail))).rejects.toThrow('full');
  expect((await moveNotes([note], source, after(write))).outcome).toBe('changed');
  expect((await moveNotes([note], { ...source, remove: fail }, target)).outcome).toBe('undeleted');
  expect(await notesOf(member)).toEqual([['Plan', expect.stringContaining('Pegs')]]);
  await member.call('notes.pin', { note, pinned: true });
  const { copies, outcome } = await moveNotes([note], source, target);
  expect(outcome).toBe('moved');
  expect((await target.call('notes.list', {})).notes.filter(({ pinned }) => pinned)).toMatchObject([
    { note: copies[0] },
  ]);
  expect(await notesOf(member)).toEqual([]);
});

it('a note with a merge to review is not moved, and neither are the others', async () => {
  const [member, target] = await Promise.all([privateNotes(), privateNotes()]);
  const plain = await writeNote(member, 'Plain', 'Tents');
  const note = await writeNote(member, 'Rules', 'It may open.');
  const { epoch, version } = await member.call('notes.open', { note });
  // A window types on a text that still said “may also”.
  const updates = [{ clientId: 'editor', changes: [7, [4, 'stay shut'], 1] as Change, continues: false }];
  const original = { version, back: [7, [0, 'also '], 5] as Change, changes: [12, [4, 'stay shut'], 1] as Change };
  await member.call('notes.push', { note, epoch, version, updates, original, typedAtMs: 0 });
  await expect.poll(async () => (await member.call('doubts.list', { note })).total).toBe(1);

  const source = { ...sourceOf(member), remove: (moved: string) => member.call('notes.delete', { note: moved }) };
  expect(await moveNotes([plain, note], source, target)).toEqual({ copies: [], outcome: 'unreviewed' });
  expect([(await notesOf(member)).length, await notesOf(target)]).toEqual([2, []]);
});
