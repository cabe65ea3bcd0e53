/** Release 0.9 shares an erased note again if it has unsent changes, whereas the current version keeps them privately. */
import { afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { Laptops } from '../../support/members/harness.ts';
import { longTimeout, writeNote } from '../../support/members/notes.ts';
import { buildTimeoutMs, memberOfRelease, UpdatingGroup, type Version } from './updating-group.ts';

let laptops: Laptops;
beforeEach(() => void (laptops = new Laptops()));
afterEach(() => laptops.close());

let bundle: string;
beforeAll(async () => void (bundle = await memberOfRelease('0.9')), buildTimeoutMs);

const names = ['Ana', 'Bo', 'Chen'] as const;
type Group = UpdatingGroup<(typeof names)[number]>;

/** Ana erases a note, and Bo changes it before he hears of that. Chen stays on 0.9. */
async function eraseBehindBosBack(versions: { Ana: Version; Bo: Version }): Promise<Group> {
  const group: Group = new UpdatingGroup(laptops, bundle);
  await group.create(names);
  const note = await writeNote(group.on('Ana'), 'Admin', 'Password tulip');
  await group.settle(...names);
  await Promise.all([group.on('Ana').end('SIGTERM'), group.on('Bo').end('SIGTERM')]);
  await group.start('Ana', versions.Ana);
  await group.settle('Ana');
  await group.on('Ana').call('bin.erase', { notes: [note], ...longTimeout });
  await group.kill('Ana', 'Chen');
  await group.start('Bo', versions.Bo);
  await group.on('Bo').call('notes.append', { note, text: 'Ask the bank' });
  await Promise.all([group.start('Ana', versions.Ana), group.start('Chen', 'released')]);
  await group.settle('Bo', 'Ana', 'Chen');
  return group;
}

const notesOnAna = async (group: Group) =>
  (await group.on('Ana').call('notes.list', { linearizable: true, ...longTimeout })).notes;

async function expectAnaToBeTold(group: Group): Promise<void> {
  await expect
    .poll(async () => (await group.on('Ana').call('inbox.list', {})).deletions.lines)
    .toMatchObject([{ type: 'rescued', isNew: true }]);
  const notes = await notesOnAna(group);
  expect(notes).toHaveLength(1);
  expect((await group.on('Ana').call('notes.read', { note: notes[0]!.note })).text).toContain('Ask the bank');
  await group.expectAgreement(...names);
}

it('an eraser on 0.9 gets nothing back until the writer adds his recovered text', { timeout: 300_000 }, async () => {
  const group = await eraseBehindBosBack({ Ana: 'released', Bo: 'present' });
  const recovered = async () => (await group.on('Bo').call('found.list', {})).texts;
  await expect.poll(recovered).toMatchObject([{ title: 'Admin', excerpt: '', erasedBy: 'Ana' }]);
  expect(await notesOnAna(group)).toEqual([]);
  await group.on('Bo').call('found.add', { id: (await recovered())[0]!.id, ...longTimeout });
  await expectAnaToBeTold(group);
});

it('an eraser is told when a writer on 0.9 brings the note back', { timeout: 300_000 }, async () => {
  await expectAnaToBeTold(await eraseBehindBosBack({ Ana: 'present', Bo: 'released' }));
});
